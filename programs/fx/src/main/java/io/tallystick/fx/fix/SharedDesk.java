package io.tallystick.fx.fix;

import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.Capture;
import java.util.List;
import java.util.function.Predicate;

/** The desk as the sessions of one gateway use it. Calls block until their work is done. */
interface SharedDesk {
  /** The tables in force. */
  DeskRules rules();

  /** Returns once the ledger has the messages. After a failure their outcome is unknown. */
  List<Capture> apply(List<TradeMessage> messages);

  /** Open trades and those of the latest closed value dates, in order of capture. */
  List<TradeView> trades(Predicate<TradeView> criteria);
}
