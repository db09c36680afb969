// For CombiningBenchmark: prints the mode, the settled transfers and the seconds of each turn.
import { env } from 'node:process';
import { Client, readKeyFile } from 'tallystick';

const key = await readKeyFile(env.TALLYSTICK_KEY);
const clients = { single: new Client(env.TALLYSTICK_URL, { key }), combined: new Client(env.TALLYSTICK_URL, { key, combining: true }) };
let number = 0;

async function pay(client, caller, endMs) {
  const payment = { debitAccountId: `payer-${caller}`, creditAccountId: 'shop', amount: 1n, ledger: 'EUR', code: 1 };
  let settled = 0;
  while (performance.now() < endMs) {
    const { rows } = await client.submit([{ id: `t-${number++}`, ...payment }]);
    if (rows[0].settled) settled++;
  }
  return settled;
}

for (let round = 0; round < Number(env.ROUNDS); round++) {
  for (const [mode, client] of Object.entries(clients)) {
    const startMs = performance.now();
    const callers = Array.from({ length: Number(env.CALLERS) }, (_, caller) => pay(client, caller, startMs + env.SECONDS * 1000));
    const total = (await Promise.all(callers)).reduce((sum, settled) => sum + settled);
    console.log(`${mode} ${total} ${(performance.now() - startMs) / 1000}`);
  }
}
