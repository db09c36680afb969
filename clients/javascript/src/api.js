import { checkedOptions } from './arguments.js';
import { NothingEntered, OutcomeUnknown, TallystickError } from './errors.js';
import { noResponse, refusal } from './outcome.js';
import { signRequest } from './signer.js';
import { NoResponse, sendByFetch } from './transport.js';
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

/** @param {number} ms */
export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Signed JSON requests with retries. Use it for paths that the client has no method for. */
export class Api {
  #base;
  #options;
  #turns = new Turns(REQUESTS_MAX);

  /**
   * @param {string | URL} url
   * @param {Options} options
   */
  constructor(url, options) {
    const { protocol, origin, pathname } = new URL(url);
    if (protocol !== 'http:' && protocol !== 'https:') {
      throw new TypeError(`The URL must begin with http:// or https://, but is ${url}.`);
    }
    this.#base = origin + pathname.replace(/\/$/, '');
    this.#options = checkedOptions(options, OPTIONS);
  }

  /**
   * @param {string} path such as `/v1/status`, percent-encoded
   * @param {object} [query]
   * @param {(response: any) => boolean} [isExpected] any other response fails with `not_tallystick`
   */
  async get(path, query = {}, isExpected) {
    return this.#call('GET', path + queryText(query), undefined, false, isExpected);
  }

  /**
   * A POST that changes nothing, such as a lookup of many ids.
   *
   * @param {string} path
   * @param {object} body
   * @param {(response: any) => boolean} [isExpected] any other response fails with `not_tallystick`
   */
  async query(path, body, isExpected) {
    return this.#call('POST', path, JSON.stringify(encode(body)), false, isExpected);
  }

  /**
   * A POST that changes the ledger. It is resent unchanged; its ids or its version make that safe.
   *
   * @param {string} path
   * @param {object} body
   * @param {(response: any) => boolean} [isExpected] after any other response the outcome is unknown
   */
  async post(path, body, isExpected) {
    return this.#call('POST', path, JSON.stringify(encode(body)), true, isExpected);
  }

  /**
   * @param {string} method
   * @param {string} target
   * @param {string | undefined} body
   * @param {boolean} submits
   * @param {(response: any) => boolean} [isExpected]
   * @returns {Promise<any>}
   */
  async #call(method, target, body, submits, isExpected = () => true) {
    const { retryForMs = 120_000, onRetry } = this.#options;
    const deadline = performance.now() + retryForMs;
    let mayHaveEntered = false;
    try {
      for (let backOffMs = FIRST_PAUSE_MS; ; backOffMs *= 2) {
        try {
          return read(await this.#attemptInTurn(method, target, body, submits), submits, isExpected);
        } catch (failure) {
          if (!(failure instanceof TallystickError) || failure.retryAfterMs === undefined) throw failure;
          mayHaveEntered ||= failure instanceof OutcomeUnknown;
          const pauseMs = Math.min(LONGEST_PAUSE_MS, Math.max(backOffMs, failure.retryAfterMs));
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
   * @param {string} method
   * @param {string} target
   * @param {string | undefined} body
   * @param {boolean} submits
   */
  async #attemptInTurn(method, target, body, submits) {
    if (!await this.#turns.acquire(this.#options.timeoutMs ?? TIMEOUT_MS)) {
      throw noResponse(new NoResponse('connecting', `all ${REQUESTS_MAX} connections of this client stayed busy`), submits);
    }
    try {
      return await this.#attempt(method, target, body, submits);
    } finally {
      this.#turns.release();
    }
  }

  /**
   * Each attempt is signed again, since a signature is valid for only a minute.
   *
   * @param {string} method
   * @param {string} target
   * @param {string | undefined} body
   * @param {boolean} submits
   */
  async #attempt(method, target, body, submits) {
    const { key, timeoutMs = TIMEOUT_MS, transport = sendByFetch } = this.#options;
    const url = new URL(this.#base + target);
    const headers = {
      Accept: 'application/json',
      ...(body !== undefined && { 'Content-Type': 'application/json' }),
      ...(key && await signRequest(key, method, url, body)),
    };
    try {
      return await transport({ method, url, headers, body, timeoutMs });
    } catch (failure) {
      throw noResponse(failure instanceof NoResponse ? failure : new NoResponse('sent', failure), submits);
    }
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
