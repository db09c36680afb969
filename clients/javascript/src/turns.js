/** Limits the number of concurrent tasks. The others wait, and start in the order of their arrival. */
export class Turns {
  #free;

  /** @type {Set<() => void>} */
  #waiting = new Set();

  /** @param {number} count */
  constructor(count) {
    this.#free = count;
  }

  /**
   * @param {number} timeoutMs
   * @returns {Promise<boolean>} false after the timeout; if true, the caller must call `release`
   */
  async acquire(timeoutMs) {
    if (this.#free > 0) {
      this.#free--;
      return true;
    }
    return new Promise((resolve) => {
      const end = (acquired = true) => {
        clearTimeout(timer);
        this.#waiting.delete(end);
        resolve(acquired);
      };
      const timer = setTimeout(() => end(false), timeoutMs);
      this.#waiting.add(end);
    });
  }

  release() {
    const [next] = this.#waiting;
    if (next) next();
    else this.#free++;
  }
}
