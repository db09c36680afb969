"""A card network in which A acquires and B issues, its settlement bank, and what the members should be owed."""

import dataclasses
import datetime
import hashlib
import socket
from collections.abc import Iterable, Iterator, Sequence

from bench import Bench, Failed, decimal, expect

ACQUIRER_BIN, ISSUER_BIN = '541333', '411111'
NOSTRO = 'DE89370400440532013000'
# Interchange is 1 % and amounts are whole euros, so that no fee is rounded.
INTERCHANGE_PERCENT = 1
CARD_FUNDING = 10**11
FILE_RECORDS = 500_000
ENTRY_AMOUNT = 100_000
# An acceptor allows 256 on a link.
REQUESTS_IN_FLIGHT = 200
TABLES = {
    'members': 'member,name,bic,currencies\nA,Bank A,AAAAATWW,EUR\nB,Bank B,BBBBDEFF,EUR\nNETWORK,Network,,EUR\n',
    'caps': 'member,currency,stop_at\nA,EUR,none\nB,EUR,none\n',
    'bins': f'from,to,member,country\n{ACQUIRER_BIN},{ACQUIRER_BIN},A,AT\n{ISSUER_BIN},{ISSUER_BIN},B,DE\n',
    'interchange': f'kind,currency,ppm\nsale,EUR,{INTERCHANGE_PERCENT * 10_000}\n',
    'links': 'member,certificate,verified\nA,,no\n',
    'reasons': 'reason,stage,days,fee,currency\nfraud,chargeback,120,0,EUR\nfraud,representment,45,0,EUR\n',
    'nostros': 'nostro,currency,use,bic,account,own_bic,from,opening_balance\n'
    f'EUR-1,EUR,settlement,DEUTDEFF,{NOSTRO},TALYDEFF,2010-01-01,0.00\n',
    'settlement-instructions': 'member,currency,bic,account\nA,EUR,AAAAATWW,AT611904300234573201\n',
}
DOUBLED = bytes.maketrans(b'0123456789', b'0246813579')


def luhn(digits: str) -> str:
    text = digits.encode()
    total = sum(text[::-2].translate(DOUBLED)) + sum(text[-2::-2]) - ord('0') * len(text)
    return digits + str(-total % 10)


def card(number: int) -> str:
    return luhn(f'{ISSUER_BIN}{number:09}')


def amount_of(sale: int) -> int:
    return 100 * (1 + sale % 97)


def net_of(sales: Iterable[int]) -> int:
    """What the issuer owes for sales."""
    return sum(map(amount_of, sales)) * (100 - INTERCHANGE_PERCENT) // 100


def arn_of(sale: int, day: datetime.date) -> str:
    return luhn(f'7{ACQUIRER_BIN}{day.year % 10}{day.timetuple().tm_yday:03}{sale:011}')


@dataclasses.dataclass
class Network:
    """Writes the files of members and bank. Amounts are in cents."""

    sales: int = 0
    files: dict[str, int] = dataclasses.field(default_factory=dict)
    position: int = 0
    statements: int = 0
    entries: int = 0
    bank_balance: int = 0

    def next_sales(self, count: int) -> range:
        self.sales += count
        return range(self.sales - count, self.sales)

    def sales_file(self, bench: Bench, day: datetime.date, sales: range, cards: int = 0,
                   network_ids: Sequence[str] = ()) -> str:
        """Sales by the first `cards` cards, or else by cards that are not on the ledger."""
        self.position += net_of(sales)
        date = str(day)
        records = [
            f'P|{arn_of(sale, day)}|sale|first|||{card(sale % cards if cards else 10**8 + sale)}|{amount_of(sale)}|EUR|'
            f'{date}|5411|M-1|T-1|Shop|Wien|AT|chip||{network_ids[index] if network_ids else ""}||||\n'
            for index, sale in enumerate(sales)
        ]
        return self.file(bench, 'A', day, records, f'EUR:{len(sales)}:{sum(map(amount_of, sales))}:0')

    def disputes_file(self, bench: Bench, day: datetime.date, sales: range, stage: str) -> str:
        """Steps on sales of the same day."""
        sender, sign = {'chargeback': ('B', -1), 'representment': ('A', 1)}[stage]
        self.position += sign * net_of(sales)
        records = [f'D|{arn_of(sale, day)}|C-1|{stage}|{amount_of(sale)}|EUR|fraud||\n' for sale in sales]
        return self.file(bench, sender, day, records, '')

    def file(self, bench: Bench, sender: str, day: datetime.date, records: list[str], totals: str) -> str:
        self.files[sender] = self.files.get(sender, 0) + 1
        text = f'H|TCF1|{sender}|{self.files[sender]}|{day}T00:00:00Z\n' + ''.join(records)
        arns = sum(int(record[2:24]) for record in records) % 10**15
        trailer = f'T|{len(records)}|{totals}|{arns}|{hashlib.sha256(text.encode()).hexdigest()}\n'
        return bench.write(f'{sender}-{self.files[sender]}.tcf', text + trailer).name

    def clear(self, bench: Bench, day: datetime.date, count: int) -> range:
        sales = self.next_sales(count)
        for first in range(0, count, FILE_RECORDS):
            part = sales[first : first + FILE_RECORDS]
            result = bench.ask('cards file import ' + self.sales_file(bench, day, part))
            expect('sales accepted', len(part), result['accepted'])
        return sales

    def statement(self, day: datetime.date, pay_ins: int, orders: Sequence[tuple[str, int]] = ()) -> str:
        """An MT940 with pay-ins of B, and the debits of orders by reference and amount."""
        date, opening = f'{day:%y%m%d}', self.bank_balance
        entries = [('C', ENTRY_AMOUNT + number % 1000, f'B/{number}')
                   for number in range(self.entries, self.entries + pay_ins)]
        entries += [('D', amount, reference) for reference, amount in orders]
        self.bank_balance += sum(amount if side == 'C' else -amount for side, amount, _ in entries)
        self.statements += 1
        lines = [
            f':61:{date}{side}{swift(amount)}NTRF{reference}//BANK-{number}\n'
            for number, (side, amount, reference) in enumerate(entries, self.entries)
        ]
        self.entries += len(entries)
        return (
            f'{{1:F01TALYDEFFAXXX0000000000}}{{2:O9400900{date}DEUTDEFFAXXX0000000000{date}0900N}}{{4:\n'
            f':20:S-{self.statements}\n:25:{NOSTRO}\n:28C:{self.statements}/1\n:60F:C{date}EUR{swift(opening)}\n'
            f'{"".join(lines)}:62F:C{date}EUR{swift(self.bank_balance)}\n-}}\n'
        )

    def verify(self, bench: Bench) -> None:
        """B has all the money at the bank, since A's is paid out on the day of its settlement."""
        found = {row['member']: (int(row['position']), int(row['paid_in'])) for row in bench.ask('cards position list')}
        expected = {'A': (self.position, 0), 'B': (-self.position, self.bank_balance), 'NETWORK': (0, 0)}
        expect("members' positions and funds", expected, found)


def swift(amount: int) -> str:
    return decimal(amount).replace('.', ',')


def load_tables(bench: Bench) -> None:
    for name, text in TABLES.items():
        bench.write(f'card-tables/{name}.csv', text)
    bench.run('cards table import card-tables')
    bench.run('policy set control --no-approvals')


def write_cards(bench: Bench, count: int) -> None:
    rows = ''.join(f'{card(number)},EUR,9912,{CARD_FUNDING},first\n' for number in range(count))
    bench.write('cards.csv', 'card,currency,expiry,amount,reference\n' + rows)


def load_cards(bench: Bench, count: int) -> None:
    write_cards(bench, count)
    bench.run('cards card import cards.csv')


def route_cards(bench: Bench) -> None:
    bench.write('routing/bins.csv', 'from,to,member,country,routed\n'
                f'{ACQUIRER_BIN},{ACQUIRER_BIN},A,AT,\n{ISSUER_BIN},{ISSUER_BIN},B,DE,yes\n')
    bench.write('routing/links.csv', 'member,certificate,role\nA,,acquirer\nB,,issuer\n')
    bench.run('cards table import routing')


def frame(mti: str, elements: dict[int, str]) -> bytes:
    bitmap = sum(1 << (128 - number) for number in [1, *elements])
    text = f'{mti}{bitmap:032X}' + ''.join(elements[number] for number in sorted(elements))
    return len(text).to_bytes(2, 'big') + text.encode()


def authorise(port: int, sales: range, cards: int) -> list[str]:
    """Has each sale approved over ISO 8583. Returns their network ids."""
    now = f'{datetime.datetime.now(datetime.UTC):%m%d%H%M%S}'
    network_ids: dict[int, str] = {}
    with socket.create_connection(('127.0.0.1', port), timeout=60) as connection, connection.makefile('rwb') as link:

        def exchange(frames: list[bytes]) -> Iterator[str]:
            link.write(b''.join(frames))
            link.flush()
            return (link.read(int.from_bytes(link.read(2), 'big')).decode() for _ in frames)

        next(exchange([frame('0800', {7: now, 11: '000001', 70: '001'})]))
        for first in range(0, len(sales), REQUESTS_IN_FLIGHT):
            requests = [
                frame('0100', {
                    2: '16' + card(sale % cards), 3: '000000', 4: f'{amount_of(sale):012}', 7: now,
                    11: f'{sale % 999_999 + 1:06}', 12: now[4:], 13: now[:4], 14: '9912', 18: '5411', 22: '051',
                    32: '06' + ACQUIRER_BIN, 37: f'{sale:012}', 41: 'T-1'.ljust(8), 42: 'M-1'.ljust(15),
                    43: 'Shop'.ljust(40), 49: '978',
                })
                for sale in sales[first : first + REQUESTS_IN_FLIGHT]
            ]
            for response in exchange(requests):
                # An approval has DE37, DE38 and DE39 before the terminal, and ends with DE63.
                head = response.partition('T-1     ')[0]
                if not head.endswith('00'):
                    raise Failed(f'an authorisation was not approved: "{response}"')
                network_ids[int(head[-20:-8])] = response[-15:]
    return [network_ids[sale] for sale in sales]
