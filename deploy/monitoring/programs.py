"""Where things are, and the programs that the scripts here need: those of the machine, else Debian's, unpacked into the cache."""

import importlib
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
SHIPPED = ROOT / "helm/coxswain/monitoring"
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "coxswain/debian"

# For this machine's own ports, whatever proxy the environment names.
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def output(*command, remedy="", **options):
    """What a command prints. If it fails, the script ends with its words."""
    words = [str(word) for word in command]
    try:
        done = subprocess.run(words, capture_output=True, text=True, **options)
    except FileNotFoundError:
        sys.exit(f"{words[0]} is not on the PATH. Install it, or run `source <(deploy/local/env)` for the tools of the local cluster.")
    if done.returncode:
        sys.exit(f"{' '.join(words)} failed:\n{done.stdout}{done.stderr}{remedy}")
    return done.stdout


def unpacked(package, beside):
    """The root of a Debian package, with those of its dependencies that match `beside`. Nothing is installed, so no service starts."""
    root = CACHE / package
    if root.exists():
        return root
    if not shutil.which("apt-get"):
        sys.exit(f"{package} is missing, and without apt it can't be fetched. Install it as your system does.")
    print(f"fetching Debian's {package} into {root}", file=sys.stderr)
    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as name:
        work = pathlib.Path(name)
        # Lists of its own: the machine's may be missing or outdated, and only root could mend that.
        (work / "lists/partial").mkdir(parents=True)
        lists = ["-o", f"Dir::State::Lists={work}/lists", "-o", f"Dir::Cache={work}"]
        output("apt-get", *lists, "update")
        needed = output("apt-cache", *lists, "depends", "--recurse", "--important", package).splitlines()
        output("apt-get", *lists, "download", package, *(each for each in needed if re.fullmatch(beside, each)), cwd=work)
        for archive in work.glob("*.deb"):
            output("dpkg", "--extract", archive, work / "root")
        (work / "root").rename(root)
    return root


def prometheus_program(name):
    """The command that starts `prometheus` or `promtool`."""
    if shutil.which(name):
        return [name]
    root = unpacked("prometheus", beside="promtool|libjs-.+|fonts-.+")
    pages = [f"--web.local-assets={root}/usr/share/prometheus/web"] if name == "prometheus" else []
    return [str(root / "usr/bin" / name), *pages]


def _yaml():
    try:
        return importlib.import_module("yaml")
    except ImportError:
        sys.path.append(str(unpacked("python3-yaml", beside="") / "usr/lib/python3/dist-packages"))
        return importlib.import_module("yaml")


def read_yaml(path):
    return _yaml().safe_load(path.read_text())
