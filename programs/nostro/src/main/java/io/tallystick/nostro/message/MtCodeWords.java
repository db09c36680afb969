package io.tallystick.nostro.message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fields 86 and 72 with code words, such as {@code /CNTP/account/BIC/name/town/} and {@code
 * /REMI/USTD//text}. Only known words count, since remittance text contains slashes too.
 */
final class MtCodeWords {
  private static final Set<String> WORDS =
      Set.of(
          "REMI", "EREF", "KREF", "PREF", "IREF", "MARF", "MREF", "CSID", "CNTP", "PURP", "ULTC",
          "ULTD", "ULTB", "RTRN", "RETN", "REJT", "TRTP", "IBAN", "BBAN", "ACCT", "BIC", "NAME",
          "ADDR", "ORDP", "BENM", "ISDT", "OCMT", "CHGS", "EXCH", "TRCD", "UETR", "SVCL", "TREF",
          "ROC", "RFB", "BNF", "ORDB", "OGB", "OBK", "INS", "ID");

  /** Optional markers between {@code /REMI/} and its text. */
  private static final Pattern TEXT_KIND = Pattern.compile("USTD//?|STRD/(CUR|ISO)/");

  /** Words that begin a party, to which the following account, BIC and name belong. */
  private static final Set<String> PARTIES =
      Set.of("ORDP", "BENM", "ULTC", "ULTD", "ULTB", "ORDB", "OGB", "OBK");

  private static final Set<String> OF_A_PARTY =
      Set.of("IBAN", "BBAN", "ACCT", "BIC", "NAME", "ADDR", "ID");
  private static final List<String> IDENTIFIERS =
      List.of("EREF", "KREF", "PREF", "IREF", "TREF", "ROC", "RFB", "UETR");

  /** Words after which the payer's text follows, so that no later word is certainly the bank's. */
  private static final Set<String> TEXTS = Set.of("REMI", "BNF");

  private static final Pattern PAYER_KEY = Pattern.compile("CNTP|ORDP|(ORDP)?(IBAN|BBAN|ACCT|BIC)");

  private static final Pattern REASON = Pattern.compile("\\b[A-Z]{2}[A-Z0-9]{2}\\b");

  /** By word, after its party's word if it has one. The text before the first has the empty key. */
  private final Map<String, String> values = new HashMap<>();

  private boolean hasPayerInText;
  private boolean hasPayeeInText;
  private boolean isPayerStatedTwice;

  private MtCodeWords() {}

  /** Empty if the field has no code word. */
  static Optional<MtInformation> read(String field, Side side) {
    MtCodeWords words = new MtCodeWords();
    String key = "";
    String party = "";
    int from = 0;
    boolean isInText = false;
    int at = field.indexOf('/');
    while (at >= 0) {
      int end = field.indexOf('/', at + 1);
      String word = end < 0 ? "" : field.substring(at + 1, end);
      boolean isLeadingText =
          from == 0 && field.substring(0, at).chars().anyMatch(Character::isLetter);
      if (side == Side.CREDIT
          && namesPayer(word, party)
          && (isInText || (isLeadingText && OF_A_PARTY.contains(word)))) {
        words.hasPayerInText = true;
        isInText = true;
      } else if (WORDS.contains(word)) {
        words.put(key, field.substring(from, at));
        isInText |= TEXTS.contains(word);
        words.hasPayeeInText |= isInText && word.equals("BENM");
        key = OF_A_PARTY.contains(word) ? party + word : word;
        party = PARTIES.contains(word) ? word : OF_A_PARTY.contains(word) ? party : "";
        from = word.equals("REMI") ? textStart(field, end + 1) : end + 1;
        end = field.indexOf('/', from);
      }
      at = end;
    }
    words.put(key, field.substring(from));
    return from == 0 ? Optional.empty() : Optional.of(words.information(side));
  }

  private void put(String key, String value) {
    String earlier = values.putIfAbsent(key, value);
    isPayerStatedTwice |=
        earlier != null && !earlier.equals(value) && PAYER_KEY.matcher(key).matches();
  }

  private static boolean namesPayer(String word, String party) {
    return word.equals("CNTP")
        || word.equals("ORDP")
        || (OF_A_PARTY.contains(word) && (party.isEmpty() || party.equals("ORDP")));
  }

  /** A reference that the payer wrote may add a second account, in the same form or another. */
  private boolean isPayerAmbiguous() {
    long forms =
        Stream.of(
                first("CNTP"),
                first("ORDP", "ORDPIBAN", "ORDPBBAN", "ORDPACCT", "ORDPBIC", "ORDPNAME"),
                first("IBAN", "BBAN", "ACCT", "BIC"))
            .filter(Optional::isPresent)
            .count();
    return isPayerStatedTwice || forms > 1;
  }

  private static int textStart(String field, int from) {
    Matcher kind = TEXT_KIND.matcher(field).region(from, field.length());
    return kind.lookingAt() ? kind.end() : from;
  }

  private MtInformation information(Side side) {
    Optional<String> returnReason = returnReason();
    Counterparty party = party(side == Side.CREDIT ? "ORDP" : "BENM");
    boolean isAmbiguous = side == Side.CREDIT && isPayerAmbiguous();
    if (isAmbiguous) {
      party = Counterparty.UNKNOWN;
    } else if (party.equals(Counterparty.UNKNOWN)
        && returnReason.isPresent()
        && !(side == Side.CREDIT && hasPayeeInText)) {
      // A return may keep the roles of the original payment.
      party = party(side == Side.CREDIT ? "BENM" : "ORDP");
    }
    List<String> identifiers = new ArrayList<>();
    IDENTIFIERS.forEach(word -> first(word).ifPresent(identifiers::add));
    if (returnReason.isPresent()) {
      // In field 72 of a return, MREF names the message; elsewhere it is a mandate.
      first("MREF").ifPresent(identifiers::add);
    }
    return new MtInformation(
        first("EREF", "ROC").flatMap(References::stated),
        References.of(identifiers),
        party,
        first("REMI", "BNF", "").map(MtInformation::plain).orElse(""),
        returnReason,
        /* isFreeText= */ false,
        isAmbiguous || hasPayerInText);
  }

  private Optional<String> returnReason() {
    for (String word : List.of("RTRN", "RETN", "REJT")) {
      if (values.containsKey(word)) {
        Matcher reason = REASON.matcher(values.get(word));
        return Optional.of(reason.find() ? reason.group() : "");
      }
    }
    return Optional.empty();
  }

  private Counterparty party(String role) {
    if (values.containsKey("CNTP")) {
      String[] parts = (values.get("CNTP") + "///").split("/", -1);
      return MtParty.atBank(parts[0], parts[1], parts[2]);
    }
    Counterparty stated = first(role).map(MtParty::inLine).orElse(Counterparty.UNKNOWN);
    Optional<String> account =
        first(role + "IBAN", role + "BBAN", role + "ACCT", "IBAN", "BBAN", "ACCT");
    Optional<String> name = first(role + "NAME", "NAME");
    Counterparty party =
        MtParty.atBank(
            stated.account().isEmpty() ? account.orElse("") : stated.account(),
            first(role + "BIC", "BIC").orElse(""),
            name.orElse(stated.name()));
    String address = party.name().isEmpty() ? "" : first(role + "ADDR", "ADDR").orElse("");
    return stated.bic().isEmpty()
        ? party.with(new PostalAddress(MtInformation.plain(address), "", "", ""))
        : new Counterparty(party.account(), stated.bic(), party.name(), party.agent());
  }

  /** The first value that is not empty, without the slashes that close it. */
  private Optional<String> first(String... keys) {
    for (String key : keys) {
      String value = values.getOrDefault(key, "").strip();
      int end = value.length();
      while (end > 0 && value.charAt(end - 1) == '/') {
        end--;
      }
      if (end > 0) {
        return Optional.of(value.substring(0, end).strip());
      }
    }
    return Optional.empty();
  }
}
