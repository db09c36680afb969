package io.tallystick.fx.trades.tables;

import io.tallystick.fx.trades.book.TradeView;
import java.util.List;

/** The rules for new tables in which the kinds of desk differ. */
public interface TablePolicy {
  /** The aggregate limits that differ from those in force. */
  List<LimitChange> aggregateLimits(NewTables fresh);

  /** The name of an aggregate limit in a stored request. */
  String aggregateName();

  /** The short limits that differ from those on the ledger. Fails with {@code limit_in_use}. */
  List<LimitChange> shortLimits();

  /** Whether the tables must keep the banks and currencies of a trade. */
  boolean needsRows(TradeView trade);
}
