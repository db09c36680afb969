"""A bank's own desk, which nets SGD against HKD with each of its counterparties. Their cut-off has passed."""

import collections

from bench import Bench, decimal

COUNTERPARTIES = 200
HKD_PER_SGD = 6
VALUE_DATE = '2026-01-07'
NAMES = [f'C{number:03}' for number in range(COUNTERPARTIES)]
TABLES = {
    'own-bank': 'member\nOWN\n',
    'members': 'member,name,aggregate_limit_usd,bic\nOWN,,,OWNBSGSG\n'
    + ''.join(f'{name},,,{name}SGSG\n' for name in NAMES),
    'rates': 'currency,usd_rate,haircut_ppm,valid_from\nSGD,0.75,0,2010-01-01\nHKD,0.125,0,2010-01-01\n',
    'currencies': 'currency,cut_off,zone,instalments\nSGD,16:00,UTC,\nHKD,16:00,UTC,\n',
    'netting': 'member,currency,cut_off,zone\n'
    + ''.join(f'{name},{currency},10:00,UTC\n' for name in NAMES for currency in ['SGD', 'HKD']),
    'nostros': 'nostro,currency,use,bic,account,own_bic,from,shared\n'
    + ''.join(f'{currency}-1,{currency},fx,NOSTSGSG,1{currency},OWNBSGSG,{VALUE_DATE},no\n'
              for currency in ['SGD', 'HKD']),
}


def load_tables(bench: Bench) -> None:
    for name, text in TABLES.items():
        bench.write(f'own-tables/{name}.csv', text)
    bench.run('fx table import own-tables')


def bought(trade: int) -> int:
    """Cents of SGD that the own bank buys; negative if it sells. No two trades have the same amount."""
    return (10_000 + 4 * trade) * (-1 if trade % 3 == 0 else 1)


def trades_file(bench: Bench, trades: int, is_own_side: bool) -> str:
    rows = ['trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n']
    for trade in range(trades):
        other, amount = NAMES[trade % COUNTERPARTIES], abs(bought(trade))
        parties = f'OWN,{other}' if is_own_side else f'{other},OWN'
        side = 'buy' if (bought(trade) > 0) == is_own_side else 'sell'
        rows.append(f'{trade},{parties},{side},SGD,HKD,{decimal(amount)},{decimal(amount * HKD_PER_SGD)},'
                    f'{HKD_PER_SGD},{VALUE_DATE},{VALUE_DATE}\n')
    return bench.write('trades.csv', ''.join(rows)).name


def nets_of(trades: int) -> dict[str, int]:
    nets: dict[str, int] = collections.defaultdict(int)
    for trade in range(trades):
        nets[f'{NAMES[trade % COUNTERPARTIES]} SGD'] += bought(trade)
        nets[f'{NAMES[trade % COUNTERPARTIES]} HKD'] -= bought(trade) * HKD_PER_SGD
    return dict(nets)
