/**
 * Linked transfers that debit guarded accounts. The node that receives them collects a grant from
 * the actor of each debited account, and submits the transfers with all grants at once.
 *
 * <p>Uses {@code account}, {@code settlement} and {@code cluster.wire}. A grant is returned only
 * when the transfers can no longer settle with it, so no limit is overspent.
 */
package io.tallystick.account.chain;
