// Each request names its part or attempt: a late copy without one would take the next attempt after a refusal, and pay.
import { requireFinal } from './late-copies.js';
import { isState, rowResult, transferState } from './submit.js';

/** @import { Api } from './api.js' */
/** @import { Id, PartialReversal, RowResult } from './types.js' */

/**
 * @param {Id} id travels in the query, because proxies decode a slash in a path
 * @param {string} action
 */
const path = (id, action) => `/v1/transfers/-/${action}?id=${encodeURIComponent(String(id))}`;

/**
 * @param {Api} api
 * @param {Id} id
 * @param {PartialReversal} [part]
 */
export async function reverse(api, id, part) {
  if (part) return send(api, id, part);
  const first = await send(api, id, { attempt: 1 });
  return first.result === 'id_already_failed' ? reverseAfter(api, id, 1, first) : first;
}

/**
 * Goes on if a partial reversal takes the attempt, which leaves no `firstResult`.
 *
 * @param {Api} api
 * @param {Id} id
 * @param {number} usedUp
 * @param {RowResult} refusal
 * @returns {Promise<RowResult>}
 */
async function reverseAfter(api, id, usedUp, refusal) {
  const { attempt } = await currentAttempt(api, id);
  if (attempt <= usedUp) return refusal;
  const row = await send(api, id, { attempt });
  return row.result === 'id_already_failed' && !row.firstResult ? reverseAfter(api, id, attempt, row) : row;
}

/**
 * @param {Api} api
 * @param {Id} id
 * @param {PartialReversal} [part]
 */
export async function reversalState(api, id, part) {
  return transferState(await api.get('/v1/transfers/-/reversal', { id: String(id), ...part }, isState));
}

/**
 * @param {Api} api
 * @param {Id} id
 * @param {PartialReversal} [part]
 */
export async function abandonReversal(api, id, part) {
  return transferState(await api.post(path(id, 'reversal/abandon'), part ?? await currentAttempt(api, id), isState));
}

/**
 * @param {Api} api
 * @param {Id} id
 */
async function currentAttempt(api, id) {
  return { attempt: (await reversalState(api, id)).attempt ?? 1 };
}

/**
 * @param {Api} api
 * @param {Id} id
 * @param {{attempt: number} | PartialReversal} body
 * @returns {Promise<RowResult>}
 */
async function send(api, id, body) {
  const delivery = await api.deliver(path(id, 'reverse'), body, (found) => 'result' in found || found.state === 'waiting');
  const row = rowResult({ result: 'waiting', ...delivery.response });
  if (delivery.followsLoss) requireFinal([row], { usesUpIds: true });
  return row;
}
