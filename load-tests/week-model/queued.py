"""The liquidity queue by a reference model: payments in a circle need no money, others wait for it."""
import collections

from machine import same

BANKS = ['NORTH', 'SOUTH', 'EAST']


class QueueWeek:
    def __init__(self, machine, chance):
        self.machine, self.chance = machine, chance
        self.balance = collections.Counter()
        self.settled = 0

    def open(self):
        """The queue has no tables."""

    def day(self, number, day):
        amount = self.chance.randrange(1, 10**6)
        circle = zip(BANKS, BANKS[1:] + BANKS[:1])
        rows = ''.join(f'{payer},C{number},{payee},EUR,{amount}.00,\n' for payer, payee in circle)
        self.machine.run('queue', 'import', self.machine.write(
            f'circle-{number}.csv', 'payer,reference,payee,currency,amount,priority\n' + rows))
        self.settled += len(BANKS)
        self.compare('a circle settles without money')
        yield 'circle'
        self.machine.run('queue', 'submit', 'NORTH', 'EAST', 'EUR', '70.00', '--reference', f'P{number}')
        self.pay_in('NORTH', 5_000, f'in-{number}')
        self.machine.run('queue', 'run')
        self.compare('a payment waits')
        yield 'waits'
        self.pay_in('NORTH', 2_000, f'late-{number}')
        self.machine.run('queue', 'run')
        self.balance['NORTH'] -= 7_000
        self.balance['EAST'] += 7_000
        self.settled += 1
        self.compare('the payment has settled')
        yield 'settled'
        # Each day pays the same amount out.
        self.machine.run('queue', 'pay-out', 'EAST', 'EUR', '70.00', '--reference', f'out-{number}', '--further')
        self.balance['EAST'] = 0
        self.compare('paid out')
        yield 'paid out'

    def pay_in(self, bank, amount, reference):
        self.machine.run('queue', 'pay-in', bank, 'EUR', f'{amount // 100}.{amount % 100:02}', '--reference',
                         reference)
        self.balance[bank] += amount

    def compare(self, when):
        found = self.machine.balances([f'pay:{bank}:EUR' for bank in BANKS])
        same(f'queue: {when}', self.balance, {name.split(':')[1]: amount for name, amount in found.items()})

    def summary(self):
        return f'{self.settled} queued payments settled'
