package io.tallystick.cards.scheme.file;

import io.tallystick.program.ledger.Codes;
import java.util.Optional;

/**
 * Kinds of transactions, and who pays whom for each. A reversal moves the same money back. Records,
 * totals, reversals, statements and fees all read this table.
 *
 * <p>A new kind requires an unused code in {@code Codes}, a constant here, and a row each in {@code
 * FileClearingTest} and docs/cards/specification/files.md.
 */
public enum Kind {
  SALE(Codes.CARD_PRINCIPAL, Payer.ISSUER, Payer.ACQUIRER),
  REFUND(Codes.CARD_REFUND, Payer.ACQUIRER, Payer.ISSUER),
  /** The issuer pays interchange, too: the acquirer's cash machine served the issuer's customer. */
  CASH(Codes.CARD_CASH, Payer.ISSUER, Payer.ISSUER);

  /** The names in files and tables. */
  public static final WireNames<Kind> NAMES = new WireNames<>(Kind.class);

  private static final Kind[] ALL = values();

  private final int code;
  private final Payer payer;
  private final Payer interchangePayer;
  private final String wireName = WireNames.of(this);

  Kind(int code, Payer payer, Payer interchangePayer) {
    this.code = code;
    this.payer = payer;
    this.interchangePayer = interchangePayer;
  }

  /** Code of the transfer that moves the amount. */
  public int code() {
    return code;
  }

  /** The member that pays the amount. */
  public Payer payer() {
    return payer;
  }

  /** The member that pays interchange. */
  public Payer interchangePayer() {
    return interchangePayer;
  }

  /** Whether the trailer counts it among the debits, unless it is reversed. */
  public boolean isDebit() {
    return payer == Payer.ISSUER;
  }

  /** The kind with a transfer code. */
  public static Optional<Kind> ofCode(int code) {
    for (Kind kind : ALL) {
      if (kind.code == code) {
        return Optional.of(kind);
      }
    }
    return Optional.empty();
  }

  /**
   * The kind with the longest common prefix. So totals count a misspelt kind as its sender did, and
   * only the record is rejected, not the file.
   */
  static Kind nearest(byte[] text, int from, int to) {
    Kind nearest = SALE;
    int longest = 0;
    for (Kind kind : ALL) {
      int shared = 0;
      int end = Math.min(to - from, kind.wireName.length());
      while (shared < end && text[from + shared] == kind.wireName.charAt(shared)) {
        shared++;
      }
      if (shared > longest) {
        nearest = kind;
        longest = shared;
      }
    }
    return nearest;
  }
}
