package io.tallystick.nostro.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the counterparty in MT messages, and distinguishes its own BIC from that of its bank. */
final class MtParty {
  private static final List<String> CUSTOMERS = List.of("50A", "50F", "50K", "50");
  private static final List<String> INSTITUTIONS = List.of("52A", "52D", "52");
  private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());
  private static final Pattern BIC =
      Pattern.compile("[A-Z0-9]{4}([A-Z]{2})[A-Z0-9]{2}([A-Z0-9]{3})?");
  private static final Pattern IBAN = Pattern.compile("[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}");
  private static final Pattern ACCOUNT_FIRST =
      Pattern.compile("/?(" + IBAN.pattern() + "|[0-9]{6,34})(?:[ /,]+|$)");

  /** Knab's labels in free text. */
  private static final Pattern LABELLED = Pattern.compile("(?m)^REK: ?([A-Z0-9]+)/NAAM: ?(.*)");

  private MtParty() {}

  /** The payer in a credit notice: the ordering customer (50a), or else the institution (52a). */
  static Counterparty ofNotice(Map<String, String> fields) {
    Counterparty institution = first(fields, INSTITUTIONS).orElse(Counterparty.UNKNOWN);
    return first(fields, CUSTOMERS).map(payer -> payer.at(institution.bic())).orElse(institution);
  }

  private static Optional<Counterparty> first(Map<String, String> fields, List<String> tags) {
    return tags.stream()
        .filter(fields::containsKey)
        .findFirst()
        .map(tag -> field(tag, fields.get(tag)));
  }

  /** An account after a slash, then a BIC (option A) or lines with a name. */
  private static Counterparty field(String tag, String value) {
    String account = "";
    String bic = "";
    String name = "";
    List<String> address = new ArrayList<>();
    for (String line : value.lines().map(String::strip).toList()) {
      if (line.startsWith("/")) {
        // Two slashes introduce a bank's clearing code.
        boolean isAccount = account.isEmpty() && !line.startsWith("//");
        account = isAccount ? line.substring(line.lastIndexOf('/') + 1).replace(" ", "") : account;
      } else if (bic.isEmpty()
          && name.isEmpty()
          && (tag.endsWith("A") ? BIC.matcher(line).matches() : isBic(line))) {
        bic = line;
      } else if (name.isEmpty() && (!tag.equals("50F") || line.startsWith("1/"))) {
        name = line.replaceFirst("^1/", "");
      } else if (!name.isEmpty()) {
        address.add(line);
      }
    }
    boolean isCompany = !bic.isEmpty() && CUSTOMERS.contains(tag);
    PostalAddress stated =
        tag.equals("50F") ? numbered(address) : PostalAddress.ofLines(address.stream());
    return new Counterparty(account, bic, name, "", stated, isCompany);
  }

  /** The lines of field 50F: {@code 2/STREET}, then {@code 3/COUNTRY/TOWN}. */
  private static PostalAddress numbered(List<String> lines) {
    String street =
        PostalAddress.joined(
            lines.stream().filter(line -> line.startsWith("2/")).map(line -> line.substring(2)));
    String[] place =
        lines.stream()
            .filter(line -> line.startsWith("3/"))
            .findFirst()
            .orElse("")
            .concat("//")
            .split("/", -1);
    return new PostalAddress(street, "", place[2], place[1]);
  }

  /**
   * A party of field 86, where the BIC is that of its bank. A BIC without an account or a name
   * stands for the bank itself.
   */
  static Counterparty atBank(String account, String bank, String name) {
    String number = account.replace(" ", "");
    String bic = bank.replace(" ", "");
    String plain = MtInformation.plain(name);
    if (!BIC.matcher(bic).matches()) {
      return new Counterparty(number, "", plain);
    }
    return number.isEmpty() && plain.isEmpty()
        ? new Counterparty("", bic, "")
        : new Counterparty(number, "", plain, bic);
  }

  /** The text after {@code /ORDP/} or {@code /BENM/}: an account, then a BIC or a name. */
  static Counterparty inLine(String text) {
    Matcher first = ACCOUNT_FIRST.matcher(text);
    boolean hasAccount = first.lookingAt();
    String rest = (hasAccount ? text.substring(first.end()) : text).split("/", 2)[0].strip();
    String account = hasAccount ? first.group(1) : "";
    return isBic(rest) ? new Counterparty(account, rest, "") : new Counterparty(account, "", rest);
  }

  /** The party in a field 86 without a structure. */
  static Counterparty inText(String field) {
    Matcher labelled = LABELLED.matcher(field);
    if (!field.contains("REK:") || !labelled.find()) {
      return Counterparty.UNKNOWN;
    }
    Counterparty party = atBank(labelled.group(1), "", labelled.group(2));
    // The payer has written one of two.
    return labelled.find() ? Counterparty.UNKNOWN : party;
  }

  /**
   * Adds the account that Dutch banks state in field 61: Rabobank in subfield 9, others in subfield
   * 7, with the name in subfield 9.
   */
  static Counterparty completed(Counterparty party, MtStatementLine line, String text) {
    if (!party.account().isEmpty() || line.supplement().isEmpty()) {
      return party;
    }
    String supplement = line.supplement().orElseThrow();
    if (IBAN.matcher(supplement).matches()) {
      return new Counterparty(
          supplement, party.bic(), party.name(), party.agent(), party.address(), party.isCompany());
    }
    return line.ownerReference()
        .filter(owner -> IBAN.matcher(owner).matches() && text.startsWith(owner))
        .map(owner -> new Counterparty(owner, "", supplement))
        .orElse(party);
  }

  /** The country code distinguishes a BIC from most names of eight or eleven capitals. */
  private static boolean isBic(String text) {
    Matcher bic = BIC.matcher(text);
    return bic.matches() && COUNTRIES.contains(bic.group(1));
  }
}
