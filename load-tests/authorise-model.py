"""An acquirer and a reference model of its customers' cards, for authorise-kill. Works in the current folder.

authorise-model.py tables         writes the tables and cards.csv
authorise-model.py load PORT SEED sends messages until a file "stop" exists, and checks each response against the
                                  model. Then it writes file.tcf, and the expected balances to expected.json
authorise-model.py check STAGE    compares every card in the ledger at TALLYSTICK_URL: authorised, or cleared
"""

import concurrent.futures
import datetime
import hashlib
import itertools
import json
import os
import pathlib
import random
import socket
import sys
import time
import urllib.request

LINKS = 16
CARDS_PER_LINK = 25
FUNDING = 20_000
NOW = datetime.datetime.now(datetime.timezone.utc)
# Of the elements in responses; negative for the digits of a length prefix.
LENGTHS = {3: 6, 4: 12, 7: 10, 11: 6, 12: 6, 13: 4, 32: -2, 37: 12, 38: 6, 39: 2, 41: 8, 42: 15, 44: -2, 49: 3, 54: -3}
LENGTHS |= {63: -3, 70: 3, 90: 42}
stans = itertools.count(1)
responses = itertools.count(1)


def luhn(digits):
    sums = [int(c) * (2 - i % 2) for i, c in enumerate(reversed(digits))]
    return digits + str(-sum(n // 10 + n % 10 for n in sums) % 10)


def card_number(index):
    return luhn(f'411111{index:09}')


def encode(mti, elements):
    bits = sum(1 << (128 - number) for number in elements) | 1 << 127
    text = f'{mti}{bits:032X}' + ''.join(elements[number] for number in sorted(elements))
    return len(text).to_bytes(2, 'big') + text.encode()


def decode(text):
    at = 36 if int(text[4], 16) & 8 else 20
    bits, elements = int(text[4:at].ljust(32, '0'), 16), {}
    for number in (n for n in range(2, 129) if bits >> (128 - n) & 1):
        length = LENGTHS[number]
        if length < 0:
            at, length = at - length, int(text[at : at - length])
        elements[number], at = text[at : at + length], at + length
    return elements


class Link:
    def __init__(self, port):
        self.port, self.stream, self.repeats = port, None, 0

    def exchange(self, mti, elements):
        self.stream.write(encode(mti, elements))
        self.stream.flush()
        text = self.stream.read(int.from_bytes(self.stream.read(2), 'big')).decode()
        if not text:
            raise ConnectionError
        return decode(text)

    def send(self, mti, elements):
        """Repeats a message over new connections until it has a response."""
        while True:
            try:
                if self.stream is None:
                    with socket.create_connection(('127.0.0.1', self.port)) as connection:
                        self.stream = connection.makefile('rwb')
                    self.exchange('0800', {7: f'{NOW:%m%d%H%M%S}', 11: '000001', 70: '001'})
                return self.exchange(mti, elements)
            except OSError:
                self.repeats += self.stream is not None
                self.stream, mti = None, mti[:3] + '1'
                time.sleep(0.05)

    def reverse(self, request, remains=0):
        reversal = request | {11: f'{next(stans):06}', 90: f'0100{request[11]}{0:032}', 95: f'{remains:012}{0:030}'}
        while self.send('0420', reversal)[39] != '00':
            time.sleep(0.05)


class Card:
    def __init__(self, index):
        self.number, self.holds = card_number(index), []

    def held(self):
        return sum(hold['amount'] for hold in self.holds)

    def request(self, amount):
        stan = next(stans)
        return {
            2: '16' + self.number, 3: '000000', 4: f'{amount:012}', 7: f'{NOW:%m%d%H%M%S}', 11: f'{stan:06}',
            12: f'{NOW:%H%M%S}', 13: f'{NOW:%m%d}', 14: '9912', 18: '5812', 22: '051', 32: '06541333',
            37: f'{stan:012}', 41: 'T'.ljust(8), 42: 'M'.ljust(15), 43: 'Cafe'.ljust(40), 49: '978',
        }  # fmt: skip

    def step(self, link, rng):
        """Sends one message. Returns whether the ledger was too late for it."""
        draw, amount, available = rng.randrange(10), rng.randint(1, 6_000), FUNDING - self.held()
        hold = rng.choice(self.holds) if self.holds and draw >= 4 else None
        if hold and draw >= 6:
            remains = amount if draw == 6 else 0
            link.reverse(hold['request'], remains)
            hold['amount'] = min(hold['amount'], remains)
            self.holds = [one for one in self.holds if one['amount']]
            return False
        is_partial = not hold and draw == 0
        request = self.request(amount) | ({63: '015' + hold['id']} if hold else {48: '002PA'} if is_partial else {})
        repeats = link.repeats
        response = link.send('0100', request)
        # 12 follows a 91 that was lost with its acceptor.
        if response[39] == '91' or (response[39] == '12' and link.repeats > repeats):
            link.reverse(request)
            return True
        approved = amount if amount <= available else available if is_partial else 0
        expected = '00' if approved == amount else '10' if approved else '51'
        if response[39] != expected or (approved and int(response[4]) != approved):
            raise AssertionError(f'expected {expected} for {approved} of {amount}, got {response}')
        if hold:
            hold['amount'] += approved
        elif approved:
            self.holds.append({'request': request, 'id': response[63], 'amount': approved})
        return False


def run_link(port, seed, cards):
    link, rng, late = Link(int(port)), random.Random(seed), 0
    try:
        while not os.path.exists('stop'):
            late += rng.choice(cards).step(link, rng)
            if next(responses) % 1_000 == 0:
                pathlib.Path('checked').touch()
    finally:
        pathlib.Path('stop').touch()
    return link.repeats, late


def write_file(cards):
    """Presents each hold with a tip of a tenth. Returns each card's balance, holds and debt afterwards."""
    lines, amounts, arns, cleared = [], 0, 0, []
    for card in cards:
        left = FUNDING
        for hold in card.holds:
            amount = hold['amount'] * 11 // 10
            arn = luhn(f'7541333{NOW.year % 10}{NOW:%j}{len(lines):011}')
            lines.append(
                f'P|{arn}|sale|first|||{card.number}|{amount}|EUR|{NOW:%Y-%m-%d}|5812|M|T|Cafe|Wien|AT|chip'
                f'||{hold["id"]}||||\n'
            )
            left, amounts, arns = left - amount, amounts + amount, arns + int(arn[:22])
        cleared.append([max(0, left), 0, max(0, -left)])
    text = f'H|TCF1|A|1|{NOW:%Y-%m-%dT%H:%M:%SZ}\n' + ''.join(lines)
    digest = hashlib.sha256(text.encode()).hexdigest()
    pathlib.Path('file.tcf').write_text(f'{text}T|{len(lines)}|EUR:{len(lines)}:{amounts}:0|{arns % 10**15}|{digest}\n')
    return cleared


def load(port, seed):
    cards = [Card(index) for index in range(LINKS * CARDS_PER_LINK)]
    with concurrent.futures.ThreadPoolExecutor(LINKS) as threads:
        counts = list(threads.map(lambda link: run_link(port, f'{seed} {link}', cards[link::LINKS]), range(LINKS)))
    expected = {'authorised': [[FUNDING, card.held(), 0] for card in cards], 'cleared': write_file(cards)}
    pathlib.Path('expected.json').write_text(json.dumps(expected))
    repeats, late = map(sum, zip(*counts, strict=True))
    print(f'{next(responses) - 1} responses agree; {repeats} messages were repeated, {late} got 91')


def check(stage):
    tokens = [card['token'] for card in json.loads(pathlib.Path('tokens.json').read_text())['cards']]
    query = json.dumps({'ids': tokens + ['owes:' + token for token in tokens]}).encode()
    url = os.environ['TALLYSTICK_URL'] + '/v1/accounts/balances'
    with urllib.request.urlopen(urllib.request.Request(url, query, {'Content-Type': 'application/json'})) as answer:
        rows = {row['id']: row for row in json.load(answer)['balances']}
    net = {name: int(row['credits_posted']) - int(row['debits_posted']) for name, row in rows.items()}
    for token, expected in zip(tokens, json.loads(pathlib.Path('expected.json').read_text())[stage], strict=True):
        found = [net[token], int(rows[token]['debits_pending']), -net['owes:' + token]]
        if found != expected:
            sys.exit(f'{token}: balance, held and owed are {found}, not {expected}')
    print(f'{stage}: {len(tokens)} cards agree')


def tables():
    os.mkdir('tables')
    rows = ''.join(f'{card_number(index)},EUR,9912,{FUNDING},first\n' for index in range(LINKS * CARDS_PER_LINK))
    for name, text in {
        'tables/members.csv': 'member,currencies\nA,EUR\nB,EUR\n',
        'tables/caps.csv': 'member,currency,stop_at\nA,EUR,none\nB,EUR,none\n',
        'tables/bins.csv': 'from,to,member,country\n541333,541333,A,AT\n411111,411111,B,AT\n',
        'tables/interchange.csv': 'kind,currency,ppm\nsale,EUR,0\n',
        'tables/links.csv': 'member,certificate,verified\nA,,no\n',
        'cards.csv': 'card,currency,expiry,amount,reference\n' + rows,
    }.items():
        pathlib.Path(name).write_text(text)


if __name__ == '__main__':
    {'tables': tables, 'load': load, 'check': check}[sys.argv[1]](*sys.argv[2:])
