// Chooses the node for each request.
import { NothingEntered } from './errors.js';
import { Health } from './health.js';
import { Silence } from './watch.js';

export const IDENTITY = '/v1/identity';
const PROBE_AFTER_MS = 1_000;

/** Shorter after a failure: the next node may be the silent leader that caused it. */
const NEXT_NODE_PROBED_AFTER_MS = 250;

/** @typedef {{clusterId: string, epoch: number, drill: boolean}} Identity the ledger that a node or gateway serves */

/** @typedef {string | URL | (string | URL)[]} Urls one, or several nodes of a ledger: an array, or separated by commas */

/** @param {any} found */
export const isIdentity = (found) => typeof found.clusterId === 'string' && typeof found.epoch === 'number';

/** Stays with a node until it fails, and checks the identity of the next. A single URL is never checked. */
export class Nodes {
  #bases;
  #health;
  #current = 0;
  #isChecked = false;

  /** @type {Identity | undefined} */
  #used;

  /** @type {Set<string>} */
  #ofOtherLedgers = new Set();

  /**
   * @param {Urls} urls
   * @param {(base: string) => Promise<boolean>} probe whether a node is ready
   */
  constructor(urls, probe) {
    this.#bases = [...new Set((Array.isArray(urls) ? urls : String(urls).split(/\s*,\s*(?=https?:\/\/)/)).map(baseOf))];
    if (this.#bases.length === 0) throw new TypeError('At least one URL is required.');
    /** @readonly */
    this.areSeveral = this.#bases.length > 1;
    /** @readonly */
    this.count = this.#bases.length;
    this.#health = Object.fromEntries(this.#bases.map((base) => [base, new Health(() => probe(base))]));
  }

  /** @param {(base: string) => Promise<Identity>} identify */
  async choose(identify) {
    if (!this.areSeveral || this.#isChecked) return this.#bases[this.#current];
    for (const health of Object.values(this.#health)) if (health.isAvoided) health.refresh();
    const failures = [];
    const untried = new Set(this.#bases);
    while (untried.size > 0) {
      const candidates = this.#inTurn().filter((one) => untried.has(one));
      const base = candidates.find((one) => !this.#health[one].isAvoided) ?? candidates[0];
      untried.delete(base);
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
   * Ends an attempt once any call has left its node for a failed probe, or after a quiet time.
   *
   * @param {string} base
   * @param {number} resendAfterMs
   * @returns {import('./watch.js').Watch}
   */
  watch(base, resendAfterMs) {
    const health = this.#health[base];
    const { departures } = health;
    const probeAfterMs = this.#used && !this.#isChecked ? NEXT_NODE_PROBED_AFTER_MS : PROBE_AFTER_MS;
    return (quietMs) => {
      if (this.areSeveral && quietMs >= probeAfterMs && health.hasFailed()) this.#avoidIfReplaceable(base);
      if (health.departures !== departures) return new Silence('node', 'the node is silent or not ready, while another is ready');
      return quietMs >= resendAfterMs ? new Silence('connection', `nothing arrived for ${resendAfterMs} ms`) : undefined;
    };
  }

  /** @param {string} failed */
  #avoidIfReplaceable(failed) {
    const ready = this.#inTurn().find((base) => base !== failed && !this.#ofOtherLedgers.has(base) && this.#health[base].isReady());
    if (ready === undefined) return;
    this.#health[failed].isAvoided = true;
    this.#health[failed].departures++;
    if (this.#isChecked && failed !== this.#bases[this.#current]) return;
    this.#current = this.#bases.indexOf(ready);
    this.#isChecked = false;
  }

  #inTurn() {
    return [...this.#bases.slice(this.#current), ...this.#bases.slice(0, this.#current)];
  }

  /**
   * @param {string} base
   * @param {Identity} identity
   */
  #adopt(base, identity) {
    const difference = differenceOf(identity, this.#used ?? identity);
    if (difference) {
      this.#ofOtherLedgers.add(base);
      throw new NothingEntered('ledger_differs', difference, { retryAfterMs: 0 });
    }
    this.#ofOtherLedgers.delete(base);
    this.#health[base].isAvoided = false;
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
