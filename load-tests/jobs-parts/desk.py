"""A currency desk whose banks trade in pairs: each with an even number buys SGD for HKD from the next one."""

import collections
import contextlib
import dataclasses
import datetime
import re
import select
import socket
import ssl
import time
from collections.abc import Iterator

from bench import Bench, Failed, decimal, expect, free_ports

BANKS = 10
HKD_PER_SGD = 6
FUNDING = 10**14
PATIENCE_SECONDS = 120
TICK_SECONDS = 0.001
# Neither currency has a calendar, so every day is a value date. At these rates a deal has a value of exactly 0,
# so it settles within the short limits without funding.
TABLES = {
    'members': 'member,name,aggregate_limit_usd\n' + ''.join(f'B{bank},,{decimal(FUNDING // 100)}\n' for bank in range(BANKS)),
    'rates': 'currency,usd_rate,haircut_ppm,valid_from\nSGD,0.75,0,2010-01-01\nHKD,0.125,0,2010-01-01\n',
    'currencies': 'currency,cut_off,zone,instalments\nSGD,23:59:59,UTC,1\nHKD,23:59:59,UTC,1\n',
    'matching': 'cut_off,zone\n23:59:59,UTC\n',
    'limits': 'member,currency,short_limit\n'
    + ''.join(f'B{bank},{"SGD" if bank % 2 else "HKD"},{decimal(FUNDING // 100)}\n' for bank in range(BANKS)),
}
ACKNOWLEDGEMENT = re.compile(rb'\x01571=(\d+)(?=\x01).*\x01939=(\d)\x01')
MESSAGE_END = re.compile(rb'(?<=\x01)10=\d{3}\x01')


def amount_of(trade: int) -> int:
    """Cents of SGD. Both banks' sides of a deal have the same amount, and no other deal has it."""
    return 10_000 + 4 * (trade // 2)


def funding_lines() -> list[str]:
    return [f'fx member pay-in B{bank} {sold_by(bank)} {decimal(FUNDING)} --reference funds' for bank in range(BANKS)]


def sold_by(bank: int) -> str:
    return 'SGD' if bank % 2 else 'HKD'


def load_tables(bench: Bench) -> None:
    for name, text in TABLES.items():
        bench.write(f'desk-tables/{name}.csv', text)
    bench.run('fx table import desk-tables')


def balances(bench: Bench) -> dict[str, int]:
    rows = bench.ask('fx balance list')['balances']
    return {f'{row["member"]} {row["currency"]}': int(row['balance']) for row in rows}


def nets_of(trades: range) -> dict[str, int]:
    nets: dict[str, int] = collections.defaultdict(int)
    for trade in trades:
        bought = -amount_of(trade) if trade % 2 else amount_of(trade)
        nets[f'B{trade % BANKS} SGD'] += bought
        nets[f'B{trade % BANKS} HKD'] -= bought * HKD_PER_SGD
    return dict(nets)


@dataclasses.dataclass
class Desk:
    """Numbers the trades. A trade is one bank's side of a deal."""

    trades: int = 0

    def next_trades(self, count: int) -> range:
        first = self.trades
        self.trades += count + count % 2
        return range(first, self.trades)


def trades_file(bench: Bench, day: datetime.date, trades: range) -> str:
    dates = f'{day},{day}'
    rows = ''.join(
        f'{trade},B{trade % BANKS},B{trade % BANKS ^ 1},{"sell" if trade % 2 else "buy"},SGD,HKD,'
        f'{decimal(amount_of(trade))},{decimal(amount_of(trade) * HKD_PER_SGD)},{HKD_PER_SGD},{dates}\n'
        for trade in trades)
    header = 'trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n'
    return bench.write('trades.csv', header + rows).name


class Session:
    """A bank's FIX 4.4 session. It never resends, so any other message than an acknowledgement is a failure."""

    def __init__(self, bench: Bench, bank: int, port: int) -> None:
        tls = ssl.create_default_context(cafile=bench.folder / 'tls/ca.crt')
        own = bench.folder / f'tls/node-{bank + 2}'
        tls.load_cert_chain(own / 'tls.crt', own / 'tls.key')
        connection = socket.create_connection(('127.0.0.1', port), PATIENCE_SECONDS)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket = tls.wrap_socket(connection, server_hostname='localhost')
        self.bank, self.sent, self.rest = bank, 0, b''
        self.send('A', '98=0|108=3600|141=Y', time.strftime('%Y%m%d-%H:%M:%S', time.gmtime()))
        while not (messages := self.receive()):
            pass
        expect('a logon in response', True, b'\x0135=A\x01' in messages[0])

    def fileno(self) -> int:
        return self.socket.fileno()

    def send(self, kind: str, fields: str, now: str) -> None:
        self.sent += 1
        body = f'35={kind}|34={self.sent}|49=BANK{self.bank}|56=TALLYSTICK|52={now}|{fields}|'
        message = f'8=FIX.4.4|9={len(body)}|{body}'.replace('|', '\x01').encode()
        self.socket.sendall(message + b'10=%03d\x01' % (sum(message) % 256))

    def report(self, trade: int, date: str, now: str) -> None:
        self.send('AE', f'571={trade}|487=0|570=N|55=SGD/HKD|32={decimal(amount_of(trade))}|31={HKD_PER_SGD}|75={date}|'
                  f'60={now}|64={date}|552=1|54={1 + trade % 2}|37={trade}|453=1|448=B{self.bank ^ 1}|447=D|452=17|'
                  '15=SGD', now)

    def receive(self) -> list[bytes]:
        # More than a TLS record, so that nothing stays decrypted where select cannot see it.
        received = self.socket.recv(65_536)
        if not received:
            raise Failed(f'the desk closed the session of B{self.bank}')
        *messages, self.rest = MESSAGE_END.split(self.rest + received)
        return messages


def load_sessions(bench: Bench) -> list[int]:
    """Returns each bank's port. The first certificate is the desk's."""
    ports = free_ports(BANKS)
    bench.run(f'tls create --out tls --nodes {BANKS + 1}')
    rows = ''.join(f'B{bank},BANK{bank},{port},../tls/node-{bank + 2}/tls.crt,base,BANK{bank},1\n'
                   for bank, port in enumerate(ports))
    bench.write('sessions/fix-sessions.csv', 'member,comp_id,port,certificate,side_of,venue,multiplier\n' + rows)
    bench.run('fx table import sessions')
    return ports


@contextlib.contextmanager
def logged_on(bench: Bench, ports: list[int]) -> Iterator[list[Session]]:
    with contextlib.ExitStack() as stack:
        sessions = []
        for bank, port in enumerate(ports):
            sessions.append(Session(bench, bank, port))
            stack.enter_context(sessions[-1].socket)
        yield sessions


def offer(sessions: list[Session], day: datetime.date, trades: range, rate: int) -> list[float]:
    """Reports trades on a fixed schedule. Returns each one's milliseconds from its due time to its acknowledgement."""
    latencies: dict[int, float] = {}
    date, sent, began = f'{day:%Y%m%d}', 0, time.monotonic()
    while len(latencies) < len(trades):
        now = time.strftime('%Y%m%d-%H:%M:%S', time.gmtime())
        due = min(len(trades), int((time.monotonic() - began) * rate) + 1)
        for trade in trades[sent:due]:
            sessions[trade % BANKS].report(trade, date, now)
        sent = due
        readable = select.select(sessions, [], [], TICK_SECONDS if sent < len(trades) else PATIENCE_SECONDS)[0]
        if not readable and time.monotonic() - began > len(trades) / rate + PATIENCE_SECONDS:
            raise Failed(f'{len(trades) - len(latencies)} reports were not acknowledged')
        for message in (message for session in readable for message in session.receive()):
            match = ACKNOWLEDGEMENT.search(message)
            if not match or match[2] != b'0':
                raise Failed('a report was not accepted: ' + message.decode().replace('\x01', '|'))
            trade = int(match[1])
            latencies[trade] = (time.monotonic() - began - (trade - trades.start) / rate) * 1000
    return [latencies[trade] for trade in trades]
