package io.tallystick.account.cluster;

import io.tallystick.account.AccountMessage;
import java.util.List;

/** The coordinator is about to hand off these shards of ordinary accounts. */
record ShardsMoving(List<Integer> shards) implements AccountMessage, ShardWatch.Message {}
