"""Delays a member's fsync and fdatasync calls with a seccomp filter. Needs root and Linux 5.19.

A preloaded library cannot reach etcd, which makes its system calls itself, and strace also stops a process at every other call.
As a program, this file installs the filter, sends its listener to a socket, and becomes the member: slow_fsync.py SOCKET COMMAND...
"""

import contextlib
import ctypes
import fcntl
import os
import platform
import select
import socket
import struct
import sys
import threading
import time
from collections.abc import Iterator

SYSTEM_CALLS = {"x86_64": (317, 74, 75), "aarch64": (277, 82, 83)}  # seccomp, fsync, fdatasync
# From linux/filter.h and linux/seccomp.h.
LOAD_NUMBER, JUMP_IF_EQUAL, RETURN = 0x20, 0x15, 0x06
ALLOW, NOTIFY = 0x7FFF0000, 0x7FC00000
SET_MODE_FILTER, SPEC_ALLOW, NEW_LISTENER, WAIT_KILLABLE_RECV = 1, 4, 8, 32
RECEIVE, SEND, CONTINUE, NOTIFICATION_BYTES = 0xC0502100, 0xC0182101, 1, 80
POLL_MILLIS = 100


def install_filter() -> int:
    """Returns the listener. With WAIT_KILLABLE_RECV, the signals of Go's runtime do not start a delay again."""
    seccomp, fsync, fdatasync = SYSTEM_CALLS[platform.machine()]
    steps = [(LOAD_NUMBER, 0, 0, 0), (JUMP_IF_EQUAL, 1, 0, fsync), (JUMP_IF_EQUAL, 0, 1, fdatasync), (RETURN, 0, 0, NOTIFY), (RETURN, 0, 0, ALLOW)]
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    program = struct.pack("HP", len(steps), ctypes.addressof(code))
    listener = int(ctypes.CDLL(None, use_errno=True).syscall(seccomp, SET_MODE_FILTER, SPEC_ALLOW | NEW_LISTENER | WAIT_KILLABLE_RECV, program))
    if listener < 0:
        raise OSError(ctypes.get_errno(), "the kernel rejected the seccomp filter that delays fsyncs")
    return listener


class SlowFsync:
    """Lets the fsyncs of one process continue, until it exits. Put `prefix` before its command."""

    def __init__(self, path: str) -> None:
        self.prefix = [sys.executable, __file__, path]
        self._seconds = 0.0
        self._socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self._socket.bind(path)
        threading.Thread(target=self._serve, daemon=True).start()

    @contextlib.contextmanager
    def delayed(self, seconds: float) -> Iterator[None]:
        self._seconds = seconds
        try:
            yield
        finally:
            self._seconds = 0

    def _serve(self) -> None:
        with self._socket:
            listener = socket.recv_fds(self._socket, 1, 1)[1][0]
        events = select.poll()
        events.register(listener, select.POLLIN)
        held: list[tuple[float, bytes]] = []  # the time when each call is due, and its ID
        while True:
            ready = events.poll(max(0, 1000 * (min(held)[0] - time.monotonic())) if held else POLL_MILLIS)
            if ready and ready[0][1] & select.POLLHUP:
                os.close(listener)
                return
            if ready:
                with contextlib.suppress(FileNotFoundError):  # A signal has interrupted the call.
                    call = fcntl.ioctl(listener, RECEIVE, bytes(NOTIFICATION_BYTES))[:8]
                    held.append((time.monotonic() + self._seconds, call))
            for due in [entry for entry in held if entry[0] <= time.monotonic()]:
                held.remove(due)
                with contextlib.suppress(FileNotFoundError):  # The process was killed.
                    fcntl.ioctl(listener, SEND, due[1] + struct.pack("qiI", 0, 0, CONTINUE))


def main() -> None:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as channel:
        channel.connect(sys.argv[1])
        socket.send_fds(channel, [b"."], [install_filter()])
    os.execvp(sys.argv[2], sys.argv[2:])


if __name__ == "__main__":
    main()
