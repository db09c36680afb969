// Tests how the installed JavaScript client uses connections, against a server that responds on demand.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { Client } from 'tallystick';

const REQUESTS_MAX = 64;
const OPTIONS = { timeout: 60_000 };
const respond = (response) => response.end('{"ledgers":[]}');
const repeat = (count, call) => Promise.all(Array.from({ length: count }, call));

async function start(context, handler) {
  const server = createServer({ keepAliveTimeout: 0 }, (_, response) => handler(response));
  const closings = [];
  server.on('connection', (socket) => closings.push(new Promise((resolve) => socket.on('close', resolve))));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => server.close().closeAllConnections());
  return { server, closings, url: `http://127.0.0.1:${server.address().port}` };
}

test('a burst shares a bounded number of connections, and close() ends them', OPTIONS, async (context) => {
  const { closings, url } = await start(context, respond);
  const client = new Client(url, { retryForMs: 0 });
  await repeat(300, () => client.ledgers());
  assert.equal(closings.length, REQUESTS_MAX);
  client.close();
  await Promise.all(closings);
});

test('a call in progress survives close(), and then ends its connection', OPTIONS, async (context) => {
  const { server, closings, url } = await start(context, () => {});
  const client = new Client(url, { retryForMs: 0 });
  const call = client.ledgers();
  const [, response] = await once(server, 'request');
  client.close();
  respond(response);
  assert.deepEqual(await call, []);
  await Promise.all(closings);
});

test('a submission that never got its turn has not entered, and uses up no turn', OPTIONS, async () => {
  const unanswered = [];
  const transport = () => new Promise((resolve) => unanswered.push(resolve));
  const client = new Client('http://127.0.0.1', { transport, timeoutMs: 10, retryForMs: 0 });
  for (const round of [1, 2]) {
    const busy = repeat(REQUESTS_MAX, () => client.ledgers());
    await assert.rejects(client.api.post('/v1/transfers', {}), { name: 'NothingEntered', code: 'unreachable' });
    assert.equal(unanswered.length, REQUESTS_MAX, `round ${round}`);
    for (const resolve of unanswered.splice(0)) resolve({ status: 200, body: '{"ledgers":[]}' });
    await busy;
  }
});

for (const [name, idleMs, lostCopies] of [
  ['an unanswered submission is resent on a new connection', 0, 1],
  ['a connection that was idle for long is not reused', 15_000, 0],
]) {
  test(name, OPTIONS, async (context) => {
    let nowMs = 0;
    let lost = 0;
    context.mock.method(performance, 'now', () => nowMs);
    // Each connection is forgotten after its first request.
    const forgotten = new Set();
    const { url } = await start(context, (response) => {
      if (forgotten.has(response.socket)) {
        lost++;
        nowMs += 20_000;
      } else {
        forgotten.add(response.socket);
        respond(response);
      }
    });
    const client = new Client(url, { retryForMs: 15_000 });
    await repeat(3, () => client.ledgers());
    nowMs += idleMs;
    const { followsLoss } = await client.api.deliver('/v1/transfers', []);
    assert.deepEqual([lost, followsLoss], [lostCopies, lostCopies > 0]);
  });
}
