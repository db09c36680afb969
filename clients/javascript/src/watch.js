// Ends an exchange that makes no progress.
import { NoResponse } from './transport.js';

const TICK_MS = 50;

/** @typedef {(quietMs: number) => Silence | undefined} Watch decides by the time without progress whether to give up */

/** The client ended an attempt before its timeout, because another one is likely to succeed. */
export class Silence extends Error {
  /**
   * @param {'node' | 'connection'} suspect
   * @param {string} message
   */
  constructor(suspect, message) {
    super(message);
    this.suspect = suspect;
  }
}

/**
 * What fell silent, if that caused the failure.
 *
 * @param {unknown} failure
 */
export const silenceOf = (failure) => (failure instanceof Error && failure.cause instanceof Silence ? failure.cause.suspect : undefined);

/**
 * Fails with {@link NoResponse}.
 *
 * @param {import('./transport.js').Transport} transport
 * @param {import('./transport.js').Request} request
 * @param {Watch} watch
 */
export async function sendWatched(transport, request, watch) {
  const ending = new AbortController();
  let progressMs = performance.now();
  const timer = setInterval(() => {
    const silence = watch(performance.now() - progressMs);
    if (silence) ending.abort(silence);
  }, TICK_MS);
  try {
    return await transport({ ...request, signal: ending.signal, onProgress: () => { progressMs = performance.now(); } });
  } catch (failure) {
    const lost = failure instanceof NoResponse ? failure : new NoResponse('sent', failure);
    throw ending.signal.aborted ? new NoResponse(lost.stage, ending.signal.reason) : lost;
  } finally {
    clearInterval(timer);
  }
}
