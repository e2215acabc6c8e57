"""Makes the standard library for the page. xtask/python.mjs runs this in Pyodide."""

import importlib
import marshal
import sys
from importlib.util import MAGIC_NUMBER

# Modules of the library import these only when they need them, mostly to describe an error.
LATE = ["_colorize", "annotationlib", "ast", "codeop", "difflib", "linecache", "tokenize", "warnings"]


def write(path: str, *modules: str) -> None:
    """Writes a zip archive with these modules, and all that they, bridge.py and Pyodide's start import."""
    limit, streams = sys.getrecursionlimit(), (sys.stdout, sys.stderr)
    for name in [*modules, *LATE, "bridge"]:
        importlib.import_module(name)
    sys.setrecursionlimit(limit)
    sys.stdout, sys.stderr = streams
    files = [str(getattr(module, "__file__", "")).partition(".zip/") for module in list(sys.modules.values())]
    # It must not count as used.
    import zipfile

    # Without compression, so that Brotli can do better.
    with zipfile.ZipFile(path, "w") as small, zipfile.ZipFile(next(p for p in sys.path if p.endswith(".zip"))) as whole:
        for name in sorted({name for _, _, name in files if name}):
            code = compile(whole.read(name), name, "exec", optimize=2, dont_inherit=True)
            small.writestr(zipfile.ZipInfo(name + "c"), MAGIC_NUMBER + bytes(12) + marshal.dumps(code))
