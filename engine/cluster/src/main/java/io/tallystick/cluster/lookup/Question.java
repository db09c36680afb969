package io.tallystick.cluster.lookup;

/**
 * A question to a replica.
 *
 * @param what the type: a transfer or account by id, or a ledger by code
 * @param code only for a ledger, otherwise null
 */
record Question(What what, long idHigh, long idLow, String code) {
  /** Types of questions. The numbers are sent to other nodes and never reused. */
  enum What {
    TRANSFER(1),
    ACCOUNT(2),
    LEDGER(3);

    private final int number;

    What(int number) {
      this.number = number;
    }

    int number() {
      return number;
    }
  }

  static Question transfer(long idHigh, long idLow) {
    return new Question(What.TRANSFER, idHigh, idLow, null);
  }

  static Question account(long idHigh, long idLow) {
    return new Question(What.ACCOUNT, idHigh, idLow, null);
  }

  static Question ledger(String code) {
    return new Question(What.LEDGER, 0, 0, code);
  }
}
