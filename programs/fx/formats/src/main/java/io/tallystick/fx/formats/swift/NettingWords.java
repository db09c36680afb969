package io.tallystick.fx.formats.swift;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds netting in the free text of a confirmation. Every form of the word NET counts, unless its
 * context shows another meaning: a trade that is refused by mistake is sent again, but one that is
 * accepted by mistake settles twice.
 */
final class NettingWords {
  private static final String SETTLE = "(?:SETT?L[A-Z]{0,6}|SETT|STL[A-Z]{0,3}|PAY(?:MENTS?)?|PMT)";
  private static final String KIND =
      "(?:FX|CLS|(?:BI|MULTI)(?:LAT(?:ERAL(?:LY)?)?)?|" + SETTLE + ")";

  /** Also joined to a term of settlement, as in FXNET, but not within BARNET or NETHERLANDS. */
  private static final String NET =
      "\\b" + KIND + "?NET(?:S|T|T?ED|T?ING|TABLE)?(?:" + SETTLE + "|BASIS)?\\b";

  private static final Pattern WORD = Pattern.compile(NET);

  /** Such as NO NET SETTLEMENT, NOT TO BE NETTED, or NETTING DOES NOT APPLY. */
  private static final Pattern DENIAL =
      Pattern.compile(
          "\\b(?:NO|NOT|NON|NEVER|WITHOUT)[ -](?:(?:TO|BE|FOR|SUBJECT|"
              + KIND
              + ") ){0,4}"
              + NET
              + ('|' + NET + "(?: " + SETTLE + ")?")
              + "(?: (?:DOES|IS|WILL|SHALL))?(?: NOT (?:APPL|ALLOWED|AGREED)|[:=] ?NO?$)",
          Pattern.MULTILINE);

  /** Terms that say nothing about the payment, and the domain of a mail address. */
  private static final Pattern OTHER_MEANING =
      Pattern.compile(
          "\\b(?:CLOSE[ -]?OUT|MASTER)\\sNETTING\\b|\\bNET OF (?:CHARGES|FEES|TAX)|(?:@|\\(AT\\))[A-Z0-9.-]{1,64}");

  /** Says how to pay, whatever name follows. */
  private static final Pattern INSTRUCTION =
      Pattern.compile(
          "\\b" + KIND + "[ :-]+(?:(?:BY|VIA) )?" + NET + "|" + NET + "[ -]+" + SETTLE + "\\b");

  /** Such as JAPAN NET BANK, NETS DENMARK A/S or 5 NET STREET. */
  private static final Pattern NAME =
      Pattern.compile(
          "\\bNET[ST]?[ -](?:(?!WITH|THRU|THROUGH|FROM|BASIS)[A-Z]{4,20} )?"
              + "(?:BANK|BANCO|BANQUE|TRUST|LTD|LIMITED|PLC|INC|AG|SA|A/S|GMBH"
              + "|STREET|ST|ROAD|RD|LANE|AVENUE|SQUARE|HOUSE|TOWER|PLAZA|BUILDING|CENTER|CENTRE)\\b");

  private NettingWords() {}

  /** Whether the value of a field says that the trade is netted. */
  static boolean occurIn(String value) {
    // Two slashes continue the previous line of a narrative.
    String text =
        value
            .toUpperCase(Locale.ROOT)
            .replace("\r", "")
            .replace("\n//", " ")
            .replaceAll("[ _]+", " ");
    String rest = without(OTHER_MEANING, without(DENIAL, text));
    return INSTRUCTION.matcher(rest).find() || WORD.matcher(without(NAME, rest)).find();
  }

  private static String without(Pattern phrase, String text) {
    return phrase.matcher(text).replaceAll("/");
  }
}
