const SILENT_AFTER_MS = 1_000;
const READY_VALID_MS = 1_000;

/** Short, so that the end of an election is noticed soon. */
const FAILED_PAUSE_MS = 200;

/** What the readiness probes of one node have shown. A question starts a probe if one is due, and never waits. */
export class Health {
  #probe;
  #passed = false;
  #dueMs = -Infinity;

  /** Infinite while no probe is in progress. */
  #startedMs = Infinity;

  /** Set when the client leaves the node for a failed probe, and cleared when it passes one. */
  isAvoided = false;

  /** How often that has happened. A call ends when the number changes. */
  departures = 0;

  /** @param {() => Promise<boolean>} probe */
  constructor(probe) {
    this.#probe = probe;
  }

  isReady() {
    this.refresh();
    return this.#passed && performance.now() < this.#dueMs;
  }

  /** A node also counts as failed while its probe is overdue. A late response still clears it. */
  hasFailed() {
    this.refresh();
    const nowMs = performance.now();
    return nowMs - this.#startedMs >= SILENT_AFTER_MS || (!this.#passed && nowMs < this.#dueMs + SILENT_AFTER_MS);
  }

  refresh() {
    if (this.#startedMs !== Infinity || performance.now() < this.#dueMs) return;
    this.#startedMs = performance.now();
    this.#probe().catch(() => false).then((passed) => {
      this.#startedMs = Infinity;
      this.#passed = passed;
      this.#dueMs = performance.now() + (passed ? READY_VALID_MS : FAILED_PAUSE_MS);
      if (passed) this.isAvoided = false;
    });
  }
}
