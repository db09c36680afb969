package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.WireNames;

/** Whether a card may be used. A block stops authorisations, but never clearing. */
public enum CardStatus {
  ACTIVE(ResponseCode.APPROVED),
  FROZEN(ResponseCode.FROZEN_CARD),
  LOST(ResponseCode.LOST_CARD),
  STOLEN(ResponseCode.STOLEN_CARD);

  public static final WireNames<CardStatus> NAMES = new WireNames<>(CardStatus.class);

  private final ResponseCode response;

  CardStatus(ResponseCode response) {
    this.response = response;
  }

  public ResponseCode response() {
    return response;
  }
}
