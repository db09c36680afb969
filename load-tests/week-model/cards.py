"""Card clearing by a reference model: what members owe, from their files, the fee tables and payments alone."""
import collections
import hashlib

from machine import same

CURRENCIES = ['EUR', 'JPY']
# member: BIN under which it acquires and issues, country of its cards
MEMBERS = {'NORTH': ('541333', 'AT'), 'SOUTH': ('411111', 'DE'), 'EAST': ('522222', 'AT')}
NETWORK = 'NETWORK'
COLUMNS = 'kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max'
# The last row is the rate for everything else.
INTERCHANGE = [
    {'kind': 'sale', 'currency': 'EUR', 'ppm': 2000, 'fixed': 5, 'max': 500},
    {'kind': 'sale', 'currency': 'EUR', 'region': 'domestic', 'ppm': 1500},
    {'kind': 'refund', 'ppm': 0},
    {'mcc': '5812', 'ppm': 3000, 'min': 3},
    {'ppm': 1000},
]
SCHEME_FEES = [
    {'rule': 'assessment', 'payer': 'issuer', 'ppm': 130},
    {'rule': 'cross-border', 'region': 'cross', 'payer': 'acquirer', 'ppm': 4000},
]
Record = collections.namedtuple('Record', 'arn kind reversal issuer card amount currency mcc country is_known')


def half_even(millionths):
    whole, rest = divmod(millionths, 10**6)
    return whole + (rest * 2 > 10**6 or rest * 2 == 10**6 and whole % 2)


def typed(amount, currency):
    return str(amount) if currency == 'JPY' else f'{amount // 100}.{amount % 100:02}'


def luhn(digits):
    sums = [int(digit) * (2 - place % 2) for place, digit in enumerate(reversed(digits))]
    return digits + str(-sum(number // 10 + number % 10 for number in sums) % 10)


def table(columns, rows):
    names = columns.split(',')
    return '\n'.join([columns] + [','.join(str(row.get(name, '')) for name in names) for row in rows]) + '\n'


def most_specific(record, region):
    """Product, MCC, region and entry decide, then the kind, then the currency."""
    about = {'kind': record.kind, 'currency': record.currency, 'mcc': record.mcc, 'region': region}
    rows = [row for row in INTERCHANGE if all(row.get(name, value) == value for name, value in about.items())]
    return max(rows, key=lambda row: ['mcc' in row, 'region' in row, 'kind' in row, 'currency' in row])


class CardWeek:
    def __init__(self, machine, chance, records):
        self.machine, self.chance, self.records = machine, chance, records
        self.position, self.paid_in, self.collateral = (collections.Counter() for _ in range(3))
        self.cleared = {member: [] for member in MEMBERS}
        self.nets = {}
        self.latest = self.window = self.number = self.accepted = 0

    def open(self):
        everybody = ' '.join(CURRENCIES)
        write = self.machine.write
        write('tables/members.csv', 'member,name,bic,currencies\n'
              + ''.join(f'{member},,,{everybody}\n' for member in [*MEMBERS, NETWORK]))
        write('tables/caps.csv', 'member,currency,stop_at\n'
              + ''.join(f'{member},{currency},none\n' for member in MEMBERS for currency in CURRENCIES))
        write('tables/bins.csv', 'from,to,member,product,country\n'
              + ''.join(f'{bin},{bin},{member},,{country}\n' for member, (bin, country) in MEMBERS.items()))
        write('tables/interchange.csv', table(COLUMNS, INTERCHANGE))
        write('tables/scheme-fees.csv', table('rule,kind,currency,region,payer,valid_from,ppm', SCHEME_FEES))
        self.machine.run('cards', 'table', 'import', 'tables')
        self.machine.run('policy', 'set', 'control', '--no-approvals', killable=False)

    def day(self, number, day):
        for member in MEMBERS:
            self.clear(member, number + 1, day)
            yield member
        if number == 0:
            self.pay_in('EAST', {currency: 100_000 for currency in CURRENCIES}, 'collateral', self.collateral)
        self.close()
        yield 'closed'
        yield from self.settle(number)
        self.pay_out('NORTH', number)
        yield 'paid out'

    def clear(self, sender, sequence, day):
        records = [self.record(sender, day) for _ in range(self.records)]
        before = [one for one in self.cleared[sender] if not one.reversal]
        for original in self.chance.sample(before, min(len(before), self.records // 20)):
            self.cleared[sender].remove(original)
            records.append(original._replace(reversal='R'))
        name = self.machine.write(f'{sender}-{sequence}.tcf', self.text(sender, sequence, day, records))
        rejected = sum(not record.is_known for record in records)
        done = self.machine.json('cards', 'file', 'import', name, '--keep-file', ends_with=(1 if rejected else 0,),
                                 killable=True)
        same(f'file {sender}/{sequence}', {'accepted': len(records) - rejected, 'rejected': rejected},
             {key: done[key] for key in ('accepted', 'rejected')})
        self.accepted += done['accepted']
        self.book(sender, [record for record in records if record.is_known])
        self.compare(f'after file {sender}/{sequence}')

    def record(self, sender, day):
        self.number += 1
        arn = luhn(f'7{MEMBERS[sender][0]}{day.year % 10}{day:%j}{self.number:011d}')
        issuer = self.chance.choice([member for member in MEMBERS if member != sender])
        known = self.chance.random() > 0.02
        card = luhn((MEMBERS[issuer][0] if known else '999999') + f'{self.chance.randrange(10**9):09d}')
        return Record(arn, self.chance.choices(['sale', 'refund', 'cash'], [8, 1, 1])[0], '', issuer, card,
                      self.chance.randrange(1, 50_000), self.chance.choice(CURRENCIES),
                      self.chance.choice(['5812', '5411', '6011']), self.chance.choice(['AT', 'DE']), known)

    @staticmethod
    def text(sender, sequence, day, records):
        text, totals, numbers = f'H|TCF1|{sender}|{sequence}|{day}T08:00:00Z\n', {}, 0
        for one in records:
            # A reversal is dated by itself; its ARN names what it takes back.
            text += (f'P|{one.arn}|{one.kind}|first|{one.reversal}||{one.card}|{one.amount}|{one.currency}|{day}|'
                     f'{one.mcc}|M-1|T-1|Corner shop|Wien|{one.country}|chip||||||\n')
            total = totals.setdefault(one.currency, [0, 0, 0])
            total[0] += 1
            total[1 if (one.kind == 'refund') == (one.reversal == 'R') else 2] += one.amount
            numbers += int(one.arn[:22])
        sums = ';'.join(f'{currency}:{":".join(map(str, totals[currency]))}' for currency in sorted(totals))
        return text + f'T|{len(records)}|{sums}|{numbers % 10**15}|{hashlib.sha256(text.encode()).hexdigest()}\n'

    def book(self, sender, records):
        fees = collections.Counter()
        for one in records:
            region = 'domestic' if one.country == MEMBERS[one.issuer][1] else 'cross'
            row = most_specific(one, region)
            fee = half_even(one.amount * row['ppm']) + row.get('fixed', 0)
            fee = max(fee, row.get('min', 0))
            fee = min(fee, row.get('max', fee))
            sign = -1 if one.reversal else 1
            self.move(one.issuer, sender, one.currency, sign * (-one.amount if one.kind == 'refund' else one.amount))
            # The issuer earns interchange on sales, and pays it on refunds and cash.
            self.move(sender, one.issuer, one.currency, sign * (fee if one.kind == 'sale' else -fee))
            if one.reversal:
                continue
            self.cleared[sender].append(one)
            for rule in SCHEME_FEES:
                if rule.get('region', region) == region:
                    payer = one.issuer if rule['payer'] == 'issuer' else sender
                    fees[rule['rule'], payer, one.currency] += one.amount * rule['ppm']
        for (_, payer, currency), millionths in fees.items():
            self.move(payer, NETWORK, currency, half_even(millionths))

    def move(self, payer, payee, currency, amount):
        self.position[payer, currency] -= amount
        self.position[payee, currency] += amount

    def close(self):
        """Closes the open window. Whoever repeats a close whose answer was lost closes an empty window behind it."""
        self.machine.run('cards', 'window', 'close')
        windows = self.machine.json('cards', 'window', 'list')
        self.window, latest = self.latest + 1, max(window['window'] for window in windows)
        for window in range(self.window, latest + 1):
            expected = {key: amount for key, amount in self.position.items() if amount and window == self.window}
            found = {(net['member'], one['currency']): int(net['net'])
                     for shown in windows if shown['window'] == window
                     for one in shown['currencies'] for net in one['nets']}
            same(f'nets of window {window}', expected, found)
            self.nets = expected if window == self.window else self.nets
        self.latest = latest

    def settle(self, number):
        """Each day ends another way: all pay; EAST pays late; collateral is drawn; the network covers; carried."""
        way = ['paid', 'late', 'drawn', 'covered', 'carried', 'paid'][number]
        short = {key: -net - self.paid_in[key] for key, net in self.nets.items() if -net > self.paid_in[key]}
        missing = {currency: amount for (member, currency), amount in short.items() if member == 'EAST' and way != 'paid'}
        for member in [*MEMBERS, NETWORK]:
            amounts = {currency: amount for (name, currency), amount in short.items() if name == member}
            if member != 'EAST' or way == 'paid':
                self.pay_in(member, amounts, f'in-{number}', self.paid_in)
        yield 'funded'
        if missing:
            self.machine.run('cards', 'window', 'settle', self.window, ends_with=(1,))
            self.take_settled([currency for currency in CURRENCIES if currency not in missing])
            self.compare('held for EAST')
            yield 'held'
            getattr(self, way)(missing, number)
            self.compare(way)
            yield way
        for window in range(self.window, self.latest + 1):
            self.machine.run('cards', 'window', 'settle', window)
        self.take_settled(CURRENCIES)
        if way == 'covered':
            self.pay_in('EAST', missing, f'repaid-{number}', self.paid_in)
            # Any step of a window credits the network with what has been repaid.
            self.machine.run('cards', 'window', 'settle', self.latest)
        self.compare('settled')
        yield 'settled'

    def take_settled(self, currencies):
        for (member, currency), net in list(self.nets.items()):
            if currency in currencies:
                self.position[member, currency] -= net
                self.paid_in[member, currency] += net
                del self.nets[member, currency]

    def late(self, missing, number):
        self.pay_in('EAST', missing, f'late-{number}', self.paid_in)

    def drawn(self, missing, number):
        for currency, amount in missing.items():
            drawn = min(amount, self.collateral['EAST', currency])
            self.machine.run('cards', 'window', 'draw', self.window, '--member', 'EAST', '--currency', currency,
                             killable=False)
            self.collateral['EAST', currency] -= drawn
            self.paid_in['EAST', currency] += drawn
            self.pay_in('EAST', {currency: amount - drawn}, f'rest-{number}', self.paid_in)

    def covered(self, missing, number):
        """What the network pays in EAST's place becomes EAST's debt, which it repays after the settlement."""
        self.pay_in(NETWORK, missing, f'cover-{number}', self.paid_in)
        for currency in missing:
            self.machine.run('cards', 'window', 'cover', self.window, '--currency', currency, killable=False)

    def carried(self, missing, number):
        for carried in missing:
            self.machine.run('cards', 'window', 'carry', self.window, '--currency', carried, killable=False)
            self.nets = {(member, currency): net for (member, currency), net in self.nets.items() if currency != carried}

    def pay_in(self, member, amounts, reference, account):
        for currency, amount in amounts.items():
            if amount:
                purpose = ['--collateral'] if account is self.collateral else []
                self.machine.run('cards', 'member', 'pay-in', member, currency, typed(amount, currency),
                                 '--reference', reference,
                                 *purpose)
                account[member, currency] += amount

    def pay_out(self, member, number):
        for currency in CURRENCIES:
            amount = self.paid_in[member, currency]
            if amount:
                self.machine.run('cards', 'member', 'pay-out', member, currency, typed(amount, currency), '--reference',
                                 f'out-{number}')
                self.paid_in[member, currency] = 0
        self.compare('paid out')

    def compare(self, when):
        found = self.machine.json('cards', 'position', 'list')
        for name in ['position', 'paid_in', 'collateral']:
            same(f'cards, {when}: {name}', getattr(self, name),
                 {(one['member'], one['currency']): int(one[name]) for one in found})

    def summary(self):
        return f'{self.accepted} presentments cleared in {self.latest} windows'
