package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Pays members what the ledger shows as theirs, with the documented commands. */
record Departure(Dice dice, Office office, SettlementBank bank, Clerk clerk, Auditor auditor) {
  /** One member asks for its money, whether or not it should get it. */
  void payAny() {
    Program program = dice.anyOf(List.of(Program.CARDS, Program.FX));
    pay(program, dice.anyOf(Scheme.MEMBERS));
  }

  /** Members take back a part of what they have paid in ahead for cards. */
  void withdrawFunds() {
    for (String member : Scheme.MEMBERS) {
      pay("cards member", member, "GBP", auditor.balance("set", member, "GBP") / 5, "");
    }
  }

  /** While the provider has money at the desk, banks hurry to ask for all that is payable. */
  void claimShares() {
    for (String currency : Program.FX.currencies) {
      if (auditor.deskBalance(Scheme.PROVIDER, currency) > 0 && dice.chance(60)) {
        for (JsonNode row : office.query("fx default list").findParents("payable")) {
          String member = row.path("member").asText();
          if (Scheme.MEMBERS.contains(member) && row.path("currency").asText().equals(currency)) {
            pay("fx member", member, currency, row.path("payable").asLong(), "");
          }
        }
      }
    }
  }

  void payAll() {
    for (Program program : Program.values()) {
      Scheme.members(program).forEach(member -> pay(program, member));
    }
  }

  private void pay(Program program, String member) {
    for (String currency : program.currencies) {
      switch (program) {
        case CARDS -> {
          pay("cards member", member, currency, auditor.balance("set", member, currency), "");
          pay(
              "cards member",
              member,
              currency,
              auditor.balance("col", member, currency),
              " --collateral");
        }
        case FX -> pay("fx member", member, currency, auditor.deskBalance(member, currency), "");
        case QUEUE -> pay("queue", member, currency, auditor.balance("pay", member, currency), "");
      }
    }
  }

  /**
   * The reference stays the same until an order is made or withdrawn, so asking again is a repeat.
   */
  private void pay(String noun, String member, String currency, long amount, String option) {
    if (amount > 0) {
      long orders =
          bank.orders()
              .filter(one -> one.payee.equals(member) && one.currency.equals(currency))
              .count();
      String reference = "own-%d-%d%s".formatted(amount, orders, option.isEmpty() ? "" : "c");
      String command =
          "%s pay-out %s %s %s".formatted(noun, member, currency, Scheme.decimal(amount));
      while (clerk
          .request("%s --reference %s%s", command, reference, option)
          .output()
          .contains("order_withdrawn")) {
        reference += "w";
      }
    }
  }
}
