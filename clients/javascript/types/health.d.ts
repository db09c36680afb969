/** What the readiness probes of one node have shown. A question starts a probe if one is due, and never waits. */
export class Health {
    /** @param {() => Promise<boolean>} probe */
    constructor(probe: () => Promise<boolean>);
    /** Set when the client leaves the node for a failed probe, and cleared when it passes one. */
    isAvoided: boolean;
    /** How often that has happened. A call ends when the number changes. */
    departures: number;
    isReady(): boolean;
    /** A node also counts as failed while its probe is overdue. A late response still clears it. */
    hasFailed(): boolean;
    refresh(): void;
    #private;
}
