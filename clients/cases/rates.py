"""For CombiningBenchmark: prints the mode, the settled transfers and the seconds of each turn."""

import asyncio
import os
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import count

from tallystick import Client, Combiner, Key, Transfer

CALLERS, ROUNDS, SECONDS = (int(os.environ[name]) for name in ("CALLERS", "ROUNDS", "SECONDS"))
ledger = Client(os.environ["TALLYSTICK_URL"], key=Key.from_file(os.environ["TALLYSTICK_KEY"]))
numbers = count()


def payment(caller: int) -> list[Transfer]:
    id, payer = f"t-{next(numbers)}", f"payer-{caller}"
    return [Transfer(id, debit_account_id=payer, credit_account_id="shop", amount=1, ledger="EUR", code=1)]


def single(end: float) -> int:
    def pay(caller: int) -> int:
        settled = 0
        while time.monotonic() < end:
            settled += ledger.submit(payment(caller)).rows[0].settled
        return settled

    with ThreadPoolExecutor(CALLERS) as threads:
        return sum(threads.map(pay, range(CALLERS)))


async def combined(end: float) -> int:
    async def pay(combiner: Combiner, caller: int) -> int:
        settled = 0
        while time.monotonic() < end:
            settled += (await combiner.submit(payment(caller))).rows[0].settled
        return settled

    async with ledger.combining() as combiner:
        return sum(await asyncio.gather(*(pay(combiner, caller) for caller in range(CALLERS))))


for mode in ("single", "combined") * ROUNDS:
    start = time.monotonic()
    total = single(start + SECONDS) if mode == "single" else asyncio.run(combined(start + SECONDS))
    print(mode, total, time.monotonic() - start, flush=True)
