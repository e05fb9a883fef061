from pygments.lexers import TextLexer

extensions = ["myst_parser"]


def setup(app):
    app.add_lexer("raft-story", TextLexer)
    app.add_lexer("raft-logs", TextLexer)


project = "Distributed systems"
html_static_path = ["_static"]
html_js_files = [("raftarium.js", {"defer": ""})]
