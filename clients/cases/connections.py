"""Tests how the installed Python client uses connections, against a server that forgets them on demand."""

import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count
from unittest.mock import patch

from tallystick import Client


class Server(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.ports: list[int] = []
        self.forgotten: set[int] = set()
        self.together = threading.Barrier(1)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Server

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.ports.append(self.client_address[1])
        self.server.together.wait()
        if self.client_address[1] not in self.server.forgotten:
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n[]")


class ConnectionsTest(unittest.TestCase):
    def setUp(self) -> None:
        """Leaves the client with two idle connections, both forgotten."""
        self.server = Server()
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.client = Client(f"http://127.0.0.1:{self.server.server_port}", retry_for=15)
        self.addCleanup(self.client.close)
        self.server.together = threading.Barrier(2)
        with ThreadPoolExecutor(2) as threads:
            list(threads.map(lambda _: self.follows_loss(), range(2)))
        self.server.together = threading.Barrier(1)
        self.server.forgotten = set(self.server.ports)

    def follows_loss(self) -> bool:
        return self.client.api.deliver("/v1/transfers", [], list)[1]

    def test_an_unanswered_submission_is_resent_on_a_new_connection(self) -> None:
        with patch("time.monotonic", count(time.monotonic(), 0.5).__next__):
            self.assertTrue(self.follows_loss())
        self.assertEqual(len(self.server.ports), 4)

    def test_a_connection_that_was_idle_for_long_is_not_reused(self) -> None:
        with patch("time.monotonic", count(time.monotonic() + 15, 0.5).__next__):
            self.assertFalse(self.follows_loss())


unittest.main()
