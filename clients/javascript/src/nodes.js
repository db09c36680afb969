// Chooses the node for each request.
import { NothingEntered } from './errors.js';

export const IDENTITY = '/v1/identity';

/** @typedef {{clusterId: string, epoch: number, drill: boolean}} Identity the ledger that a node or gateway serves */

/** @typedef {string | URL | (string | URL)[]} Urls one, or several nodes of a ledger: an array, or separated by commas */

/** @param {any} found */
export const isIdentity = (found) => typeof found.clusterId === 'string' && typeof found.epoch === 'number';

/** Stays with a node until it fails, and checks the identity of the next. A single URL is never checked. */
export class Nodes {
  #bases;
  #current = 0;
  #isChecked = false;

  /** @type {Identity | undefined} */
  #used;

  /** @param {Urls} urls */
  constructor(urls) {
    this.#bases = [...new Set((Array.isArray(urls) ? urls : String(urls).split(/\s*,\s*(?=https?:\/\/)/)).map(baseOf))];
    if (this.#bases.length === 0) throw new TypeError('At least one URL is required.');
    /** @readonly */
    this.areSeveral = this.#bases.length > 1;
  }

  /** @param {(base: string) => Promise<Identity>} identify */
  async choose(identify) {
    if (!this.areSeveral || this.#isChecked) return this.#bases[this.#current];
    const failures = [];
    for (const base of [...this.#bases.slice(this.#current), ...this.#bases.slice(0, this.#current)]) {
      try {
        return this.#adopt(base, await identify(base));
      } catch (failure) {
        if (!(failure instanceof NothingEntered)) throw failure;
        failures.push({ ...failure, reason: `${base}: ${failure.message}` });
      }
    }
    // The call is retried if any node may come back.
    const { code, status, retryAfterMs } = failures.find((failure) => failure.retryAfterMs !== undefined) ?? failures[0];
    const reasons = failures.map((failure) => failure.reason).join(' ');
    throw new NothingEntered(code, `No URL passed the check of ${IDENTITY}. ${reasons}`, { status, retryAfterMs });
  }

  /**
   * Moves on, unless another call has done so.
   *
   * @param {string} failed
   */
  leave(failed) {
    if (failed !== this.#bases[this.#current]) return;
    this.#current = (this.#current + 1) % this.#bases.length;
    this.#isChecked = false;
  }

  /**
   * @param {string} base
   * @param {Identity} identity
   */
  #adopt(base, identity) {
    const difference = differenceOf(identity, this.#used ?? identity);
    if (difference) throw new NothingEntered('ledger_differs', difference, { retryAfterMs: 0 });
    this.#current = this.#bases.indexOf(base);
    this.#used = identity;
    this.#isChecked = true;
    return base;
  }
}

/** @param {string | URL} url */
function baseOf(url) {
  const { protocol, origin, pathname } = new URL(url);
  if (protocol !== 'http:' && protocol !== 'https:') {
    throw new TypeError(`The URL must begin with http:// or https://, but is ${url}.`);
  }
  return origin + pathname.replace(/\/$/, '');
}

/**
 * Why a client that has used another node must not move to this one.
 *
 * @param {Identity} identity
 * @param {Identity} used
 */
function differenceOf({ clusterId, epoch, drill }, used) {
  if (drill) return 'It is a drill.';
  if (clusterId !== used.clusterId) return `It belongs to the cluster ${clusterId}, not to ${used.clusterId}.`;
  return epoch < used.epoch ? `It is in epoch ${epoch}, before epoch ${used.epoch}.` : undefined;
}
