"""A socket whose waits are cut into short ticks, so that the calling thread can decide to give up."""

import io
import os
import selectors
import socket
import ssl
import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any, TypeVar

TICK_SECONDS = 0.05
SLICE_BYTES = 64 * 1024

T = TypeVar("T")

Watch = Callable[[float], None]
"""Receives the seconds without progress at each tick, and raises an OSError to end the wait."""


class Silence(OSError):
    """The client ended an attempt before its timeout, because another one is likely to succeed."""


class NodeSilence(Silence):
    """The node has failed its probe, so more than the connection is suspected."""


class WatchedSocket:
    """Lends a socket to http.client for one exchange."""

    def __init__(self, connection: socket.socket, watch: Watch) -> None:
        self._connection = connection
        self._watch = watch

    def sendall(self, data: bytes) -> None:
        left = memoryview(data)
        while left:
            left = left[_wait(partial(self._connection.send, left[:SLICE_BYTES]), self._watch) :]

    def makefile(self, mode: str) -> io.BufferedIOBase:
        return io.BufferedReader(_Input(self._connection, self._watch))

    def close(self) -> None:
        """Left to the socket's owner: http.client calls this before it reads a connection's last body."""


class _Input(io.RawIOBase):
    def __init__(self, connection: socket.socket, watch: Watch) -> None:
        self._connection = connection
        self._watch = watch

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return _wait(partial(self._connection.recv_into, buffer), self._watch)


def connect(host: str, port: int, tls: ssl.SSLContext | None, watch: Watch) -> socket.socket:
    """Returns a connection whose TLS handshake, if any, is complete."""
    connection = _connect_to_any(host, port, watch)
    try:
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        connection.settimeout(TICK_SECONDS)
        if tls:
            connection = tls.wrap_socket(connection, server_hostname=host, do_handshake_on_connect=False)
            _wait(connection.do_handshake, watch)
    except BaseException:
        connection.close()
        raise
    return connection


def was_closed(connection: socket.socket) -> bool:
    """An idle connection becomes readable when the server closes it."""
    return _select(connection, selectors.EVENT_READ, 0)


def _connect_to_any(host: str, port: int, watch: Watch) -> socket.socket:
    *others, last = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    for family, *_, address in others:
        try:
            return _connect_to(family, address, watch)
        except Silence:
            raise
        except OSError:
            continue
    return _connect_to(last[0], last[-1], watch)


def _connect_to(family: int, address: Any, watch: Watch) -> socket.socket:
    connection = socket.socket(family)
    try:
        connection.setblocking(False)
        with suppress(BlockingIOError):
            connection.connect(address)
        started = time.monotonic()
        while not _select(connection, selectors.EVENT_WRITE, TICK_SECONDS):
            watch(time.monotonic() - started)
        if error := connection.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            raise OSError(error, os.strerror(error))
    except BaseException:
        connection.close()
        raise
    return connection


def _select(connection: socket.socket, event: int, seconds: float) -> bool:
    with selectors.DefaultSelector() as selector:
        selector.register(connection, event)
        return bool(selector.select(seconds))


def _wait(operation: Callable[[], T], watch: Watch) -> T:
    started = time.monotonic()
    while True:
        try:
            return operation()
        except TimeoutError as timeout:
            # With an error number, the operating system has given up the connection.
            if timeout.errno is not None:
                raise
        watch(time.monotonic() - started)
