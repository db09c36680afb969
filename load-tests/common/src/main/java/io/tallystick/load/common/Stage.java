package io.tallystick.load.common;

import java.util.Locale;

/** The stages that a caller waits for, in the order of a request. */
enum Stage {
  AUTHENTICATION("checking the signature or certificate"),
  DECODE("receiving and decoding the body"),
  TO_ACTOR("the way to the account's actor"),
  TO_LEADER("the way to the leader"),
  INGRESS("waiting for a batch in the ingress ring"),
  LOG_FSYNC("the leader's own fsync"),
  LOG_MAJORITY("the further wait for a majority"),
  APPLY("applying the batch to the ledger"),
  RESPONSE("the way back");

  private final String meaning;

  Stage(String meaning) {
    this.meaning = meaning;
  }

  /** The value of the metric's label {@code stage}. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  String meaning() {
    return meaning;
  }
}
