"""The servers and generators of load-tests/overload."""

import contextlib
import dataclasses
import json
import os
import pathlib
import re
from collections.abc import Callable, Iterator
from typing import Any

import network
from bench import Bench, Failed, Version, free_ports, say

TARGETS = ['node', 'acceptor', 'cluster']
FACTORS = [0.5, 1, 2, 3]
# The share of its capacity that a target must still complete at the last factor.
GOALS = {'node': 0.7, 'acceptor': 0.7, 'cluster': 0.5}
SCENARIOS = {'node': 'json-single-signed', 'cluster': 'production-single'}
STEP_SECONDS = 8
# Each step starts new generators, which compile their code meanwhile. It is also the time allowed for a recovery.
LEAD_IN_SECONDS = 5
# Three nodes on one core compile their code for much longer.
WARM_UP_SECONDS = {'node': 45, 'acceptor': 15, 'cluster': 100}
# Together they open more connections than a node admits. A single one would only queue its requests itself.
GENERATORS = 2
CONNECTIONS = 1000
CARDS = 20_000
LINKS = 64


@dataclasses.dataclass(frozen=True)
class Step:
    """Requests a second that succeeded within the server's deadline, and whether all did."""

    completed: float
    p99_ms: float
    is_clean: bool


@dataclasses.dataclass(frozen=True)
class Result:
    target: str
    capacity: float
    completed: list[float]
    p99_after_ms: float
    problems: list[str]


# By rate, seconds, and whether the rate exceeds the capacity.
Offer = Callable[[float, int, bool], Step]


@contextlib.contextmanager
def pinned(is_generator: bool) -> Iterator[None]:
    """Processes that start meanwhile inherit the cores."""
    cores = os.sched_getaffinity(0)
    os.sched_setaffinity(0, {max(cores)} if is_generator else cores - {max(cores)})
    try:
        yield
    finally:
        os.sched_setaffinity(0, cores)


def generate(bench: Bench, line: str, count: int = 1) -> list[Any]:
    """The JSON of generators that run at the same time."""
    with contextlib.ExitStack() as stack:
        with pinned(is_generator=True):
            processes = [stack.enter_context(bench.process(f'generator-{number}', line + ' --json', is_measured=False))
                         for number in range(count)]
        for number, process in enumerate(processes):
            process.wait()
            if not bench.output(f'generator-{number}', 'out'):
                raise Failed(f'{line} failed: {bench.last_words(f"generator-{number}")}')
    return [json.loads(bench.output(f'generator-{number}', 'out')) for number in range(count)]


def measure(target: str, version: Version, folder: pathlib.Path, seconds: int) -> Result:
    bench = Bench(version, folder, signed=target == 'acceptor')
    say(f'{target}: starting')
    return of_acceptor(bench, seconds) if target == 'acceptor' else of_nodes(bench, target, seconds)


def steps(target: str, capacity: float, offer: Offer, seconds: int) -> Result:
    say(f'{target}: the capacity is {capacity:,.0f} a second')
    completed = []
    for factor in FACTORS:
        step = offer(factor * capacity, seconds if factor == FACTORS[-1] else STEP_SECONDS, factor > 1)
        say(f'{target}: {step.completed:,.0f} a second at {factor:g} times the capacity')
        completed.append(step.completed)
    after = offer(FACTORS[0] * capacity, STEP_SECONDS, False)
    problems = [] if completed[-1] >= GOALS[target] * capacity else [f'completed under {GOALS[target]:.0%}']
    problems += [] if after.is_clean else ['not normal afterwards']
    return Result(target, capacity, completed, after.p99_ms, problems)


def of_nodes(bench: Bench, target: str, seconds: int) -> Result:
    with contextlib.ExitStack() as stack:
        with pinned(is_generator=False):
            serve = f'load-test --scenario {SCENARIOS[target]} --without-cassandra --serve'
            stack.enter_context(bench.serving('servers', serve, 'Options for gatling', warms_up=True))
        server = bench.output('servers', 'out').partition('Options for gatling: ')[2].strip()
        load = f'load-test --scenario json-single --accounts 10000 --quiet {server}'

        def offer(rate: float, length: int, is_overload: bool) -> Step:
            count, connections = (GENERATORS, CONNECTIONS) if is_overload else (1, 256)
            runs = generate(bench, f'{load} --no-setup --rate {rate / count:.0f} --connections {connections} --grace 1'
                                   f' --warm-up {LEAD_IN_SECONDS} --seconds {length}', count)
            return Step(sum(run['transfers_per_s'] for run in runs), max(run['p99_ms'] or 0 for run in runs),
                        all(run['verdict']['passed'] and not run['http_problems'] for run in runs))

        [closed] = generate(bench, f'{load} --connections 256 --warm-up {WARM_UP_SECONDS[target]}'
                                   f' --seconds {STEP_SECONDS}')
        before = term(bench, server)
        result = steps(target, closed['transfers_per_s'], offer, seconds)
        elections = [] if term(bench, server) == before else ['an election took place']
        return dataclasses.replace(result, problems=result.problems + elections)


def term(bench: Bench, server: str) -> int:
    """A restart of the leader ends its term too."""
    return int(bench.ask(f'status {re.sub(r",[^ ]*", "", server)}')['term'])


def of_acceptor(bench: Bench, seconds: int) -> Result:
    [port] = free_ports(1)

    def offer(rate: float, length: int, is_overload: bool) -> Step:
        [run] = generate(bench, f'cards load-test --port {port} --acquirer {network.ACQUIRER_BIN} --rate {rate:.0f}'
                                f' --links {LINKS} --warm-up {LEAD_IN_SECONDS} --seconds {length}')
        approved = run['response_codes'].get('00', 0)
        return Step(approved / length, run['p99_ms'], approved == round(rate) * length)

    with contextlib.ExitStack() as stack:
        with pinned(is_generator=False):
            stack.enter_context(bench.running())
            network.load_tables(bench)
            network.load_cards(bench, CARDS)
            serve = f'cards acceptor serve --port {port}'
            stack.enter_context(bench.serving('acceptor', serve, str(port), warms_up=True))
        rate = 2_000.0
        offer(rate, WARM_UP_SECONDS['acceptor'], False)
        capacity = 0.0
        while (step := offer(rate, STEP_SECONDS // 2, False)).is_clean:
            capacity, rate = rate, rate * 1.4
        # Just beyond its capacity, it spends little time on refusals.
        return steps('acceptor', max(capacity, step.completed), offer, seconds)
