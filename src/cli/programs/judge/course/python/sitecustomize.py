"""Python imports this file at its start, because the judge puts this folder into PYTHONPATH.

It installs the shim, which gives a replica virtual time, and leaves other programs alone.
A replica that can't run the shim sends a real datagram, by which `virtual_time.rs` notices that.
Every version of Python must be able to read this file.
"""

import os
import stat
import sys

FOLDER = os.path.dirname(os.path.abspath(__file__))
# The judge's UDP port. The judge puts it both here and into the replica's arguments.
PORT = os.environ.get("RAFTARIUM_PORT")
STANDARD_INPUT = 0
STANDARD_OUTPUT = 1


def is_replica():
    """A shell script may run other Python programs first. Only the replica gets the port."""
    # An argument may be `5000` or `--port=5000`.
    values = [word.split("=")[-1] for word in getattr(sys, "argv", [])]
    return bool(PORT) and PORT in values


def can_run_shim():
    """The shim needs the audit hooks of Python 3.8, and the pipes that the judge has opened."""
    return hasattr(sys, "addaudithook") and is_pipe(STANDARD_INPUT) and is_pipe(STANDARD_OUTPUT)


def is_pipe(descriptor):
    return stat.S_ISFIFO(os.fstat(descriptor).st_mode)


def install_shim():
    try:
        # All runs share the compiled shim, whatever the user has chosen for their own modules.
        chosen = sys.dont_write_bytecode
        sys.dont_write_bytecode = False
        import raftarium_shim

        sys.dont_write_bytecode = chosen
        raftarium_shim.install(PORT)
    except Exception:
        # Python would go on, with only a part of the shim.
        sys.excepthook(*sys.exc_info())
        os._exit(1)


def import_hidden_namesake():
    """Imports the system's or the user's own `sitecustomize`, which this file hides."""
    sys.path[:] = [path for path in sys.path if os.path.abspath(path) != FOLDER]
    # Otherwise the import would return this module again, without a search.
    this_module = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError:
        # There is none. Python expects a module of this name when the import ends.
        sys.modules[__name__] = this_module


if is_replica() and can_run_shim():
    install_shim()
import_hidden_namesake()
