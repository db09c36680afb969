"""The days of a card network and a bank's own desk, whose servers keep running while the clock skips the nights."""

import contextlib
import datetime
import http.client
import json
import os
import pathlib
import re
import shutil
import time
from collections.abc import Callable, Iterator

import history
import network
import resources
from bench import Bench, Failed, Version, decimal, expect, say

LAUNCHER = pathlib.Path(os.environ.get('TALLYSTICK_LAUNCHER', history.HERE.parents[1] / 'tallystick'))
JAVA_OPTIONS = '-XX:NativeMemoryTracking=summary'
FIRST_DAY = datetime.date(2026, 3, 2)
SALES, PAY_INS, TRADES = 2_000, 99, 200
RENEWALS, LEASE_CODES = 7_200, (778, 847)
WAIT_SECONDS = 300
HKD_PER_SGD = 6
OPENING_CENTS = 10**11
COUNTERPARTIES = [f'C{number:03}' for number in range(12)]
CURRENCIES = ['SGD', 'HKD']
DESK_TABLES = {
    'own-bank': 'member\nOWN\n',
    'members': 'member,name,aggregate_limit_usd,bic\nOWN,,,OWNBSGSG\n'
    + ''.join(f'{name},,1000000000.00,{name}SGSG\n' for name in COUNTERPARTIES),
    'rates': 'currency,usd_rate,haircut_ppm,valid_from\nSGD,0.75,0,2010-01-01\nHKD,0.125,0,2010-01-01\n',
    'currencies': 'currency,cut_off,zone,instalments\nSGD,16:00,UTC,\nHKD,16:00,UTC,\n',
    'nostros': 'nostro,currency,use,bic,account,own_bic,from,opening_balance,shared\n'
    + ''.join(f'{one}-1,{one},fx,NOSTSGSG,1{one},OWNBSGSG,{FIRST_DAY},{decimal(OPENING_CENTS)},no\n'
              for one in CURRENCIES),
    'settlement-instructions': 'member,currency,bic,account\n'
    + ''.join(f'{name},HKD,{name}SGSG,AC-{name}\n' for name in COUNTERPARTIES),
}


class Month:
    def __init__(self, version: Version, folder: pathlib.Path) -> None:
        self.bench = Bench(version, folder, signed=False)
        self.bench.environment |= {'TALLYSTICK_SNAPSHOTS': str(folder / 'snapshots')}
        self.cards, self.desk = folder / 'data/cards', folder / 'data/fx'
        self.members = network.Network()
        self.nostros = dict.fromkeys(CURRENCIES, OPENING_CENTS)
        self.statements = 0
        self.pids: dict[str, int] = {}
        self.figures: dict[str, float] = {}

    def run(self, days: int) -> list[dict[str, float]]:
        """The servers restart only after the first and the last day, to time their start."""
        results = []
        with history.shifted_clock(self.bench) as set_morning:
            set_morning(FIRST_DAY)
            with self.bench.running():
                network.load_tables(self.bench)
                for name, text in DESK_TABLES.items():
                    self.bench.write(f'own-tables/{name}.csv', text)
                self.bench.run('fx table import own-tables')
            for numbers in [range(1, 2), range(2, days + 1), range(0)]:
                with self.servers():
                    for number in numbers:
                        self.figures = {}
                        results.append(self.figures)
                        day = FIRST_DAY + datetime.timedelta(number - 1)
                        if number > 1:
                            set_morning(day)
                        self.live(number, day)
                        say(f'day {number} of {days}')
        return results

    @contextlib.contextmanager
    def servers(self) -> Iterator[None]:
        with contextlib.ExitStack() as stack:
            with self.timing('node: start, s'):
                stack.enter_context(self.bench.running(' --archive archive'))
            self.pids['node'] = self.bench.node.pid
            for program in ['cards', 'fx']:
                with self.timing(f'{program} serve: start, s'):
                    server = stack.enter_context(self.bench.serving(program, f'{program} serve', ' active: '))
                self.pids[f'{program} serve'] = server.pid
            yield

    @contextlib.contextmanager
    def timing(self, name: str) -> Iterator[None]:
        began = time.monotonic()
        yield
        self.figures[name] = time.monotonic() - began

    def job(self, command: str, arguments: str = '') -> None:
        with self.timing(f'{command}, s'):
            self.bench.run(f'{command} {arguments}')

    def live(self, number: int, day: datetime.date) -> None:
        self.renew_leases(number)
        self.card_day(number, day)
        if day.weekday() < 5:
            self.desk_day(number, day)
        self.job('fx posting check')
        for name, pid in self.pids.items():
            self.figures |= resources.of_process(name, pid)
        for name in ['ledger', 'data/cards', 'data/fx', 'snapshots']:
            self.figures |= resources.of_folder(name, self.bench.folder / name)

    def renew_leases(self, number: int) -> None:
        """One batch each. They have a series of their own, so that the running servers keep their leases."""
        with contextlib.closing(http.client.HTTPConnection('127.0.0.1', self.bench.port)) as node:
            for renewal in range(number * RENEWALS, (number + 1) * RENEWALS):
                for code in LEASE_CODES:
                    row = {'id': str(code << 64 | renewal), 'debit_account_id': 'anchor', 'credit_account_id': 'anchored',
                           'amount': '0', 'ledger': 'OPS', 'code': code, 'user_data_128': str(code),
                           'user_data_64': str(renewal), 'user_data_32': 1,
                           'note': 'held 1 scheme-1.example.org 4711 5f0c2a1e 0badcafe'}
                    node.request('POST', '/v1/transfers', json.dumps(row).encode(), {'Content-Type': 'application/json'})
                    answer = node.getresponse().read()
                    if b'"created"' not in answer:
                        raise Failed(f'a renewal got {answer!r}')

    def card_day(self, number: int, day: datetime.date) -> None:
        name = self.members.sales_file(self.bench, day, self.members.next_sales(SALES))
        with self.timing('cards serve: clear a file, s'):
            deliver(self.bench.folder / name, self.cards / 'in/A')
            wait_for('the clearing file', (self.cards / f'out/A/A-{number}.result').exists)
        self.job('cards window close')
        self.job('cards bank import', self.bench.write('morning.txt', self.members.statement(day, PAY_INS)).name)
        self.job('cards window settle', str(number))
        net, self.members.position = self.members.position, 0
        self.job('cards member pay-out', f'A EUR {decimal(net)} --reference out-{number}')
        expect("the day's orders", 1, len(fetch(self.cards / 'bank/out')))
        evening = self.members.statement(day, 0, [(f'out-{number}', net)])
        self.bench.run('cards bank import ' + self.bench.write('evening.txt', evening).name)
        self.job('cards bank reconcile')
        self.job('cards posting check')
        self.members.verify(self.bench)

    def desk_day(self, number: int, day: datetime.date) -> None:
        """The bank buys SGD, and settles gross. Both banks quote a trade's common reference."""
        bought = [100 * (number * TRADES + trade) for trade in range(TRADES)]
        orders: list[str] = []

        def are_ordered() -> bool:
            orders.extend(fetch(self.desk / 'bank/out'))
            return len(orders) >= TRADES

        with self.timing('fx serve: from trades to orders, s'):
            for party in ['OWN', *COUNTERPARTIES]:
                deliver(self.bench.write('trades.csv', trades_of(party, bought, day)), self.desk / 'in' / party)
            wait_for("the desk's orders", are_ordered)
        paid = [(int(element(order, 'IntrBkSttlmAmt').replace('.', '')), order) for order in orders]
        expect('HKD paid', [HKD_PER_SGD * amount for amount in bought], sorted(amount for amount, _ in paid))
        self.statements += 1
        statements = self.statement('HKD', day, [(-amount, element(order, 'InstrId')) for amount, order in paid])
        statements += self.statement(
            'SGD', day, [(amount // HKD_PER_SGD, element(order, 'EndToEndId')) for amount, order in paid])
        self.job('fx bank import', self.bench.write('nostros.txt', statements).name)
        self.job('fx bank reconcile')
        # The Swift gateway takes the desk's confirmations.
        fetch(self.desk / 'messages')

    def statement(self, currency: str, day: datetime.date, entries: list[tuple[int, str]]) -> str:
        date, opening = f'{day:%y%m%d}', self.nostros[currency]
        self.nostros[currency] += sum(amount for amount, _ in entries)
        lines = ''.join(
            f':61:{date}{"C" if amount > 0 else "D"}{network.swift(abs(amount))}NTRF{reference}//B{date}-{number}\n'
            for number, (amount, reference) in enumerate(entries))
        return (
            f'{{1:F01OWNBSGSGAXXX0000000000}}{{2:O9500900{date}NOSTSGSGAXXX0000000000{date}0900N}}{{4:\n'
            f':20:{currency}-{self.statements}\n:25:1{currency}\n:28C:{self.statements}/1\n'
            f':60F:C{date}{currency}{network.swift(opening)}\n{lines}'
            f':62F:C{date}{currency}{network.swift(self.nostros[currency])}\n-}}\n'
        )


def trades_of(party: str, bought: list[int], day: datetime.date) -> str:
    rows = ['trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n']
    for trade, amount in enumerate(bought):
        other = COUNTERPARTIES[trade % len(COUNTERPARTIES)]
        if party in ('OWN', other):
            side = f'OWN,{other},buy' if party == 'OWN' else f'{other},OWN,sell'
            rows.append(f'T{amount},{side},SGD,HKD,{decimal(amount)},{decimal(amount * HKD_PER_SGD)},'
                        f'{HKD_PER_SGD},{day},{day}\n')
    return ''.join(rows)


def element(order: str, name: str) -> str:
    return str(re.findall(f'<{name}[^>]*>([^<]+)', order)[0])


def deliver(file: pathlib.Path, inbox: pathlib.Path) -> None:
    inbox.mkdir(parents=True, exist_ok=True)
    shutil.move(file, inbox / file.name)


def fetch(outbox: pathlib.Path) -> list[str]:
    """Takes the finished files out of a folder and its subfolders."""
    files = [path for path in outbox.rglob('[!.]*') if path.is_file()]
    texts = [path.read_text() for path in files]
    for path in files:
        path.unlink()
    return texts


def wait_for(what: str, is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + WAIT_SECONDS
    while not is_done():
        if time.monotonic() > deadline:
            raise Failed(f'{what} took more than {WAIT_SECONDS} s')
        time.sleep(0.1)
