"""One HTTP exchange, without retries or redirects."""

import http.client
import os
import re
import selectors
import ssl
from collections import deque
from dataclasses import dataclass
from typing import Literal
from urllib.parse import urlsplit

CONNECT_TIMEOUT_SECONDS = 5.0

# The alerts of RFC 8446, 6.2, that refuse our certificate. In TLS 1.3 they arrive after our handshake has ended.
REFUSING_ALERT = re.compile(
    "ALERT_(BAD_CERTIFICATE|UNSUPPORTED_CERTIFICATE|CERTIFICATE_(REVOKED|EXPIRED|UNKNOWN|REQUIRED)|UNKNOWN_CA"
    "|ACCESS_DENIED)"
)

Stage = Literal["connecting", "certificate", "sent"]


@dataclass(frozen=True)
class Response:
    status: int
    retry_after: str
    body: bytes


class NoResponse(Exception):
    """Only in the stage "sent" may the server have the request."""

    def __init__(self, stage: Stage, cause: Exception) -> None:
        super().__init__(str(cause) or type(cause).__name__)
        refused = isinstance(cause, ssl.SSLCertVerificationError) or (
            isinstance(cause, ssl.SSLError) and REFUSING_ALERT.search(str(cause))
        )
        self.stage: Stage = "certificate" if refused else stage


class Transport:
    """Keeps connections alive. Thread-safe: each exchange has a connection of its own."""

    def __init__(self, url: str, tls: ssl.SSLContext | None, timeout: float) -> None:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError(f"The URL must begin with http:// or https:// and a host, but is {url!r}.")
        self.url = url
        self._base_path = parts.path.rstrip("/")
        self._tls = (tls or ssl.create_default_context()) if parts.scheme == "https" else None
        self._host = parts.hostname
        self._port = parts.port or (443 if self._tls else 80)
        self._timeout = timeout
        self._idle: deque[tuple[int, http.client.HTTPConnection]] = deque()

    def send(self, method: str, target: str, headers: dict[str, str], body: bytes | None, brief: bool) -> Response:
        """With brief, a stalled node gets no more time than one that does not accept the connection."""
        connection = self._idle_connection() or self._connect()
        try:
            connection.sock.settimeout(min(self._timeout, CONNECT_TIMEOUT_SECONDS) if brief else self._timeout)
            connection.request(method, self._base_path + target, body, headers)
            reply = connection.getresponse()
            response = Response(reply.status, reply.getheader("Retry-After", ""), reply.read())
        except (OSError, http.client.HTTPException) as failure:
            connection.close()
            raise NoResponse("sent", failure) from failure
        if not reply.will_close:
            self._idle.append((os.getpid(), connection))
        return response

    def close(self) -> None:
        while connection := self._idle_connection():
            connection.close()

    def _connect(self) -> http.client.HTTPConnection:
        timeout = min(self._timeout, CONNECT_TIMEOUT_SECONDS)
        connection = (
            http.client.HTTPSConnection(self._host, self._port, timeout=timeout, context=self._tls)
            if self._tls
            else http.client.HTTPConnection(self._host, self._port, timeout=timeout)
        )
        try:
            connection.connect()
        except OSError as failure:
            connection.close()
            raise NoResponse("connecting", failure) from failure
        return connection

    def _idle_connection(self) -> http.client.HTTPConnection | None:
        while True:
            try:
                process, connection = self._idle.pop()
            except IndexError:
                return None
            # After a fork, two processes on one socket could read each other's responses.
            if process == os.getpid() and not _was_closed(connection):
                return connection
            connection.close()


def _was_closed(connection: http.client.HTTPConnection) -> bool:
    """An idle connection becomes readable when the server closes it."""
    with selectors.DefaultSelector() as selector:
        selector.register(connection.sock, selectors.EVENT_READ)
        return bool(selector.select(0))
