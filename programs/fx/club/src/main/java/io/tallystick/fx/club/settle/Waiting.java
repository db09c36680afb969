package io.tallystick.fx.club.settle;

import io.tallystick.fx.trades.book.TradeId;

/**
 * A matched trade that cannot settle yet.
 *
 * @param trade the side that was captured first
 * @param match the other side
 * @param bank the member whose test fails
 * @param reason name of the test, or a code such as {@code rate_missing}
 * @param currency USD, or the currency whose limit is tested; empty where there is none
 * @param missing shortfall in minor units, in US cents for the two aggregate tests; 0 if none
 */
public record Waiting(
    TradeId trade, TradeId match, String bank, String reason, String currency, long missing) {}
