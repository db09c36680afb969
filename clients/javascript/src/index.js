export { Client } from './client.js';
export { NothingEntered, OutcomeUnknown, TallystickError } from './errors.js';
export { readKey, signRequest } from './signer.js';
export { agentDecision, chain, hold, internalId, postHold, voidHold } from './transfers.js';
export * from './types.js';
export { jsonData, minorUnits } from './wire.js';

/** @typedef {import('./signer.js').Key} Key */
/** @typedef {import('./client.js').Options} Options */
