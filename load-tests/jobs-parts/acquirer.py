"""An acquirer that sends on a fixed schedule. Unlike `cards load-test`, it has no start and no warm-up of its own."""

import contextlib
import datetime
import select
import socket
import time

import network
from bench import Failed

LINKS = 32
PATIENCE_SECONDS = 60
TICK_SECONDS = 0.001
# As in `cards load-test`, a tenth of the messages raise or reverse a purchase.
# This is odd, so it never names one of them.
CHANGED_AFTER = 1_001


def message(number: int, cards: int, now: str, network_ids: dict[int, str]) -> bytes:
    """The message's number is its STAN, from 1."""
    is_change = number % 10 == 0 and number - CHANGED_AFTER in network_ids
    sale = number - CHANGED_AFTER if is_change else number
    elements = {
        2: '16' + network.card(sale % cards), 3: '000000', 4: f'{network.amount_of(sale):012}', 7: now,
        11: f'{number:06}', 12: now[4:], 13: now[:4], 14: '9912', 18: '5411', 22: '051',
        32: '06' + network.ACQUIRER_BIN, 37: f'{sale:012}', 41: 'COLD'.ljust(8), 42: 'M-1'.ljust(15),
        43: 'Shop'.ljust(40), 49: '978',
    }
    if not is_change:
        return network.frame('0100', elements)
    if number % 20:
        return network.frame('0100', elements | {63: '015' + network_ids[sale]})
    return network.frame('0400', elements | {90: f'0100{sale:06}{now}{0:022}'})


def outcome(response: str) -> tuple[int, str]:
    """Its STAN and response code. After the bitmaps come DE3, DE4 and DE7; DE39 precedes the terminal."""
    stan = 4 + (32 if int(response[4], 16) >= 8 else 16) + 6 + 12 + 10
    return int(response[stan : stan + 6]), response.partition('COLD    ')[0][-2:]


def offer(port: int, rate: int, seconds: int, cards: int) -> tuple[list[float], int]:
    """Returns each request's milliseconds from its due time to its response, and how many were not approved."""
    now = f'{datetime.datetime.now(datetime.UTC):%m%d%H%M%S}'
    latencies: list[float] = []
    network_ids: dict[int, str] = {}
    count, sent, refused = rate * seconds, 0, 0
    with contextlib.ExitStack() as stack:
        links = [stack.enter_context(socket.create_connection(('127.0.0.1', port), PATIENCE_SECONDS))
                 for _ in range(LINKS)]
        for link in links:
            link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            link.sendall(network.frame('0800', {7: now, 11: '000001', 70: '001'}))
        unread, began = dict.fromkeys(links, b''), time.monotonic()
        while len(latencies) < count:
            while sent < min(count, (time.monotonic() - began) * rate):
                sent += 1
                links[sent % LINKS].sendall(message(sent, cards, now, network_ids))
            for link in select.select(links, [], [], TICK_SECONDS)[0]:
                received = link.recv(1 << 16)
                if not received:
                    raise Failed('the acceptor closed a link')
                responses, unread[link] = split(unread[link] + received)
                for response in (response for response in responses if not response.startswith('08')):
                    number, code = outcome(response)
                    latencies.append((time.monotonic() - began - (number - 1) / rate) * 1000)
                    if code == '00':
                        network_ids[number] = response[-15:]
                    else:
                        refused += 1
            if time.monotonic() - began > seconds + PATIENCE_SECONDS:
                raise Failed(f'{count - len(latencies)} requests got no response')
    return latencies, refused


def split(received: bytes) -> tuple[list[str], bytes]:
    """The whole messages, and the bytes after them."""
    messages = []
    while len(received) >= (end := 2 + int.from_bytes(received[:2], 'big')):
        messages.append(received[2:end].decode())
        received = received[end:]
    return messages, received
