package io.tallystick.cards.scheme.file;

import io.tallystick.base.ErrorCode;

/**
 * A record that is not cleared. It does not quote the rejected value, since a misplaced field may
 * contain a card number.
 *
 * @param line the line in its file, from 1
 * @param arn the acquirer reference number, or empty
 * @param field name of the field at fault
 * @param code stable name of the rule
 * @param text description of the rule
 */
public record Rejection(int line, String arn, String field, String code, String text)
    implements Judged {
  /** Rejects a valid record. */
  public static Rejection of(Presentment presentment, Field field, ErrorCode code, String text) {
    return new Rejection(
        presentment.line(), presentment.arn(), field.wireName(), code.code(), text);
  }
}
