/**
 * Trade capture over FIX 4.4 and 5.0 SP2, on QuickFIX/J. Each session has its own connector and
 * thread. One further thread applies the reports of all sessions through a desk of its own, so
 * settlement does not delay acknowledgements.
 *
 * <p>Invariants: a session reports only for the member of its row in {@code fix-sessions}. Its
 * stored sequence number passes a report only after the ledger has it or the task of its refusal,
 * and a resent report is a repeat.
 */
package io.tallystick.fx.formats.fix;
