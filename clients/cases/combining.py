"""Tests the queues of the installed Python client's combiner, against a server that responds on demand."""

import asyncio
import json
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from unittest.mock import patch

from tallystick import Client, NothingEntered, Submission, Transfer

CALLS_MAX = 32_760
ROWS_MAX = 8_190


class Request:
    def __init__(self, body: bytes) -> None:
        self.body = body
        self.ids = [row["id"] for row in json.loads(body)]
        self.result = ""
        self.responded = threading.Event()

    def respond(self, result: str = "created") -> None:
        self.result = result
        self.responded.set()


class Server(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.loop = asyncio.get_running_loop()
        self.requests: asyncio.Queue[Request] = asyncio.Queue()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Server

    def do_POST(self) -> None:
        request = Request(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.loop.call_soon_threadsafe(self.server.requests.put_nowait, request)
        request.responded.wait(60)
        body = json.dumps([{"id": id, "result": request.result} for id in request.ids]).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))


class CombiningTest(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        asyncio.get_running_loop().set_debug(False)
        self.server = Server()
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        client = Client(f"http://127.0.0.1:{self.server.server_port}", retry_for=0)
        self.addCleanup(client.close)
        self.combiner = client.combining()
        self.addAsyncCleanup(self.combiner.aclose)

    def submit(self, id: str, note: str | None = None) -> "asyncio.Task[Submission]":
        return asyncio.create_task(self.combiner.submit([Transfer(id, note=note)]))

    async def arrived(self) -> Request:
        return await asyncio.wait_for(self.server.requests.get(), 60)

    async def occupy(self) -> list[Request]:
        """Starts both combined requests, so that later calls wait."""
        requests = []
        for id in ("first", "second"):
            self.submit(id)
            requests.append(await self.arrived())
        return requests

    async def drain(self, *held: Request) -> list[Request]:
        """Responds to everything until the combiner has closed, and returns the further requests."""
        further = []

        async def serve() -> None:
            while True:
                further.append(await self.server.requests.get())
                further[-1].respond()

        serving = asyncio.create_task(serve())
        for request in held:
            request.respond()
        await asyncio.wait_for(self.combiner.aclose(), 60)
        serving.cancel()
        return further

    async def test_a_call_that_is_cancelled_in_the_queue_is_never_sent(self) -> None:
        held = await self.occupy()
        calls = [self.submit(id) for id in "abc"]
        await asyncio.sleep(0)
        calls[1].cancel()
        self.assertEqual([request.ids for request in await self.drain(*held)], [["a", "c"]])

    async def test_a_call_that_is_cancelled_in_flight_is_not_resent_and_ends_no_other(self) -> None:
        cancelled, kept = self.submit("a"), self.submit("b")
        shared = await self.arrived()
        cancelled.cancel()
        shared.respond("authorisation_required")
        self.assertEqual([request.ids for request in await self.drain()], [["b"]])
        self.assertEqual((await kept).rows[0].result, "created")

    async def test_resent_rows_do_not_hold_back_other_calls(self) -> None:
        for number in range(20):
            self.submit(f"guarded-{number}")
        (await self.arrived()).respond("authorisation_required")
        held = [await self.arrived() for _ in range(16)]
        self.submit("plain")
        held.append(await self.arrived())
        self.assertEqual(held[-1].ids, ["plain"])
        self.assertEqual(len(await self.drain(*held)), 4)

    async def test_calls_and_requests_are_bounded(self) -> None:
        calls = [self.submit(str(number), "€" * 300 if number < 2_000 else None) for number in range(CALLS_MAX)]
        with self.assertRaisesRegex(NothingEntered, "queue_full"):
            await asyncio.wait_for(self.submit("surplus"), 30)
        requests = await self.drain()
        self.assertEqual(max(len(request.ids) for request in requests), ROWS_MAX)
        self.assertLess(max(len(request.body) for request in requests), 2**20)
        self.assertEqual([(await call).rows[0].id for call in calls], [str(number) for number in range(CALLS_MAX)])

    async def test_a_call_that_has_waited_too_long_is_never_sent(self) -> None:
        held = await self.occupy()
        with patch("time.monotonic", return_value=time.monotonic() - 61):
            late = self.submit("late")
            await asyncio.sleep(0)
        self.assertEqual(await self.drain(*held), [])
        with self.assertRaisesRegex(NothingEntered, "queue_full"):
            await late

    async def test_closing_waits_for_calls_refuses_later_ones_and_frees_the_threads(self) -> None:
        call = self.submit("a")
        request = await self.arrived()
        threads = [thread for thread in threading.enumerate() if thread.name.startswith("tallystick-combiner")]
        closing = asyncio.create_task(self.combiner.aclose())
        with self.assertRaisesRegex(NothingEntered, "combiner_closed"):
            await self.submit("b")
        self.assertFalse(closing.done())
        request.respond()
        await closing
        self.assertTrue((await call).rows[0].settled)
        self.assertTrue(threads)
        for thread in threads:
            thread.join(30)
            self.assertFalse(thread.is_alive())

    async def test_another_event_loop_is_refused(self) -> None:
        await self.combiner.submit([])
        with self.assertRaisesRegex(RuntimeError, "another event loop"):
            await asyncio.to_thread(asyncio.run, self.combiner.submit([Transfer("a")]))


unittest.main()
