export { Client } from "./client.js";
export * from "./types.js";
export type Key = import("./signer.js").Key;
export type Options = import("./client.js").Options;
export { NothingEntered, OutcomeUnknown, TallystickError } from "./errors.js";
export { readKey, signRequest } from "./signer.js";
export { agentDecision, chain, hold, internalId, postHold, voidHold } from "./transfers.js";
export { jsonData, minorUnits } from "./wire.js";
