"""A network that ends with the benchmark. Needs root and `ip`."""

import itertools
import os
import subprocess
import sys

from servers import binary


def ip(arguments):
    subprocess.run(["ip", *arguments.split()], check=True)


def isolate():
    """Starts this program anew in namespaces of its own, unless that has happened."""
    if "COXSWAIN_OWN_NETWORK" not in os.environ:
        binary("etcd")  # built while there is a network
        os.execvpe("unshare", ["unshare", "--net", "--mount", sys.executable, *sys.argv], os.environ | {"COXSWAIN_OWN_NETWORK": "1"})
    ip("link set lo up")


class Switch:
    """A bridge with a cable to a network namespace for each member."""

    def __init__(self):
        isolate()
        subprocess.run(["mount", "--mkdir", "-t", "tmpfs", "tmpfs", "/run/netns"], check=True)
        ip("link add switch address 02:00:00:00:00:01 up type bridge")
        ip("address add 10.0.0.1/24 dev switch")
        self.numbers = itertools.count(2)

    def house(self, member):
        """Before its start. Namespace and cable are named by its address."""
        member.host, member.prefix = self.add_host()

    def add_host(self) -> tuple[str, list[str]]:
        """Returns the address of a new host, and the prefix of the commands that run on it."""
        host = f"10.0.0.{next(self.numbers)}"
        ip(f"netns add {host}")
        ip(f"link add {host} up type veth peer name eth0 netns {host}")
        ip(f"-n {host} address add {host}/24 dev eth0")
        ip(f"-n {host} link set eth0 up")
        ip(f"-n {host} link set lo up")
        ip(f"link set {host} master switch")
        return host, ["nsenter", f"--net=/run/netns/{host}"]

    @staticmethod
    def plug(member):
        ip(f"link set {member.host} master switch")

    @staticmethod
    def pull(member):
        ip(f"link set {member.host} nomaster")
