"""Lives through business days with the real commands, on a clock that begins in the past and skips the nights."""

import contextlib
import dataclasses
import datetime
import json
import mmap
import os
import pathlib
import subprocess
import time
from collections.abc import Callable, Iterator

import desk
import network
from bench import Bench, Failed, Version, decimal, expect, say, stop

HERE = pathlib.Path(__file__).resolve().parent
BUILT = ['target', 'target/lib']
DESCRIPTION = 'history.json'
SALES, PAY_INS, TRADES = 400, 99, 100
DISPUTED_ONE_IN = 200
# Commands leave their threads to the end of the process: about 25 a day.
DAYS_OF_A_JVM = 50


@dataclasses.dataclass
class History:
    """What a prepared folder contains. The defaults describe a new ledger."""

    days: int = 0
    signed: bool = False
    members: network.Network = dataclasses.field(default_factory=network.Network)
    banks: desk.Desk = dataclasses.field(default_factory=desk.Desk)

    @staticmethod
    def read(folder: pathlib.Path) -> 'History':
        saved = json.loads((folder / DESCRIPTION).read_text())
        return History(saved['days'], saved['signed'], network.Network(**saved['members']), desk.Desk(**saved['banks']))


class Commands:
    """Runs the programs' commands in one JVM, since starting one for each would take hours."""

    def __init__(self, bench: Bench) -> None:
        home = bench.version.launcher.parent
        folders = ([home.parent / 'lib' / name for name in ['cards', 'fx']] if home.name == 'bin'
                   else [home / 'programs' / name / part for name in ['cards', 'fx/app'] for part in BUILT])
        java = pathlib.Path(os.environ['JAVA_HOME'], 'bin/java') if 'JAVA_HOME' in os.environ else 'java'
        self.bench = bench
        with open(bench.folder / 'logs/commands.err', 'wb') as log:
            self.process = subprocess.Popen(
                [java, '-Xmx1g', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC',
                 '-cp', ':'.join(f'{folder}/*' for folder in folders), HERE / 'Commands.java'],
                cwd=bench.folder, env=bench.environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
                text=True)

    def run(self, line: str) -> None:
        assert self.process.stdin and self.process.stdout
        print(line, file=self.process.stdin, flush=True)
        if self.process.stdout.readline() != '0\n':
            raise Failed(f'{line} failed: {self.bench.output("commands", "err")[-1000:]}')


@contextlib.contextmanager
def shifted_clock(bench: Bench) -> Iterator[Callable[[datetime.date], None]]:
    """Yields a function that advances the clock of the bench's processes to 9:00 UTC of a day."""
    library, shift_file = bench.folder / 'logs/clock.so', bench.write('logs/shift', '\0' * 8)
    subprocess.run(['cc', '-shared', '-fPIC', '-O1', '-o', library, HERE.parent / 'week-model/clock.c', '-ldl'],
                   check=True)
    bench.environment |= {'LD_PRELOAD': str(library), 'CLOCK_SHIFT_FILE': str(shift_file)}
    with open(shift_file, 'r+b') as file, mmap.mmap(file.fileno(), 8) as shift:

        def set_morning(day: datetime.date) -> None:
            morning = datetime.datetime.combine(day, datetime.time(9), datetime.UTC)
            memoryview(shift).cast('q')[0] = int(morning.timestamp() - time.time())

        yield set_morning


def prepare(version: Version, folder: pathlib.Path, days: int, signed: bool, today: datetime.date) -> None:
    """The last day is the day before yesterday. The description is written last: it marks the folder as complete."""
    history, bench = History(days, signed), Bench(version, folder, signed)
    first = today - datetime.timedelta(days + 1)
    with shifted_clock(bench) as set_morning:
        set_morning(first - datetime.timedelta(1))
        with bench.running():
            network.load_tables(bench)
            desk.load_tables(bench)
            commands = Commands(bench)
            try:
                for line in desk.funding_lines():
                    commands.run(line)
                for number in range(1, days + 1):
                    day = first + datetime.timedelta(number - 1)
                    set_morning(day)
                    card_day(commands, history.members, number, day)
                    desk_day(commands, history.banks, number, day)
                    if number % 10 == 0:
                        say(f'history: day {number} of {days}')
                    if number % DAYS_OF_A_JVM == 0:
                        stop(commands.process)
                        commands = Commands(bench)
            finally:
                stop(commands.process)
            verify(bench, history)
    bench.write(DESCRIPTION, json.dumps(dataclasses.asdict(history)))


def card_day(commands: Commands, members: network.Network, number: int, day: datetime.date) -> None:
    """The bank reports B's pay-ins in the morning, and the debit of A's pay-out in the evening."""
    bench, sales = commands.bench, members.next_sales(SALES)
    commands.run('cards file import ' + members.sales_file(bench, day, sales))
    commands.run('cards file import ' + members.disputes_file(bench, day, sales[::DISPUTED_ONE_IN], 'chargeback'))
    commands.run('cards window close')
    commands.run('cards bank import ' + bench.write('statements.txt', members.statement(day, PAY_INS)).name)
    commands.run(f'cards window settle {number}')
    net, members.position = members.position, 0
    commands.run(f'cards member pay-out A EUR {decimal(net)} --reference out-{number}')
    evening = members.statement(day, 0, [(f'out-{number}', net)])
    commands.run('cards bank import ' + bench.write('statements.txt', evening).name)


def desk_day(commands: Commands, banks: desk.Desk, number: int, day: datetime.date) -> None:
    commands.run('fx trade import ' + desk.trades_file(commands.bench, day, banks.next_trades(TRADES)))
    for line in [f'value-date open {day}', 'value-date settle', f'value-date close {day}',
                 f'member pay-out B0 SGD 0.9{number % 10} --reference out-{number}']:
        commands.run('fx ' + line)


def verify(bench: Bench, history: History) -> None:
    history.members.verify(bench)
    expected = desk.nets_of(range(history.banks.trades))
    expected['B0 SGD'] -= 100 * history.days
    for bank in range(desk.BANKS):
        expected[f'B{bank} {desk.sold_by(bank)}'] += desk.FUNDING
    expect("banks' balances", expected, {account: amount for account, amount in desk.balances(bench).items() if amount})
