/** Members' balances and short limits on the ledger as of one moment. */
package io.tallystick.fx.club.position;
