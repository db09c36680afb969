/** Limits the number of concurrent tasks. The others wait, and start in the order of their arrival. */
export class Turns {
    /** @param {number} count */
    constructor(count: number);
    /**
     * @param {number} timeoutMs
     * @returns {Promise<boolean>} false after the timeout; if true, the caller must call `release`
     */
    acquire(timeoutMs: number): Promise<boolean>;
    release(): void;
    #private;
}
