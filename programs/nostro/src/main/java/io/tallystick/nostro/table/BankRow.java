package io.tallystick.nostro.table;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.currency.SettlementZones;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads rows of the tables {@code nostros} and {@code settlement-instructions}. Each program stores
 * these tables together with its others.
 */
public record BankRow(BankRow.Fields fields) {
  public static final String SWEEP_ACCOUNT = "sweep_account";
  public static final List<String> NOSTRO_COLUMNS =
      List.of(
          "nostro",
          "currency",
          "use",
          "bic",
          "account",
          "own_bic",
          "service",
          "zone",
          "from",
          "opening_balance",
          HabitColumns.STATEMENTS,
          HabitColumns.DUE,
          SWEEP_ACCOUNT);
  public static final List<String> INSTRUCTION_COLUMNS =
      List.of("member", "currency", "bic", "agent", "account", "intermediary");

  private static final Pattern NAME = Pattern.compile("[A-Z0-9][A-Z0-9-]{0,15}");
  private static final Pattern BIC =
      Pattern.compile("[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?");

  private static final String BIC_RULE = "a BIC of 8 or 11 characters, such as DEUTDEFF";

  /** ISO 20022 has no longer account number. */
  private static final Pattern ACCOUNT = Pattern.compile("[A-Za-z0-9./-]{1,34}");

  /** Blanks between groups of digits. Other text beside a number is not a part of it. */
  private static final Pattern DIGIT_GROUPS = Pattern.compile("(?<=[0-9]) +(?=[0-9])");

  static final Pattern LIKE_IBAN = Pattern.compile("[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}");

  /** The fields of a row. */
  public interface Fields {
    /** A trimmed field; empty if the file does not have it. */
    String text(String column);

    /** The refusal of a field, which names its file and line. */
    TallystickException malformed(String column, String rule);
  }

  /**
   * An own account at a bank.
   *
   * @param scale decimal places of its currency
   */
  public Nostro nostro(int scale) {
    return new Nostro(
        matching("nostro", NAME, "up to 16 capitals, digits and -, such as EUR-1"),
        capitals("currency"),
        use(),
        bic("bic"),
        account("account"),
        bic("own_bic"),
        fields.text("service"),
        zone(),
        date(),
        openingBalance(scale),
        /* creditLine= */ 0,
        HabitColumns.read(fields),
        ReceiptTerms.NONE,
        fields.text(SWEEP_ACCOUNT).isEmpty() ? "" : account(SWEEP_ACCOUNT));
  }

  /** A member's settlement instruction. */
  public Instruction instruction() {
    String[] agent = capitals("agent").split("\\s*(?=//)", 2);
    return new Instruction(
        capitals("member"),
        capitals("currency"),
        bic("bic"),
        fields.text("agent").isEmpty() ? "" : agentBic(agent[0]),
        account("account"),
        intermediary(),
        agent.length == 1 ? Optional.empty() : Optional.of(agentCode(agent[1])));
  }

  private String agentBic(String text) {
    if (!BIC.matcher(text).matches()) {
      throw fields.malformed(
          "agent", BIC_RULE + ". A clearing code may follow it, as in CHASUS33 //FW021000021");
    }
    return text;
  }

  private ClearingCode agentCode(String text) {
    return ClearingCode.parse(text)
        .orElseThrow(
            () ->
                fields.malformed(
                    "agent",
                    "the clearing code has an unknown system, a wrong length or a wrong check digit: write it like //FW021000021 or //SC200000"));
  }

  /** ISO 20022 allows an intermediary only before a creditor's agent. */
  private String intermediary() {
    if (fields.text("intermediary").isEmpty()) {
      return "";
    }
    if (fields.text("agent").isEmpty()) {
      throw fields.malformed(
          "intermediary", "an intermediary passes the payment to an agent: state the agent too");
    }
    return bic("intermediary");
  }

  private String matching(String column, Pattern form, String rule) {
    String text = capitals(column);
    if (!form.matcher(text).matches()) {
      throw fields.malformed(column, rule);
    }
    return text;
  }

  private String capitals(String column) {
    return fields.text(column).toUpperCase(Locale.ROOT);
  }

  private String bic(String column) {
    return matching(column, BIC, BIC_RULE);
  }

  private String account(String column) {
    String account = DIGIT_GROUPS.matcher(fields.text(column)).replaceAll("");
    String iban = account.replace(" ", "").toUpperCase(Locale.ROOT);
    if (LIKE_IBAN.matcher(iban).matches()) {
      if (!Iban.isValid(iban)) {
        throw fields.malformed(column, "the check digits of this IBAN are wrong");
      }
      return iban;
    }
    if (!ACCOUNT.matcher(account).matches()) {
      throw fields.malformed(
          column,
          "an IBAN, or an account number of up to 34 letters, digits, dots, slashes and hyphens");
    }
    return account;
  }

  private Use use() {
    try {
      return Use.valueOf(capitals("use"));
    } catch (IllegalArgumentException e) {
      throw fields.malformed("use", "settlement, collateral or fx");
    }
  }

  private ZoneId zone() {
    String zone = fields.text("zone");
    try {
      return zone.isEmpty() ? SettlementZones.of(capitals("currency")) : ZoneId.of(zone);
    } catch (DateTimeException e) {
      throw fields.malformed(
          "zone", "a time zone such as Europe/Brussels, or empty for that of the currency");
    }
  }

  private LocalDate date() {
    try {
      return LocalDate.parse(fields.text("from"));
    } catch (DateTimeException e) {
      throw fields.malformed("from", "the first day whose entries count, as YYYY-MM-DD");
    }
  }

  private long openingBalance(int scale) {
    String text = fields.text("opening_balance");
    try {
      return text.isEmpty()
          ? 0
          : MinorUnits.exact(new BigDecimal(text), scale).orElseThrow(NumberFormatException::new);
    } catch (NumberFormatException e) {
      throw fields.malformed("opening_balance", "the balance at the bank, such as 5000.00");
    }
  }
}
