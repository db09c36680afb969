"""A reference model of the currency desk for fx-kill: what the ledger must hold, from trades, pay-ins and limits alone.

fx-model.py trades ROUND DEALS DATE SEED
                                      writes trades-ROUND.csv
fx-model.py pay-in                    prints bank, currency and amount of what is missing most; nothing if no bank is short
fx-model.py pay-out                   prints bank, currency and amount that a bank may take
fx-model.py check [--settled]         replays the ledger; with --settled no trade may wait that could settle

It keeps in model.pickle what it has replayed, and reads the server's address from TALLYSTICK_URL.
"""
import csv, glob, hashlib, itertools, json, os, pickle, random, sys, time, urllib.error, urllib.request

BANKS = 'ABCD'
AGGREGATE_CENTS = 300_000_000
RATES = {'SGD': (7800, 4, 50_000), 'HKD': (1280, 4, 10_000), 'THB': (310, 4, 80_000)}  # n / 10^e dollars, haircut in ppm
PAIRS = [('SGD', 'HKD', 61), ('SGD', 'THB', 252), ('HKD', 'THB', 41)]  # tenths of the quote currency for one of the base
LEG, LIMIT, PAY_IN, PAY_OUT, END = 800, 810, 820, 821, 852
SETTLED = 1


def trade_id(trade):
    """The number by which legs and ends name a trade."""
    return int.from_bytes(hashlib.sha256(f'fx:trade/{trade}'.encode()).digest()[:16], 'big')


def write_trades(number, deals, date, seed):
    chance = random.Random(f'{seed} {number}')
    columns = 'trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,broker_ref'
    with open(f'trades-{number}.csv', 'w') as out:
        print(columns, file=out)
        for deal in range(deals):
            (one, other), (base, quote, tenths) = chance.sample(BANKS, 2), chance.choice(PAIRS)
            alleged = deal % 50 == 0  # The other bank knows nothing of it, and has no trade of such an amount.
            units = chance.randrange(10, 2_000) * 100 + alleged * 50
            terms = f'{base},{quote},{units}.00,{units * tenths // 10}.00,{tenths / 10},{date},{date},{number}-{deal}'
            side = chance.choice(['buy', 'sell'])
            print(f'{number}-{deal},{one},{other},{side},{terms}', file=out)
            if not alleged:
                print(f'{number}-{deal},{other},{one},{"sell" if side == "buy" else "buy"},{terms}', file=out)


def ask(path, body=None):
    request = urllib.request.Request(os.environ['TALLYSTICK_URL'] + path, body and json.dumps(body).encode(),
                                     {'Content-Type': 'application/json'})
    for attempt in range(60):
        try:
            with urllib.request.urlopen(request, timeout=20) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as refusal:
            if refusal.code < 500:
                sys.exit(f'fx-model: {path}: {refusal.read().decode()}')
            failure = refusal
            time.sleep(0.5)
        except OSError as error:  # A killed leader is followed by another one within seconds.
            failure = error
            time.sleep(0.5)
    sys.exit(f'fx-model: no answer from {path}: {failure}')


class Day:
    def __init__(self):
        self.files, self.trades, self.by_id = set(), {}, {}
        self.balances, self.lines, self.nostro = {}, {}, {}
        self.ends, self.legs, self.latest = {}, {}, 0
        self.touched = set()

    def read_files(self):
        for name in set(glob.glob('trades-*.csv')) - self.files:
            self.files.add(name)
            for row in csv.DictReader(open(name)):
                base, quote = ((row[c], int(row[c + '_amount'].replace('.', ''))) for c in ('base', 'quote'))
                trade = f"{row['party']}/{row['trade_id']}"
                pays, gets = (quote, base) if row['side'] == 'buy' else (base, quote)
                self.trades[trade] = (row['party'], row['counterparty'], pays, gets)
                self.by_id[trade_id(trade)] = trade

    def balance(self, bank, currency):
        return self.balances.get((bank, currency), 0)

    def add(self, bank, currency, amount):
        self.balances[bank, currency] = self.balance(bank, currency) + amount

    def failure(self, bank):
        """The first of the three tests that fails for a bank, or None."""
        values = []
        for currency, (n, e, haircut) in RATES.items():
            amount = self.balance(bank, currency)
            if amount < -self.lines.get((bank, currency), 0):
                return f'{bank} is below its limit in {currency}'
            factor = 10**6 + (haircut if amount < 0 else -haircut)
            values.append(amount * n * factor // 10**(e + 6))  # rounds down: long ones are worth less, short ones more
        if sum(values) < 0:
            return f'account value of {bank}'
        if -sum(v for v in values if v < 0) > AGGREGATE_CENTS:
            return f'all short positions of {bank}'

    def move(self, trade, sign=1):
        party, other, (currency, amount), _ = self.trades[trade]
        self.add(party, currency, -sign * amount)
        self.add(other, currency, sign * amount)

    def settle(self, one, other):
        self.move(one)
        self.move(other)
        return self.failure(one[0]) or self.failure(other[0])

    def take(self, row):
        """Takes one transfer of the ledger; gives what is wrong with it."""
        debit, credit, amount = row['debit_account_id'], row['credit_account_id'], int(row['amount'])
        kind, bank, currency = (debit if debit.startswith('fx:') else credit + '::').split(':')[:3]
        if row['code'] == LEG:
            trade = self.by_id.get(int(row['user_data_128']))
            party, other, pays, _ = self.trades[trade]
            if (debit, credit, amount) != (f'fx:{party}:{pays[0]}', f'fx:{other}:{pays[0]}', pays[1]):
                return f'leg of {trade} is {debit} {credit} {amount}'
            if trade in self.legs:
                return f'{trade} is paid twice'
            self.legs[trade] = row['height']
            match = f"{other}/{trade.split('/')[1]}"
            if match in self.legs:
                if self.legs[match] != row['height']:
                    return f'legs of {trade} and {match} are in two batches'
                self.move(match)
                self.move(trade)
                self.touched |= {party, other}
        elif row['code'] == END:
            trade = self.by_id[int(row['user_data_128'])]
            if trade in self.ends:
                return f'{trade} ends twice'
            self.ends[trade] = row['user_data_32']
        elif kind == 'fx':
            way = -1 if debit.startswith('fx:') else 1
            if row['code'] == LIMIT:
                self.lines[bank, currency] = self.lines.get((bank, currency), 0) + way * amount
            else:
                self.add(bank, currency, way * amount)
                self.nostro[currency] = self.nostro.get(currency, 0) + way * amount
                if row['code'] == PAY_OUT and (self.failure(bank) or self.nostro[currency] < 0):
                    return f'pay-out of {bank}: {self.failure(bank) or "more than has come"}'

    def replay(self):
        """Takes what was settled until now, and compares balances of this very moment; gives what is wrong."""
        names = [f'fx:{b}:{c}' for b in BANKS for c in RATES] + [f'nostro:{c}' for c in RATES]
        sheet = ask('/v1/accounts/balances', {'ids': names})
        while not sheet['final']:
            sheet = ask('/v1/accounts/balances', {'ids': names})
        span = f"to={sheet['timestamp']}" + (f'&from={self.latest + 1}' if self.latest else '')
        rows = []
        for code in (LEG, LIMIT, PAY_IN, PAY_OUT, END):
            cursor = ''
            while cursor is not None:
                page = ask(f'/v1/transfers?code={code}&limit=1000&{span}' + (cursor and f'&cursor={cursor}'))
                rows += page['transfers']
                cursor = page['cursor']
        self.latest = int(sheet['timestamp'])
        rows.sort(key=lambda row: int(row['timestamp']))
        faults = []
        # The trades of a set settle in one chain, so the risk tests hold only after all of them.
        for _, batch in itertools.groupby(rows, key=lambda row: row['height']):
            faults += map(self.take, batch)
            faults += map(self.failure, sorted(self.touched))
            self.touched.clear()
        return [wrong for wrong in faults if wrong] + list(self.differences(sheet['balances']))

    def differences(self, balances):
        for row in balances:
            kind, *about = row['id'].split(':')
            expected = self.nostro.get(about[0], 0)
            if kind == 'fx':
                expected = self.balance(*about) + self.lines.get(tuple(about), 0)
            found = int(row['credits_posted']) - int(row['debits_posted'])
            if found != expected:
                yield f"{row['id']} has {found}, the model {expected}"

    def halves(self):
        """Trades that have an end or a leg without the other side's."""
        for trade in set(self.legs) | set(self.ends):
            match = f"{self.trades[trade][1]}/{trade.split('/')[1]}"
            paid = self.ends.get(trade) == SETTLED
            if paid != (trade in self.legs) or match in self.trades and self.ends.get(match) != self.ends.get(trade):
                yield f'{trade} has settled in part'

    def waits_for_nothing(self):
        """Matched trades that could settle."""
        for trade, (party, other, *_) in self.trades.items():
            match = f"{other}/{trade.split('/')[1]}"
            if party < other and match in self.trades and trade not in self.ends:
                if not self.settle(trade, match):
                    yield f'{trade} waits and could settle'
                self.move(trade, -1)
                self.move(match, -1)


def check(day, settled):
    wrong = day.replay() + list(day.halves()) + (list(day.waits_for_nothing()) if settled else [])
    if wrong:
        sys.exit('\n'.join(f'fx-model: {one}' for one in wrong[:10]))


def shortest(day):
    amount, bank, currency = min((day.balance(b, c), b, c) for b in BANKS for c in RATES)
    if amount < 0:
        print(bank, currency, f'{-amount / 100:.2f}')


def payable(day):
    for amount, bank, currency in sorted(((day.balance(b, c), b, c) for b in BANKS for c in RATES), reverse=True):
        # The desk shares a short currency, and may refuse a short bank.
        if any(day.balance(b, currency) < 0 for b in BANKS) or any(day.balance(bank, c) < 0 for c in RATES):
            continue
        amount = min(amount, day.nostro.get(currency, 0)) // 100
        day.add(bank, currency, -amount)
        if amount > 0 and not day.failure(bank):
            return print(bank, currency, f'{amount / 100:.2f}')
        day.add(bank, currency, amount)


command, *rest = sys.argv[1:]
if command == 'trades':
    write_trades(int(rest[0]), int(rest[1]), rest[2], rest[3])
else:
    today = pickle.load(open('model.pickle', 'rb')) if os.path.exists('model.pickle') else Day()
    today.read_files()
    if command == 'check':
        check(today, '--settled' in rest)
        pickle.dump(today, open('model.pickle', 'wb'))
    else:
        {'pay-in': shortest, 'pay-out': payable}[command](today)
