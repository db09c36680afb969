"""The currency desk by a reference model: what banks owe and have, from their trades and payments alone."""
import collections

from machine import same

BANKS = ['NORTH', 'SOUTH', 'EAST']
RATES = {'USD': ('1.085', 1085), 'CZK': ('24.37', 24370), 'NOK': ('11.52', 11520)}  # for one euro, and in thousandths
COLUMNS = 'trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,uti'
Deal = collections.namedtuple('Deal', 'buyer seller quote euros quoted')


def decimal(amount):
    return f'{amount // 100}.{amount % 100:02}'


class DeskWeek:
    def __init__(self, machine, chance, deals):
        self.machine, self.chance, self.deals = machine, chance, deals
        self.balance = collections.Counter()
        self.number = self.settled = 0

    def open(self):
        write = self.machine.write
        (self.machine.work / 'desk').mkdir()
        write('desk/members.csv', 'member,name,aggregate_limit_usd\n' + ''.join(f'{bank},,0\n' for bank in BANKS))
        write('desk/rates.csv', 'currency,usd_rate,haircut_ppm,valid_from\n'
              'EUR,1.0850,50000,2026-01-01\nCZK,0.0445,80000,2026-01-01\nNOK,0.0942,50000,2026-01-01\n')
        write('desk/currencies.csv', 'currency,cut_off,zone,instalments\n'
              + ''.join(f'{currency},23:59,UTC,1\n' for currency in ['EUR', *RATES]))
        write('desk/matching.csv', 'cut_off,zone\n23:59,UTC\n')
        write('desk/limits.csv', 'member,currency,short_limit\n')
        self.machine.run('fx', 'table', 'import', 'desk')

    def day(self, number, day):
        deals = [self.deal() for _ in range(self.deals)]
        self.capture('trades', number, day, deals)
        yield 'captured'
        if number % 2:
            # A back office numbers its trades again; the transaction identifiers stay.
            self.capture('again', number, day, deals, ends_with=(0, 1))
            yield 'captured again'
        self.compare_nets(day, deals)
        self.machine.run('fx', 'value-date', 'open', day)
        self.machine.run('fx', 'value-date', 'settle', ends_with=(0, 1))
        yield 'open'
        for bank in BANKS:
            self.fund(bank, deals, number)
            if bank == 'SOUTH':
                self.machine.run('fx', 'value-date', 'settle', ends_with=(0, 1))
                yield 'EAST has not paid'
        self.machine.run('fx', 'value-date', 'settle')
        for deal in deals:
            self.pay(deal.buyer, deal.seller, deal.quote, deal.quoted)
            self.pay(deal.seller, deal.buyer, 'EUR', deal.euros)
        self.settled += len(deals)
        self.compare('settled')
        yield 'settled'
        self.machine.run('fx', 'value-date', 'close', day)
        for currency in ['EUR', *RATES]:
            self.pay_out('SOUTH', currency, number)
        self.compare('closed')
        yield 'closed'

    def deal(self):
        """Either amount may be the agreed one, and the other one is rounded."""
        buyer, seller = self.chance.sample(BANKS, 2)
        quote = self.chance.choice(list(RATES))
        round_amount, thousandths = self.chance.randrange(1, 400) * 10_000, RATES[quote][1]
        if self.chance.random() < 0.5:
            return Deal(buyer, seller, quote, round_amount, (round_amount * thousandths + 500) // 1000)
        return Deal(buyer, seller, quote, (round_amount * 2000 + thousandths) // (2 * thousandths), round_amount)

    def capture(self, name, number, day, deals, ends_with=(0,)):
        lines = [COLUMNS]
        for index, deal in enumerate(deals):
            uti = f'WEEKOFTALLYSTICK0000{number:04}{index:08}'
            rate = RATES[deal.quote][0]
            euros, quoted = decimal(deal.euros), decimal(deal.quoted)
            dates = f'{day},{day},{uti}'
            lines.append(f'{name}-{number}-{index},{deal.buyer},{deal.seller},buy,EUR,{deal.quote},{euros},{quoted},'
                         f'{rate},{dates}')
            if deal.quote == 'USD' and index % 3 == 0:
                # The other bank names the pair the other way round: it buys dollars for euros.
                lines.append(f'{name}-{number}-{index},{deal.seller},{deal.buyer},buy,USD,EUR,{quoted},{euros},'
                             f'{1 / float(rate):.8f},{dates}')
            else:
                lines.append(f'{name}-{number}-{index},{deal.seller},{deal.buyer},sell,EUR,{deal.quote},{euros},{quoted},'
                             f'{rate},{dates}')
        self.machine.run('fx', 'trade', 'import', self.machine.write(f'{name}-{number}.csv', '\n'.join(lines) + '\n'),
                         ends_with=ends_with)

    def compare_nets(self, day, deals):
        nets = collections.Counter()
        for deal in deals:
            nets[deal.buyer, 'EUR'] += deal.euros
            nets[deal.seller, 'EUR'] -= deal.euros
            nets[deal.buyer, deal.quote] -= deal.quoted
            nets[deal.seller, deal.quote] += deal.quoted
        same(f'nets of {day}', nets, {
            (net['member'], net['currency']): int(net['net'])
            for net in self.machine.json('fx', 'schedule', 'show')['nets'] if net['value_date'] == str(day)})

    def fund(self, bank, deals, number):
        """Pays in all that a bank's trades take, so that none waits for another."""
        out = collections.Counter()
        for deal in deals:
            out['EUR'] += deal.euros if deal.seller == bank else 0
            out[deal.quote] += deal.quoted if deal.buyer == bank else 0
        for currency, amount in out.items():
            missing = amount - self.balance[bank, currency]
            if missing > 0:
                self.machine.run('fx', 'member', 'pay-in', bank, currency, decimal(missing),
                                 '--reference', f'in-{number}')
                self.balance[bank, currency] += missing

    def pay(self, payer, payee, currency, amount):
        self.balance[payer, currency] -= amount
        self.balance[payee, currency] += amount

    def pay_out(self, bank, currency, number):
        amount = self.balance[bank, currency]
        if amount:
            self.machine.run('fx', 'member', 'pay-out', bank, currency, decimal(amount), '--reference', f'out-{number}')
            self.balance[bank, currency] = 0

    def compare(self, when):
        names = {f'fx:{bank}:{currency}': (bank, currency) for bank in BANKS for currency in ['EUR', *RATES]}
        found = self.machine.balances(list(names))
        same(f'currency desk, {when}', self.balance, {names[name]: amount for name, amount in found.items()})

    def summary(self):
        return f'{self.settled} currency trades settled'
