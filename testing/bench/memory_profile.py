"""The proportional set size (PSS) of JVMs by kind of mapping. It reads the kernel's tables, so the JVMs need no special options."""

import collections
import dataclasses
import pathlib
import re
from collections.abc import Sequence

MAPPING = re.compile(r"^([0-9a-f]+)-([0-9a-f]+) (\S+) \S+ \S+ \S+ *(.*)\n(?:.*\n)*?Pss: +(\d+) kB$", re.MULTILINE)

# HotSpot places a heap of up to 30 GiB below this address, so that compressed pointers need no base.
HEAP_END = 32 << 30
# glibc aligns each further arena to this size. The first one is called [heap].
ARENA_BYTES = 64 << 20
GUARD_BYTES_MAX = 16 << 10


@dataclasses.dataclass(frozen=True)
class Mapping:
    start: int
    end: int
    permissions: str
    name: str
    kibibytes: int


def read_mappings(pid: int) -> list[Mapping]:
    found = MAPPING.findall(pathlib.Path(f"/proc/{pid}/smaps").read_text())
    return [Mapping(int(start, 16), int(end, 16), permissions, name, int(pss)) for start, end, permissions, name, pss in found]


def kind(mapping: Mapping, previous: Mapping) -> str:
    if mapping.end <= HEAP_END:
        return "Java heap"
    if mapping.name.endswith(".aot"):
        return "AOT cache"
    if mapping.name.startswith("/"):
        return "libraries and other files"
    if mapping.permissions.startswith("rwx"):
        return "compiled code"
    if mapping.name == "[heap]" or mapping.start % ARENA_BYTES == 0:
        return "malloc arenas"
    if previous.permissions.startswith("---") and mapping.start - previous.start <= GUARD_BYTES_MAX:
        return "thread stacks"
    return "other"


def rows(pids: Sequence[int]) -> dict[str, float]:
    """Table rows with the mean of the processes."""
    found: dict[str, float] = collections.defaultdict(float)
    for mappings in map(read_mappings, pids):
        for previous, mapping in zip([mappings[0], *mappings], mappings, strict=False):
            found[f"... {kind(mapping, previous)}, MiB"] += mapping.kibibytes / 1024 / len(pids)
    return found
