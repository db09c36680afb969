// Tests the queues of the installed JavaScript client's combiner, with a transport that responds on demand.
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { EventEmitter, on } from 'node:events';
import { test } from 'node:test';
import { Client } from 'tallystick';

const CALLS_MAX = 32_760;
const ROWS_MAX = 8_190;
const OPTIONS = { timeout: 60_000 };

function start(options = { combining: true }) {
  const server = new EventEmitter();
  const requests = on(server, 'request');
  const transport = ({ body }) => new Promise((resolve) => {
    const ids = JSON.parse(body).map((row) => row.id);
    const respond = (result = 'created') => resolve({ status: 200, body: JSON.stringify(ids.map((id) => ({ id, result }))) });
    server.emit('request', { body, ids, respond });
  });
  const client = new Client('http://127.0.0.1', { transport, retryForMs: 0, ...options });
  const arrived = async () => (await requests.next()).value[0];
  return { server, client, arrived, submit: (id, note) => client.submit([{ id, note }]) };
}

/** Starts both combined requests, so that later calls wait. */
async function occupy({ submit, arrived }) {
  submit('first');
  const first = await arrived();
  submit('second');
  return [first, await arrived()];
}

test('calls are combined only on request', OPTIONS, async () => {
  const { submit, arrived } = start({});
  const calls = [submit('a'), submit('b')];
  for (const id of ['a', 'b']) {
    const request = await arrived();
    assert.deepEqual(request.ids, [id]);
    request.respond();
  }
  await Promise.all(calls);
});

test('waiting calls keep their values, and survive close()', OPTIONS, async () => {
  const site = start();
  const held = await occupy(site);
  const reused = { id: 'a', amount: 1n, flags: [] };
  const calls = [site.client.submit([reused]), site.client.submit([Object.assign(reused, { id: 'b', amount: 2n })])];
  reused.flags.push('linked');
  site.client.close();
  held.forEach((request) => request.respond());
  const shared = await site.arrived();
  assert.equal(shared.body, '[{"id":"a","amount":"1","flags":[]},{"id":"b","amount":"2","flags":[]}]');
  shared.respond();
  assert.deepEqual(await calls[1], { rows: [{ id: 'b', result: 'created', settled: true }], refused: undefined });
});

test('resent rows do not hold back other calls', OPTIONS, async () => {
  const { server, submit, arrived } = start();
  const calls = Array.from({ length: 100 }, (_, number) => submit(`guarded-${number}`));
  (await arrived()).respond('authorisation_required');
  const held = await Promise.all(Array.from({ length: 16 }, arrived));
  calls.push(submit('plain'));
  held.push(await arrived());
  assert.deepEqual(held.at(-1).ids, ['plain']);
  server.on('request', (request) => request.respond());
  held.forEach((request) => request.respond());
  assert.ok((await Promise.all(calls)).every(({ rows }) => rows[0].settled));
});

test('calls and requests are bounded', OPTIONS, async () => {
  const { server, submit } = start();
  const requests = [];
  server.on('request', (request) => requests.push(request) && request.respond());
  const ids = Array.from({ length: CALLS_MAX }, (_, number) => String(number));
  const calls = ids.map((id, number) => submit(id, number < 2_000 ? '€'.repeat(300) : undefined));
  await assert.rejects(submit('surplus'), { name: 'NothingEntered', code: 'queue_full' });
  assert.deepEqual((await Promise.all(calls)).map(({ rows }) => rows[0].id), ids);
  assert.equal(Math.max(...requests.map((request) => request.ids.length)), ROWS_MAX);
  assert.ok(requests.every((request) => Buffer.byteLength(request.body) < 2 ** 20));
  assert.ok((await submit('later')).rows[0].settled);
});

test('a call that has waited too long is never sent', OPTIONS, async (context) => {
  const site = start();
  const held = await occupy(site);
  const earlierMs = performance.now() - 61_000;
  context.mock.method(performance, 'now', () => earlierMs, { times: 1 });
  const late = assert.rejects(site.submit('late'), { name: 'NothingEntered', code: 'queue_full' });
  site.submit('timely');
  held.forEach((request) => request.respond());
  const next = await site.arrived();
  next.respond();
  assert.deepEqual(next.ids, ['timely']);
  await late;
});
