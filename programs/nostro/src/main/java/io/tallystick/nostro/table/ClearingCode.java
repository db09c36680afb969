package io.tallystick.nostro.table;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bank's number in a national clearing system. An MT writes it as {@code //FW021000021}, and ISO
 * 20022 as the member 021000021 of the system USABA.
 */
public record ClearingCode(Scheme scheme, String member) {
  private static final int[] ROUTING_WEIGHTS = {3, 7, 1};

  /** Named by their codes in ISO 20022's external list of clearing systems. */
  public enum Scheme {
    ATBLZ("AT", "[0-9]{5}"),
    AUBSB("AU", "[0-9]{6}"),
    CACPA("CC", "[0-9]{9}"),
    CHBCC("SW", "[0-9]{3,5}"),
    CHSIC("SW", "[0-9]{6}"),
    CNAPS("CN", "[0-9]{12,14}"),
    DEBLZ("BL", "[0-9]{8}"),
    ESNCC("ES", "[0-9]{8,9}"),
    GBDSC("SC", "[0-9]{6}"),
    GRBIC("GR", "[0-9]{7}"),
    HKNCC("HK", "[0-9]{3}"),
    IENCC("IE", "[0-9]{6}"),
    INFSC("IN", "[A-Z0-9]{11}"),
    ITNCC("IT", "[0-9]{10}"),
    NZNCC("NZ", "[0-9]{6}"),
    PLKNR("PL", "[0-9]{8}"),
    PTNCC("PT", "[0-9]{8}"),
    USABA("FW", "[0-9]{9}"),
    USPID("CP", "[0-9]{4}"),
    ZANCC("ZA", "[0-9]{6}");

    private final String prefix;
    private final Pattern form;

    Scheme(String letters, String member) {
      this.prefix = "//" + letters;
      this.form = Pattern.compile(prefix + member);
    }
  }

  /**
   * Reads the form of an MT, ignoring blanks and hyphens. Empty for an unknown system, a wrong
   * length or a wrong check digit.
   */
  public static Optional<ClearingCode> parse(String text) {
    String plain = text.replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
    return Stream.of(Scheme.values())
        .filter(scheme -> scheme.form.matcher(plain).matches())
        .map(scheme -> new ClearingCode(scheme, plain.substring(scheme.prefix.length())))
        .filter(code -> code.scheme != Scheme.USABA || isRoutingNumber(code.member))
        .findFirst();
  }

  private static boolean isRoutingNumber(String digits) {
    int sum = 0;
    for (int at = 0; at < digits.length(); at++) {
      sum += (digits.charAt(at) - '0') * ROUTING_WEIGHTS[at % ROUTING_WEIGHTS.length];
    }
    return sum % 10 == 0;
  }

  /** As an MT writes it, and as tables and orders store it. */
  public String text() {
    return scheme.prefix + member;
  }
}
