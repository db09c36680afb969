package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Pays members what the ledger shows as theirs, with the documented commands. */
final class Departure {
  private final World world;
  private final Office office;
  private final SettlementBank bank;
  private final Clerk clerk;
  private final Auditor auditor;

  /** Killed pay-outs without a nostro row. Only their repeat writes the advice. */
  private final List<String> interrupted = new ArrayList<>();

  Departure(World world, Office office, SettlementBank bank, Clerk clerk, Auditor auditor) {
    this.world = world;
    this.office = office;
    this.bank = bank;
    this.clerk = clerk;
    this.auditor = auditor;
  }

  /** Runs them again, as the guide to payment orders asks. */
  void repeatInterrupted() {
    interrupted.removeIf(command -> clerk.request("%s", command).exitCode() == 0);
  }

  /** One member asks for its money, whether or not it should get it. */
  void payAny() {
    Program program = world.anyOf(List.of(Program.CARDS, Program.FX));
    pay(program, world.anyOf(Scheme.MEMBERS));
  }

  /** While the provider has money at the desk, banks hurry to ask for all that is payable. */
  void claimShares() {
    for (String currency : Program.FX.currencies) {
      if (auditor.deskBalance(Scheme.PROVIDER, currency) > 0 && world.chance(60)) {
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
      request(
          "%s pay-out %s %s %s%s --reference %s"
              .formatted(noun, member, currency, Scheme.decimal(amount), option, reference),
          !noun.equals("queue") && !bank.account(currency).isListed);
    }
  }

  /** The command ends with its reference. */
  private void request(String command, boolean writesAdvice) {
    Office.Result result = clerk.request("%s", command);
    if (result.output().contains("order_withdrawn")) {
      request(command + "w", writesAdvice);
    } else if (result.wasKilled() && writesAdvice) {
      interrupted.add(command);
    }
  }
}
