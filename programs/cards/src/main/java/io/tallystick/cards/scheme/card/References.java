package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordLine;

/**
 * The fields by which a presentment names its authorisation.
 *
 * @param networkId 0 if the field is not 15 digits
 * @param code the authorisation code; may be empty
 * @param rrn may be empty
 */
public record References(long networkId, String code, String rrn) {
  public static final References NONE = new References(0, "", "");

  private static final int NETWORK_ID_DIGITS = 15;

  /** Whether a text has the form of a network id. */
  public static boolean isNetworkId(String text) {
    return text.length() == NETWORK_ID_DIGITS && text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  public static References of(RecordLine line) {
    String networkId = line.field(Field.NETWORK_ID);
    return new References(
        isNetworkId(networkId) ? Long.parseLong(networkId) : 0,
        line.field(Field.AUTHORISATION).strip(),
        line.field(Field.RRN).strip());
  }

  /** The code decides only without an RRN, since terminals give many offline sales the same one. */
  public boolean areOf(CardRequest advice) {
    return rrn.isEmpty()
        ? !code.isEmpty() && code.equals(advice.authorisationCode().strip())
        : rrn.equals(advice.key().rrn().strip());
  }

  public boolean isEmpty() {
    return networkId == 0 && code.isEmpty() && rrn.isEmpty();
  }
}
