"""Python imports this file at its start, because the judge puts this folder into PYTHONPATH.

Every version of Python must be able to read this file.
"""

import os
import stat
import sys

folder = os.path.dirname(os.path.abspath(__file__))
port = os.environ.get("RAFTARIUM_PORT")
# A shell script may run other Python programs first. Only the replica gets the port.
is_replica = port and any(word.split("=")[-1] == port for word in getattr(sys, "argv", []))
# Python has audit hooks since 3.8.
is_supported = is_replica and hasattr(sys, "addaudithook")
# The judge talks to the shim through the standard input and output, so both must still be its pipes.
if is_supported and all(stat.S_ISFIFO(os.fstat(pipe).st_mode) for pipe in (0, 1)):
    try:
        # All runs share the compiled shim, whatever the user has chosen for their own modules.
        chosen = sys.dont_write_bytecode
        sys.dont_write_bytecode = False
        import raftarium_shim

        sys.dont_write_bytecode = chosen
        raftarium_shim.install(port)
    except Exception:
        # Python would go on, with only a part of the shim.
        sys.excepthook(*sys.exc_info())
        os._exit(1)

# Import the file of the same name that this one hides, if there is one.
sys.path[:] = [path for path in sys.path if os.path.abspath(path) != folder]
this = sys.modules.pop(__name__)
try:
    __import__(__name__)
except ImportError:
    sys.modules[__name__] = this
