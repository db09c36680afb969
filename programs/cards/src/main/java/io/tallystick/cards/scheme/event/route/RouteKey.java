package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.protocol.Id;

/** Names a routed authorisation. Network ids can collide, so the card and acquirer belong to it. */
public record RouteKey(String token, String acquirer, long networkId) {
  private static final int STANS = 999_999;

  /** The {@code user_data_128} of all steps of a card. */
  public static Id tag(String token) {
    return new Ids().of("route/" + token);
  }

  /** Another authorisation of the same card and acquirer. */
  public RouteKey with(long otherNetworkId) {
    return new RouteKey(token, acquirer, otherNetworkId);
  }

  public Id stepId(int step) {
    return id(step, "step");
  }

  public Id holdId(int step) {
    return id(step, "hold");
  }

  public Id voidId(int step) {
    return id(step, "void");
  }

  public Id owedId(int step) {
    return id(step, "owed");
  }

  public Id repaymentId(int step) {
    return id(step, "repayment");
  }

  private Id id(int step, String row) {
    return new Ids()
        .of("route/" + token + '/' + acquirer + '/' + networkId + '/' + step + '/' + row);
  }

  /** The switch's own element 11 for the message of a step: the same on every acceptor. */
  public int stan(int step) {
    return 1 + Math.floorMod(networkId + (token + acquirer).hashCode() + step, STANS);
  }
}
