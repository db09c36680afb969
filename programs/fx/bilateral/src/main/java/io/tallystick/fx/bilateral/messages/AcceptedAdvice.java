package io.tallystick.fx.bilateral.messages;

import io.tallystick.fx.bilateral.event.AdviceEvent;
import io.tallystick.fx.formats.file.AdviceReceiver;
import io.tallystick.fx.formats.file.CapturedFile.Row;
import io.tallystick.fx.trades.book.TradeState;
import java.util.Optional;

/** A counterparty's MT370 in a file that is being captured. */
record AcceptedAdvice(IncomingAdvices incoming, AdviceEvent event)
    implements AdviceReceiver.Accepted {
  @Override
  public String sender() {
    return event.counterparty();
  }

  @Override
  public String text() {
    return event.text();
  }

  @Override
  public boolean record() {
    return incoming.record(event);
  }

  /** An advice is matched if it agrees a net, and alleged until then. */
  @Override
  public Row row(long line) {
    String name = event.counterparty() + '/' + event.reference();
    if (!(event instanceof AdviceEvent.Received received)) {
      return new Row(
          line, name, Optional.of(TradeState.CANCELLED), "", "", "the netting advice is cancelled");
    }
    String advice = "netting advice that we " + received.amount().directed();
    if (incoming.isCancelled(received)) {
      String text = advice + ": it does not count, since it is already cancelled or replaced";
      return new Row(line, name, Optional.of(TradeState.CANCELLED), "", "", text);
    }
    return incoming
        .agreedBy(received)
        .map(
            net ->
                new Row(
                    line,
                    name,
                    Optional.of(TradeState.MATCHED),
                    net.name().toString(),
                    "",
                    advice + ": agrees with " + net.name()))
        .orElseGet(
            () ->
                new Row(
                    line,
                    name,
                    Optional.of(TradeState.ALLEGED),
                    "",
                    "",
                    advice + ": no net waits for an advice of this amount"));
  }
}
