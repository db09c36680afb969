package com.example.wallet;

/** A request that booked nothing. Its message is the ledger's result, or the service's own code. */
final class Refusal extends RuntimeException {
  private final boolean isFinal;

  /**
   * @param isFinal whether no copy of the request can book. Only then may the customer pay another
   *     way
   */
  Refusal(String code, boolean isFinal) {
    super(code);
    this.isFinal = isFinal;
  }

  boolean isFinal() {
    return isFinal;
  }
}
