package io.tallystick.cards.scheme.file;

import java.time.LocalDate;

/**
 * A valid record.
 *
 * @param line the line in its file, from 1
 * @param arn acquirer reference number, 23 digits
 * @param kind sale, refund or cash
 * @param reversal whether it reverses an earlier record of that kind
 * @param card the card's tokens
 * @param amount minor units, 1 to {@link Tcf#AMOUNT_MAX}
 * @param currency three letters
 * @param date local date of the transaction
 * @param mcc merchant category code, 0 to 9999
 * @param country the merchant's country, two letters
 * @param entry how the card was read
 * @param product the acquirer's name of the product; may be empty
 * @param originalArn the ARN of the original transaction; may be empty
 * @param note the whole record with the token in place of the card number: up to 1,024 bytes of
 *     UTF-8
 */
public record Presentment(
    int line,
    String arn,
    Kind kind,
    boolean reversal,
    SealedCard card,
    long amount,
    String currency,
    LocalDate date,
    int mcc,
    String country,
    Entry entry,
    String product,
    String originalArn,
    String note)
    implements Judged {
  /**
   * The ARN of the reversed transaction: the original ARN if stated, otherwise the record's own.
   */
  public String reversedArn() {
    return originalArn.isEmpty() ? arn : originalArn;
  }

  /** The ARN from which the ids of its transfers derive. */
  public String keyArn() {
    return reversal ? reversedArn() : arn;
  }

  /** All its fields, including those that no component has. */
  public RecordLine fields() {
    return new RecordLine(note);
  }

  /** Whether further presentments of its authorisation will follow. */
  public boolean hasMore() {
    return !fields().field(Field.MORE).isEmpty();
  }

  /** The same record with an empty {@code original arn}, also in its note. */
  public Presentment withoutOriginalArn() {
    return with(card, "", fields().with(Field.ORIGINAL_ARN, any -> ""));
  }

  /** The same record with another {@code network id}; 0 for none. */
  public Presentment withNetworkId(long networkId) {
    String text = networkId == 0 ? "" : Long.toString(networkId);
    return with(card, originalArn, fields().with(Field.NETWORK_ID, any -> text));
  }

  public Presentment withoutIssuerToken() {
    return with(new SealedCard(card.token(), "", card.first()), originalArn, note);
  }

  private Presentment with(SealedCard newCard, String newOriginalArn, String newNote) {
    return new Presentment(
        line,
        arn,
        kind,
        reversal,
        newCard,
        amount,
        currency,
        date,
        mcc,
        country,
        entry,
        product,
        newOriginalArn,
        newNote);
  }
}
