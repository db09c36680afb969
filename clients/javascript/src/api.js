import { checkedOptions } from './arguments.js';
import { NothingEntered, OutcomeUnknown, TallystickError } from './errors.js';
import { IDENTITY, Nodes, isIdentity } from './nodes.js';
import { isOutage, noResponse, refusal } from './outcome.js';
import { signRequest } from './signer.js';
import { CONNECT_TIMEOUT_MS, NoResponse, sendByFetch } from './transport.js';
import { Turns } from './turns.js';
import { decode, encode, queryText } from './wire.js';

const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 5_000;
const TIMEOUT_MS = 60_000;

/** Requests in progress per client, each on a connection of its own. All members share a node's 1,024 connections. */
export const REQUESTS_MAX = 64;
export const OPTIONS = ['key', 'timeoutMs', 'retryForMs', 'onRetry', 'transport'];

/**
 * @typedef {object} Options
 * @property {import('./signer.js').Key} [key] signs every request
 * @property {number} [timeoutMs] for one attempt; 60,000 by default
 * @property {number} [retryForMs] for a request and its retries; 120,000 by default, 0 for no retries
 * @property {(failure: TallystickError, pauseMs: number) => void} [onRetry] called before each pause
 * @property {import('./transport.js').Transport} [transport] replaces the platform's HTTP client
 */

/**
 * @typedef {object} Call
 * @property {string} method
 * @property {string} target
 * @property {string} [body]
 * @property {boolean} submits whether it can change the ledger
 * @property {(response: any) => boolean} [isExpected]
 */

/**
 * @typedef {object} Delivery
 * @property {any} response
 * @property {boolean} followsLoss whether an earlier copy of the request may still arrive
 */

/** @param {number} ms */
export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Signed JSON requests with retries. Use it for paths that the client has no method for. */
export class Api {
  #nodes;
  #options;
  #turns = new Turns(REQUESTS_MAX);

  /**
   * @param {import('./nodes.js').Urls} url
   * @param {Options} options
   */
  constructor(url, options) {
    this.#nodes = new Nodes(url);
    this.#options = checkedOptions(options, OPTIONS);
  }

  /**
   * @param {string} path such as `/v1/status`, percent-encoded
   * @param {object} [query]
   * @param {(response: any) => boolean} [isExpected] any other response fails with `not_tallystick`
   */
  async get(path, query = {}, isExpected) {
    return (await this.#call({ method: 'GET', target: path + queryText(query), submits: false, isExpected })).response;
  }

  /**
   * A POST that changes nothing, such as a lookup of many ids.
   *
   * @param {string} path
   * @param {object} body
   * @param {(response: any) => boolean} [isExpected] any other response fails with `not_tallystick`
   */
  async query(path, body, isExpected) {
    return (await this.#call({ method: 'POST', target: path, body: JSON.stringify(encode(body)), submits: false, isExpected })).response;
  }

  /**
   * A POST that changes the ledger. It is resent unchanged; its ids or its version make that safe.
   *
   * @param {string} path
   * @param {object} body
   * @param {(response: any) => boolean} [isExpected] after any other response the outcome is unknown
   */
  async post(path, body, isExpected) {
    return (await this.deliver(path, body, isExpected)).response;
  }

  /**
   * As `post`, for a request whose refusals a lost attempt may overturn.
   *
   * @param {string} path
   * @param {object} body
   * @param {(response: any) => boolean} [isExpected]
   */
  async deliver(path, body, isExpected) {
    return this.#call({ method: 'POST', target: path, body: JSON.stringify(encode(body)), submits: true, isExpected });
  }

  /**
   * @param {Call} call
   * @returns {Promise<Delivery>}
   */
  async #call(call) {
    const { retryForMs = 120_000, onRetry } = this.#options;
    const deadline = performance.now() + retryForMs;
    let mayHaveEntered = false;
    try {
      for (let backOffMs = FIRST_PAUSE_MS; ; backOffMs *= 2) {
        try {
          const { response, followsLoss } = await this.#attemptInTurn(call);
          return { response, followsLoss: followsLoss || mayHaveEntered };
        } catch (failure) {
          if (!(failure instanceof TallystickError) || failure.retryAfterMs === undefined) throw failure;
          mayHaveEntered ||= failure instanceof OutcomeUnknown;
          // The clients of a lost node must not all move at once.
          const jitter = this.#nodes.areSeveral ? 1 + Math.random() / 2 : 1;
          const pauseMs = Math.round(Math.min(LONGEST_PAUSE_MS, Math.max(backOffMs, failure.retryAfterMs)) * jitter);
          if (performance.now() + pauseMs > deadline) throw failure;
          onRetry?.(failure, pauseMs);
          await pause(pauseMs);
        }
      }
    } catch (failure) {
      // No later refusal shows what became of the earlier attempt.
      throw mayHaveEntered ? unknownAfter(failure) : failure;
    }
  }

  /**
   * Waits before signing, so that the signature does not expire in the queue.
   *
   * @param {Call} call
   */
  async #attemptInTurn(call) {
    const { timeoutMs = TIMEOUT_MS } = this.#options;
    if (!await this.#turns.acquire(timeoutMs)) {
      throw noResponse(new NoResponse('connecting', `all ${REQUESTS_MAX} connections of this client stayed busy`), call.submits);
    }
    try {
      return await this.#attemptOnNode(call, timeoutMs);
    } finally {
      this.#turns.release();
    }
  }

  /**
   * @param {Call} call
   * @param {number} timeoutMs
   */
  async #attemptOnNode(call, timeoutMs) {
    const check = { method: 'GET', target: IDENTITY, submits: false, isExpected: isIdentity };
    // The connect timeout also limits the wait for a stalled node.
    const checkMs = Math.min(timeoutMs, CONNECT_TIMEOUT_MS);
    const base = await this.#nodes.choose(async (other) => (await this.#attempt(other, check, checkMs)).response);
    try {
      return await this.#attempt(base, call, timeoutMs);
    } catch (failure) {
      if (isOutage(failure)) this.#nodes.leave(base);
      throw failure;
    }
  }

  /**
   * Each attempt is signed again, since a signature is valid for only a minute.
   *
   * @param {string} base
   * @param {Call} call
   * @param {number} timeoutMs
   * @returns {Promise<Delivery>}
   */
  async #attempt(base, { method, target, body, submits, isExpected = () => true }, timeoutMs) {
    const { key, transport = sendByFetch } = this.#options;
    const url = new URL(base + target);
    const headers = {
      Accept: 'application/json',
      ...(body !== undefined && { 'Content-Type': 'application/json' }),
      // A proxy removes the base URL's path, and the node verifies the rest.
      ...(key && await signRequest(key, method, new URL(url.origin + target), body)),
    };
    let response;
    try {
      response = await transport({ method, url, headers, body, timeoutMs });
    } catch (failure) {
      throw noResponse(failure instanceof NoResponse ? failure : new NoResponse('sent', failure), submits);
    }
    return { response: read(response, submits, isExpected), followsLoss: response.perhapsResent };
  }
}

/**
 * The error for anything that fails once a submission may have entered.
 *
 * @param {unknown} failure
 */
export function unknownAfter(failure) {
  const reason = failure instanceof Error ? failure.message : failure;
  return failure instanceof OutcomeUnknown ? failure
    : new OutcomeUnknown(`The request was sent, and asking for its result failed: ${reason}`, { cause: failure });
}

/**
 * @param {import('./transport.js').Response} response
 * @param {boolean} submits
 * @param {(response: any) => boolean} isExpected
 */
function read(response, submits, isExpected) {
  const { status, body } = response;
  if (status < 200 || status > 299) throw refusal(response, submits);
  let cause;
  try {
    const document = decode(JSON.parse(body));
    if (isExpected(document)) return document;
  } catch (failure) {
    cause = failure;
  }
  const message = `The response with HTTP status ${status} does not come from Tallystick.`;
  throw submits ? new OutcomeUnknown(message, { status, cause }) : new NothingEntered('not_tallystick', message, { status, cause });
}
