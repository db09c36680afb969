package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.error.ProtocolError;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The parts of a transfer that concern an escrow; each is empty if it does not apply. A hold has an
 * agent or a condition, and the post of a hash lock has a fulfilment.
 *
 * @param agent the account whose owner decides
 * @param condition the SHA-256 of the fulfilment's bytes, as 64 hex digits
 * @param fulfilment 32 secret bytes, as 64 hex digits
 */
public record EscrowTerms(String agent, String condition, String fulfilment) {
  private static final Pattern HEX = Pattern.compile("([0-9a-fA-F]{64})?");

  /** The terms of a transfer that concerns no escrow. */
  public static final EscrowTerms NONE = new EscrowTerms("", "", "");

  /**
   * @throws TallystickException {@code value_invalid} (INVALID), with the field
   */
  public EscrowTerms {
    condition = hex("condition", condition);
    fulfilment = hex("fulfilment", fulfilment);
  }

  private static String hex(String field, String text) {
    if (!HEX.matcher(text).matches()) {
      throw ProtocolError.VALUE_INVALID.field(field, null, "32 bytes as 64 hex digits");
    }
    return text.toLowerCase(Locale.ROOT);
  }

  /** The condition that a fulfilment meets; both are 64 hex digits. */
  public static String conditionOf(String fulfilment) {
    byte[] secret = HexFormat.of().parseHex(hex("fulfilment", fulfilment));
    return HexFormat.of().formatHex(Escrows.conditionOf(secret).toBytes());
  }

  /** Whether they make a hold an escrow. */
  public boolean isEscrow() {
    return !agent.isEmpty() || !condition.isEmpty();
  }
}
