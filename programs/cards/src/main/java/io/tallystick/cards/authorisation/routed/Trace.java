package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;

/**
 * Ties an issuer's answer to the message that it was sent.
 *
 * @param stan assigned by the switch, so that acquirers' own numbers cannot collide
 * @param bin element 32 without the zeros or spaces with which a host may pad it
 */
record Trace(String issuer, long networkId, long stan, String bin, String rrn) {
  static Trace of(RouteKey key, int step, RoutedMessage message) {
    return new Trace(
        message.issuer(),
        key.networkId(),
        key.stan(step),
        unpadded(message.origin().bin()),
        message.origin().rrn().strip());
  }

  static Trace of(String issuer, ReceivedMessage answer) {
    return new Trace(
        issuer,
        answer.number(Elements.NETWORK_ID),
        answer.number(Elements.STAN),
        unpadded(answer.text(Elements.ACQUIRER)),
        answer.text(Elements.RRN).strip());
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
