package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import java.util.List;

/**
 * Ties an issuer's answer to the message that it was sent.
 *
 * @param step {@link #NO_STEP} if the switch has assigned the STAN, which then stands for the step
 * @param bin element 32 without the zeros or spaces with which a host may pad it
 */
record Trace(String issuer, long networkId, long step, long stan, String bin, String rrn) {
  static final int STEP_DIGITS = 6;
  private static final int NO_STEP = -1;

  static Trace of(RouteKey key, RoutedRequest request) {
    return of(
        key,
        request.way().hasSteps() ? request.step() : NO_STEP,
        request.stan(key),
        request.message());
  }

  static Trace of(MessageOwed owed) {
    return of(
        owed.key(),
        owed.hasSteps() && !owed.isReversal() ? owed.step() : NO_STEP,
        owed.stan(),
        owed.message());
  }

  private static Trace of(RouteKey key, int step, String stan, RoutedMessage message) {
    return new Trace(
        message.issuer(),
        key.networkId(),
        step,
        Long.parseLong(stan),
        unpadded(message.origin().bin()),
        message.origin().rrn().strip());
  }

  /** An answer without a step is taken for that to the first message. */
  static Trace of(String issuer, ReceivedMessage answer) {
    return new Trace(
        issuer,
        answer.number(Elements.NETWORK_ID),
        Math.max(0, answer.number(answer.dialect().stepElement(), 0, STEP_DIGITS)),
        answer.number(Elements.STAN),
        unpadded(answer.text(Elements.ACQUIRER)),
        answer.text(Elements.RRN).strip());
  }

  /** The messages that an answer may belong to. It does not show who has assigned its STAN. */
  List<Trace> candidates() {
    return List.of(this, new Trace(issuer, networkId, NO_STEP, stan, bin, rrn));
  }

  private static String unpadded(String bin) {
    String digits = bin.strip();
    int from = 0;
    while (digits.startsWith("0", from)) {
      from++;
    }
    return digits.substring(from);
  }
}
