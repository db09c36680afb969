package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.WireNames;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The values of element 39. */
public enum ResponseCode {
  APPROVED("00"),
  ISSUER_OVER_LIMIT("05"),
  PARTIALLY_APPROVED("10"),
  ALREADY_ENDED("12"),
  INVALID_AMOUNT("13"),
  UNKNOWN_CARD("14"),
  UNKNOWN_BIN("15"),
  NO_ORIGINAL("25"),
  FORMAT_ERROR("30"),
  UNVERIFIED_DATA("40"),
  LOST_CARD("41"),
  STOLEN_CARD("43"),
  INSUFFICIENT_FUNDS("51"),
  EXPIRED_CARD("54"),
  OTHER_CURRENCY("57"),
  ACQUIRER_NOT_PERMITTED("58"),
  SUSPECTED_FRAUD("59"),
  FROZEN_CARD("62"),
  LEDGER_UNAVAILABLE("91"),
  DUPLICATE_KEY("94"),
  SYSTEM_ERROR("96");

  private static final Map<String, ResponseCode> BY_DIGITS =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(code -> code.digits, code -> code));

  private final String digits;

  ResponseCode(String digits) {
    this.digits = digits;
  }

  public static Optional<ResponseCode> of(String digits) {
    return Optional.ofNullable(BY_DIGITS.get(digits));
  }

  public String digits() {
    return digits;
  }

  public boolean isApproval() {
    return this == APPROVED || this == PARTIALLY_APPROVED;
  }

  /** For people, such as {@code 51 insufficient funds}. */
  public String text() {
    return digits + ' ' + WireNames.of(this).replace('_', ' ');
  }

  /** The same where cards may be routed, so that 91 can be the issuer's failure. */
  public String routedText() {
    return this == LEDGER_UNAVAILABLE ? digits + " issuer or ledger unavailable" : text();
  }
}
