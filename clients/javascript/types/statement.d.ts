/**
 * Reads a statement.
 *
 * @param {Bytes} bytes
 * @returns {Promise<Statement>}
 * @throws Error if it is not what the ledger says that it is, so that nothing else is ever signed
 */
export function readStatement(bytes: Bytes): Promise<Statement>;
export type Bytes = import("./signer.js").Bytes;
/**
 * ids are internal ids, `0x…`
 */
export type Statement = {
    /**
     * whose policy requires the approval
     */
    account: string;
    kind: "transfer" | "policy" | "chain";
    /**
     * of the waiting request
     */
    id: string;
    /**
     * `amount` is null if a post takes the whole hold
     */
    transfers?: {
        id: string;
        debit: string;
        credit: string;
        amount: bigint | null;
        pending: string;
        data128: string;
        data64: bigint;
        data32: number;
        resolves: boolean;
        agent: string | undefined;
        condition: string | undefined;
        timeout: number;
        ledger: string;
        code: number;
        flags: string[];
    }[] | undefined;
    /**
     * a limit of 2^63-1 means none
     */
    policy?: {
        keyNames?: {
            [k: string]: string;
        } | undefined;
        version: bigint;
        distinctParticipants: boolean;
        frozen: boolean;
        transferMax: bigint;
        windows: {
            seconds: bigint;
            amountMax: bigint;
            countMax: bigint;
        }[];
        counterparties: string[];
        approvers: string[];
        approvals: number;
        approvalsAbove: bigint;
        approvalSeconds: bigint;
        changeApprovals: number;
    } | undefined;
};
