// Follows a command on the server, and signs those of its requests that the dialog covers.
import { Problem, post } from './api.js';
import { Check } from './action-check.js';
import { signature } from './keys.js';

/** A poll can be repeated, and the server keeps the run for 20 s without one. */
const TRIES_MAX = 4;
const RETRY_MS = 1000;

/**
 * @typedef {object} Outcome
 * @property {number} exit_code
 * @property {boolean} is_waiting whether it has left a request for a second person
 * @property {boolean} has_changed whether it has booked anything
 * @property {string} output
 * @property {string} [stopped] why the tab has refused a request
 * @property {boolean} hasSigned whether more than bookkeeping was signed
 */

/**
 * Runs an action to its end.
 *
 * @param {{page: string, action: string, values: Record<string, string>, again: boolean}} start
 * @param {import('./action-check.js').Term[]} terms filled
 * @param {(rows: import('./action-check.js').Row[]) => Promise<boolean>} review shows transfers to the operator
 * @returns {Promise<Outcome>}
 * @throws Problem with `hasSigned`
 */
export async function runAction(start, terms, review) {
  const path = `/actions/${(await post('/actions/', start)).run}`;
  const check = new Check(terms);
  const state = { hasSigned: false };
  // Frees the task at once, for a reload or another operator.
  const leave = () => fetch(path, {
    method: 'POST', keepalive: true, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ stop: 'the page was closed' }),
  });
  window.addEventListener('pagehide', leave);
  try {
    for (let message = { number: 0 }; ;) {
      const { request, result } = await poll(path, message);
      if (result) return { ...result, ...state };
      message = request ? await reply(request, path, check, review, state) : { number: message.number };
    }
  } catch (problem) {
    throw Object.assign(problem, state);
  } finally {
    window.removeEventListener('pagehide', leave);
  }
}

async function poll(path, message) {
  for (let tries = 1; ; tries++) {
    try {
      return await post(path, message);
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.status !== 0 || tries === TRIES_MAX) throw problem;
      await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    }
  }
}

async function reply(request, path, check, review, state) {
  const { number, method, target, body } = request;
  const { refusal, rows, isStated } = check.judge(request);
  const stop = refusal ?? (isStated ? undefined : await reviewed(path, number, review(rows)));
  if (stop) {
    state.stopped = stop;
    return { number, stop };
  }
  if (!isStated) check.confirm(body);
  state.hasSigned ||= !isStated || rows.some((row) => !check.isRoutine(row));
  return { number, headers: await signature(method, new URL(target, location.origin), body) };
}

/** Keeps the run alive while the operator reads. Returns the reason to stop, if there is one. */
async function reviewed(path, number, decision) {
  const decided = decision.then((isConfirmed) => ({ isConfirmed }));
  for (;;) {
    const first = await Promise.race([decided, poll(path, { number })]);
    if (first.result) return 'the transfers were not confirmed in time';
    if ('isConfirmed' in first) return first.isConfirmed ? undefined : 'you did not sign the transfers';
  }
}
