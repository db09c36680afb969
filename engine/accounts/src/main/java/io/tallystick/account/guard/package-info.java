/**
 * The actor of a guarded account: it restores the policy, claims the account in the ledger, grants
 * debits, and collects approvals.
 *
 * <p>Uses {@code account.policy}, {@code account.approval}, {@code account.chain} and {@code
 * account.journal}. The actor grants nothing before the ledger has applied its claim. If the
 * outcome of a grant is unknown, it submits a new claim, which invalidates all earlier grants. So
 * two actors never spend the same limit.
 */
package io.tallystick.account.guard;
