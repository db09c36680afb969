package io.tallystick.cards.scheme.ledger;

import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;

/**
 * Ids of transfers: the first 16 bytes of SHA-256 over {@code cards:} and a key for the business
 * event.
 */
public final class Ids {
  private final KeyedIds ids = new KeyedIds("cards:");

  /** The id of a key such as {@code mark/7}. */
  public Id of(String key) {
    return ids.of(key);
  }

  /**
   * The id of a key for an attempt, since refusals may have used up earlier ids.
   *
   * @param attempt from 0, which is the id of the key itself
   */
  public Id of(String key, int attempt) {
    return of(attempt == 0 ? key : "again/" + attempt + '/' + key);
  }

  /** The first 128 bits of SHA-256 over a text. */
  public Id digest(String text) {
    return ids.digest(text);
  }

  /** An accepted file. */
  public Id file(String member, int sequence) {
    return of("file/" + member + '/' + sequence);
  }

  /** A leg of a presentment; {@code cycle} distinguishes reversals from their originals. */
  public Id presentment(String arn, String cycle, int attempt, int leg) {
    return of("p/" + arn + '/' + cycle + '/' + attempt + '/' + leg);
  }

  /** The mark after the last transfer of a file. */
  public Id fileFinished(String member, int sequence) {
    return of("file-finished/" + member + '/' + sequence);
  }

  /**
   * A file's scheme fee.
   *
   * @param attempt from 0; a refusal may use up an id
   */
  public Id schemeFee(String file, String rule, String payer, String currency, int attempt) {
    String first = "fee/" + file + '/' + rule + '/' + payer + '/' + currency;
    return of(attempt == 0 ? first : first + '/' + attempt);
  }

  /** A leg of a settlement. */
  public Id settlement(int window, String currency, int number, String member, int attempt) {
    return of("settle/" + window + '/' + currency + '/' + number + '/' + member, attempt);
  }

  /** A pay-in. */
  public Id payIn(String member, String currency, String reference, int attempt) {
    return of("fund/" + member + '/' + currency + '/' + reference, attempt);
  }

  /**
   * An acquirer's turn, from 1. A chain of refunds or a pay-out takes the next one, so it fails if
   * another has used the acquirer's headroom since it was read.
   */
  public Id refundTurn(String member, int number) {
    return of("refund-turn/" + member + '/' + number);
  }
}
