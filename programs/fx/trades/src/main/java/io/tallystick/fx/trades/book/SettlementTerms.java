package io.tallystick.fx.trades.book;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;

/**
 * How a message says that its trade settles. The desk compares these terms with its tables, and
 * never pays by them.
 *
 * @param system {@code HERE} unless the message names another
 * @param agents of the currencies for which it states an agent or an account
 */
public record SettlementTerms(
    @JsonProperty("system") SettlementSystem system,
    @JsonProperty("isNetted") boolean isNetted,
    @JsonProperty("agents") List<Agent> agents) {
  public static final SettlementTerms UNSTATED = in(SettlementSystem.HERE);

  /** Where a currency is to be paid. Either the BIC or the account may be empty. */
  public record Agent(
      @JsonProperty("currency") String currency,
      @JsonProperty("bic") String bic,
      @JsonProperty("account") String account) {
    private static final int ACCOUNT_CHARS_MAX = 64;

    public Agent {
      bic = bic.replaceFirst("^(.{8})XXX$", "$1");
      account =
          ReportedLeg.printable(
              account.replaceAll("[ .-]", "").toUpperCase(Locale.ROOT), ACCOUNT_CHARS_MAX);
    }

    /** Whether all that it states is as in a row of a table. */
    public boolean fits(Agent listed) {
      return (bic.isEmpty() || bic.equals(listed.bic))
          && (account.isEmpty() || account.equals(listed.account));
    }

    /** Such as {@code account 123 at DEUTDEFF}. */
    public String text() {
      return account.isEmpty() ? bic : "account " + account + (bic.isEmpty() ? "" : " at " + bic);
    }
  }

  public static SettlementTerms in(SettlementSystem system) {
    return new SettlementTerms(system, false, List.of());
  }
}
