"""The jobs. Each prepares its input, measures a program, and checks the result."""

import argparse
import collections
import csv
import dataclasses
import datetime
import json
import subprocess
import threading
import time
from collections.abc import Callable
from typing import Any

import acquirer
import bilateral
import desk
import network
from bench import Bench, Failed, Timed, cpu_seconds, expect, free_ports, peak_mib, say

DAY_SALES = 1_000
DAY_ENTRIES = 100
STATEMENTS_MAX = 1_000
# A smaller file is cleared first. It pays for what a program does once in a folder, and warms up the node's reads.
FIRST_FILE_ONE_IN = 5
# Beyond this p99 a server is overloaded, and higher rates are not tried.
OVERLOAD_MS = 2_000
POLL_SECONDS = 0.02

# By name, which ends with the unit. None stands for an overload.
Figures = dict[str, float | None]
# Takes a rate, the seconds of its warm-up, and what to call after them. Returns p50 and p99, unless it was refused.
Offer = Callable[[int, int, Callable[[], None]], tuple[float, float] | None]


@dataclasses.dataclass
class Trial:
    """One job of one version on its own ledger. `scale` reduces the items of a rate."""

    bench: Bench
    network: network.Network
    desk: desk.Desk
    options: argparse.Namespace
    scale: float
    today: datetime.date

    def scaled(self, count: int) -> int:
        return max(2, int(count * self.scale))


def rate_figures(items: int, runs: list[Timed], start: Timed) -> Figures:
    """`start` is the same command with next to no input."""
    seconds = sum(run.seconds for run in runs)
    working = seconds - len(runs) * start.seconds
    figures: Figures = {'items': items, 'per_s': items / seconds, 'start_s': start.seconds}
    # A small difference of two times is mostly noise.
    if working > seconds / 4:
        figures['after_start_per_s'] = items / working
    return figures | {
        'program_cpu_us': sum(run.cpu for run in runs) / items * 1e6,
        'node_cpu_us': sum(run.node_cpu for run in runs) / items * 1e6,
    }


def daily_figures(size: int, first: Timed, daily: Timed) -> Figures:
    return {f'{size}: daily_s': daily.seconds, f'{size}: first_s': first.seconds,
            f'{size}: program_cpu_s': daily.cpu, f'{size}: node_cpu_s': daily.node_cpu}


def submit(trial: Trial, name: str, file: str, records: int) -> Timed:
    run = trial.bench.timed(name, f'cards file import {file}')
    expect(f'records of {file} accepted', records, run.result['accepted'])
    return run


def unauthorised(trial: Trial) -> Figures:
    bench, members, count = trial.bench, trial.network, trial.options.sales
    runs = [
        submit(trial, name, members.sales_file(bench, trial.today, members.next_sales(size)), size)
        for name, size in [('first', max(1, count // FIRST_FILE_ONE_IN)), ('start', 1), ('submit', count)]
    ]
    members.verify(bench)
    return rate_figures(count, runs[2:], runs[1])


def authorised(trial: Trial) -> Figures:
    bench, members = trial.bench, trial.network
    count, cards = trial.scaled(trial.options.authorised), trial.scaled(trial.options.cards)
    network.load_cards(bench, cards)
    first = max(1, count // FIRST_FILE_ONE_IN)
    sales, [port] = members.next_sales(first + 1 + count), free_ports(1)
    with bench.serving('acceptor', f'cards acceptor serve --port {port}', str(port)):
        network_ids = network.authorise(port, sales, cards)
    say(f'{count:,} sales are authorised')
    runs = []
    for name, part in [('first', slice(first)), ('start', slice(first, first + 1)), ('submit', slice(first + 1, None))]:
        file = members.sales_file(bench, trial.today, sales[part], cards, network_ids[part])
        runs.append(submit(trial, name, file, len(sales[part])))
    with open(bench.folder / f'data/cards/out/B/A-{members.files["A"]}.matches.csv') as matches:
        found = collections.Counter(row['match'] for row in csv.DictReader(matches))
    expect('matches', {'matched': count}, dict(found))
    expect("cards' holds and balances", (0, cards * network.CARD_FUNDING - sum(map(network.amount_of, sales))),
           card_totals(bench))
    members.verify(bench)
    return rate_figures(count, runs[2:], runs[1])


def card_totals(bench: Bench) -> tuple[int, int]:
    """The holds and the balances of all cards."""
    issuer = bench.ask('account show iss:B:EUR')
    return int(issuer['credits_pending']), int(issuer['debits_posted']) - int(issuer['credits_posted'])


def disputes(trial: Trial) -> Figures:
    bench, members = trial.bench, trial.network
    sales = members.clear(bench, trial.today, trial.options.sales)
    say(f'{len(sales):,} sales are cleared')
    count = trial.scaled(trial.options.disputes)
    first = max(1, min(count, len(sales) - count) // FIRST_FILE_ONE_IN)
    disputed = sales[first + 1 :: (len(sales) - first - 1) // count][:count]
    runs = [
        submit(trial, name, members.disputes_file(bench, trial.today, part, stage), len(part))
        for name, part, stage in [('first', sales[:first], 'chargeback'),
                                  ('start', sales[first : first + 1], 'chargeback'),
                                  ('chargebacks', disputed, 'chargeback'),
                                  ('representments', disputed[::2], 'representment')]
    ]
    members.verify(bench)
    return rate_figures(count + len(disputed[::2]), runs[2:], runs[1])


def percentiles(latencies: list[float]) -> tuple[float, float]:
    ordered = sorted(latencies)
    return ordered[len(ordered) // 2], ordered[len(ordered) * 99 // 100]


def held_figure(limit_ms: int) -> str:
    return f'p99 within {limit_ms} ms: per_s'


def latency_figures(trial: Trial, rates: list[int], limit_ms: int, server: subprocess.Popen[bytes],
                    offer: Offer) -> Figures:
    """Offers ascending rates. CPU time counts from the end of each rate's warm-up to its last response."""
    figures: Figures = {}
    samples: list[tuple[float, float]] = []
    held = 0

    def sample() -> None:
        samples.append((cpu_seconds(server), cpu_seconds(trial.bench.node)))

    for rate in rates:
        warm_up = trial.options.warm_up if rate == rates[0] else min(2, trial.options.warm_up)
        p50, p99 = offer(rate, warm_up, sample) or (None, None)
        sample()
        say(f'{rate:,}/s: ' + ('overload' if p99 is None else f'p99 {p99:.0f} ms'))
        figures |= {f'{rate}/s: p50_ms': p50, f'{rate}/s: p99_ms': p99}
        for name, earlier, later in zip(['program', 'node'], *samples[-2:], strict=True):
            # Refused requests cost less than answered ones.
            each = None if p99 is None else (later - earlier) / rate / trial.options.seconds * 1e6
            figures[f'{rate}/s: {name}_cpu_us'] = each
        if p99 is None or p99 > OVERLOAD_MS:
            break
        held = rate if p99 <= limit_ms else held
    return {held_figure(limit_ms): held} | figures


def drive(trial: Trial, port: int, rate: int, warm_up: int, warmed_up: Callable[[], None]) -> Any:
    """The result of `cards load-test`, which prints a line at the end of each second."""
    bench = trial.bench
    line = (f'cards load-test --port {port} --rate {rate} --warm-up {warm_up} --seconds {trial.options.seconds}'
            f' --acquirer {network.ACQUIRER_BIN} --json')
    with bench.process('drive', line, is_measured=False) as process:
        while process.poll() is None and bench.output('drive', 'err').count(' responses ') < warm_up:
            time.sleep(POLL_SECONDS)
        warmed_up()
        bench.check(line, 'drive', process.wait(), (0, 1))
    if not bench.output('drive', 'out'):
        raise Failed('cards load-test failed: ' + bench.last_words('drive'))
    return json.loads(bench.output('drive', 'out'))


def cold_figures(trial: Trial) -> Figures:
    """A new acceptor, from the moment when it reports that it is ready."""
    bench, options, [port], began = trial.bench, trial.options, free_ports(1), time.monotonic()
    with bench.serving('cold', f'cards acceptor serve --port {port}', str(port), warms_up=True):
        ready = time.monotonic() - began
        latencies, refused = acquirer.offer(port, options.cold_rate, options.seconds, options.cards)
    p50, p99 = percentiles(latencies)
    return {'cold: ready_s': ready, 'cold: p50_ms': p50, 'cold: p99_ms': p99, 'cold: not_approved': refused}


def iso_offer(trial: Trial, port: int) -> Offer:
    bench, options = trial.bench, trial.options

    def offer(rate: int, warm_up: int, warmed_up: Callable[[], None]) -> tuple[float, float] | None:
        held = card_totals(bench)[0]
        run = drive(trial, port, rate, warm_up, warmed_up)
        if run['unanswered_requests'] or run['response_codes'].keys() & {'91', '96'}:
            return None
        expect('response codes', {'00': rate * options.seconds}, run['response_codes'])
        # Amounts are 1 to 100 cents at random, and a twentieth of the requests are reversals: 45 cents a request.
        cents = (card_totals(bench)[0] - held) / rate
        if not 35 * options.seconds < cents < 55 * (warm_up + options.seconds):
            raise Failed(f'the holds grew by {cents * rate:.0f} cents, which does not fit the approvals')
        return run['p50_ms'], run['p99_ms']

    return offer


def iso(trial: Trial) -> Figures:
    bench, options, [port] = trial.bench, trial.options, free_ports(1)
    network.load_cards(bench, options.cards)
    with bench.serving('acceptor', f'cards acceptor serve --port {port}', str(port), warms_up=True) as acceptor:
        figures = latency_figures(trial, options.iso_rates, options.iso_p99, acceptor, iso_offer(trial, port))
    # Last, so that only the acceptor is cold.
    return figures | (cold_figures(trial) if options.cold_rate else {})


def compared_figures(trial: Trial, kind: str, rates: list[int], acceptor: subprocess.Popen[bytes],
                     port: int) -> Figures:
    figures = latency_figures(trial, rates, trial.options.routed_p99, acceptor, iso_offer(trial, port))
    figures['resident_mib'] = peak_mib(acceptor)
    return {f'{kind} {name}': value for name, value in figures.items()}


def kept(trial: Trial) -> Figures:
    bench, [port] = trial.bench, free_ports(1)
    network.load_cards(bench, trial.options.cards)
    with bench.serving('acceptor', f'cards acceptor serve --port {port}', str(port), warms_up=True) as acceptor:
        return compared_figures(trial, 'kept', trial.options.iso_rates, acceptor, port)


def routed(trial: Trial) -> Figures:
    bench, [port] = trial.bench, free_ports(1)
    bench.run('cards issuer --help', exit_codes=(0, 2))
    if 'simulate' not in bench.output('command', 'out'):
        say(f'the {bench.version.name} version does not route')
        return {}
    network.route_cards(bench)
    network.write_cards(bench, trial.options.cards)
    serve = f'cards acceptor serve --port {port} --card-numbers card-numbers'
    simulate = f'cards issuer simulate {network.ISSUER_BIN} --acceptor 127.0.0.1:{port} --quiet'
    with (bench.serving('acceptor', serve, str(port), warms_up=True) as acceptor,
          bench.serving('issuer', simulate, 'signed on')):
        return compared_figures(trial, 'routed', trial.options.routed_rates, acceptor, port)


def fix(trial: Trial) -> Figures:
    bench, options, first = trial.bench, trial.options, trial.desk.trades
    bench.run(f'fx value-date open {trial.today}')
    ports, before = desk.load_sessions(bench), desk.balances(bench)

    def offer(rate: int, warm_up: int, warmed_up: Callable[[], None]) -> tuple[float, float]:
        trades = trial.desk.next_trades(rate * (warm_up + options.seconds))
        timer = threading.Timer(warm_up, warmed_up)
        timer.daemon = True
        timer.start()
        return percentiles(desk.offer(sessions, trial.today, trades, rate)[rate * warm_up :])

    line = 'fx serve --fix --fix-tls tls/node-1'
    with bench.serving('serve', line, f'port {ports[-1]}: listening', warms_up=True) as server:
        with desk.logged_on(bench, ports) as sessions:
            figures = latency_figures(trial, options.fix_rates, options.fix_p99, server, offer)
        nets, ended = desk.nets_of(range(first, trial.desk.trades)), time.monotonic()
        expected = {account: balance + nets.get(account, 0) for account, balance in before.items()}
        while (found := desk.balances(bench)) != expected and time.monotonic() < ended + desk.PATIENCE_SECONDS:
            time.sleep(1)
        expect("banks' balances after settlement", expected, found)
        return figures | {'settled_after_s': time.monotonic() - ended}


def capture(trial: Trial) -> Figures:
    bench, first, runs = trial.bench, trial.desk.trades, []
    for name, count in [('first', 2), ('start', 2), ('capture', trial.scaled(trial.options.trades))]:
        trades = trial.desk.next_trades(count)
        runs.append(bench.timed(name, 'fx trade import ' + desk.trades_file(bench, trial.today, trades)))
        expect('trades captured, matched and refused', [len(trades), len(trades), 0],
               [runs[-1].result[key] for key in ['captured', 'matched', 'refused']])
    nets = {f'{net["member"]} {net["currency"]}': int(net['net']) for net in bench.ask('fx schedule show')['nets']
            if net['value_date'] == str(trial.today) and int(net['net'])}
    expect('net positions', desk.nets_of(range(first, trial.desk.trades)), nets)
    return rate_figures(len(trades), runs[2:], runs[1])


def fixings(trial: Trial) -> Figures:
    bench, count = trial.bench, trial.options.trades
    bilateral.load_tables(bench)
    ours = bench.timed('import', 'fx trade import ' + bilateral.trades_file(bench, count, is_own_side=True))
    expect('trades captured', count, ours.result['captured'])
    confirming = bench.timed('confirm', 'fx fixing run')
    expect('unconfirmed trades', count, len(confirming.result['tasks']))
    theirs = bench.timed('match', 'fx trade import ' + bilateral.trades_file(bench, count, is_own_side=False))
    expect('trades confirmed', count, theirs.result['matched'])
    fixing = bench.timed('fix', 'fx fixing run')
    fixed = {f'{row["counterparty"]} {row["currency"]}': int(row['amount']) for row in bench.ask('fx fixing list')}
    expect('payables and receivables', bilateral.nets_of(count), fixed)
    return {'items': count, 'import_s': ours.seconds, 'write_confirmations_s': confirming.seconds,
            'import_confirmations_s': theirs.seconds, 'fix_s': fixing.seconds, 'fix/import': fixing.seconds / ours.seconds}


def reconcile(trial: Trial, entries: int) -> Figures:
    bench, members = trial.bench, trial.network
    missing = max(0, entries - members.entries)
    # A history has the statements until the day before yesterday.
    days = 1 if members.statements else max(1, min(STATEMENTS_MAX, missing // DAY_ENTRIES))
    earlier = ''.join(members.statement(trial.today - datetime.timedelta(ago), (missing + ago - 1) // days)
                      for ago in range(days, 0, -1))
    size, runs = members.entries, []
    for name, text in [('first', earlier), ('daily', members.statement(trial.today, DAY_ENTRIES))]:
        bench.run('cards bank import ' + bench.write('statements.txt', text).name)
        runs.append(bench.timed(name, 'cards bank reconcile EUR'))
    [day] = runs[1].result
    expect('the reconciliation', [str(trial.today), members.bank_balance, members.bank_balance, DAY_ENTRIES],
           [day['day'], int(day['closing']), int(day['ledger']), len(day['matched'])])
    members.verify(bench)
    return daily_figures(size, *runs)


def check(trial: Trial, sales: int) -> Figures:
    bench, members, runs = trial.bench, trial.network, []
    size = max(sales, members.sales)
    for name, count in [('first', size - members.sales), ('daily', DAY_SALES)]:
        members.clear(bench, trial.today, count)
        runs.append(bench.timed(name, 'cards posting check'))
    members.verify(bench)
    # A check that reads nothing would have passed so far.
    bench.run('transfer submit --id planted --debit ext:B:EUR --credit set:B:EUR --amount 0.01 --ledger EUR --code 1')
    bench.run('cards posting check', exit_codes=(1,))
    return daily_figures(size, *runs)
