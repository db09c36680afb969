package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.split.SplitOutcome;
import io.tallystick.toolkit.split.SplitPlan;
import java.io.PrintWriter;
import java.util.Locale;

/** Shows the outcome of a split. */
public final class SplitView {
  /** Of a longer split, the table shows only the shares that were not paid. */
  private static final int PAID_ROWS_MAX = 20;

  private final SplitPlan plan;
  private final SplitOutcome outcome;

  public SplitView(SplitPlan plan, SplitOutcome outcome) {
    this.plan = plan;
    this.outcome = outcome;
  }

  public void print(PrintWriter out) {
    if (!outcome.waitingId().isEmpty()) {
      out.println("split " + plan.id() + " is waiting for approvals; nothing has been paid");
      out.println(
          "Approve it with: ./tallystick approval approve "
              + plan.debit()
              + " "
              + outcome.waitingId()
              + " --key KEY");
      out.println("Then repeat this command.");
      return;
    }
    TextTable table = TextTable.titled("transfer", "account", ">amount", "state");
    for (SplitOutcome.Payment payment : outcome.payments()) {
      if (payment.state() != SplitOutcome.State.PAID || plan.parts().size() <= PAID_ROWS_MAX) {
        table.row(
            payment.id(),
            payment.part().account(),
            plan.ledger().amount(Long.toString(payment.part().amount())),
            word(payment.state()) + (payment.result().isEmpty() ? "" : ": " + payment.result()));
      }
    }
    if (table.rows().size() > 1) {
      table.print(out);
    }
    for (SplitOutcome.State state : SplitOutcome.State.values()) {
      int count = outcome.in(state).size();
      if (count > 0) {
        out.printf(
            "%s: %s of %s shares, %s%n",
            word(state),
            Quantities.count(count),
            Quantities.count(plan.parts().size()),
            plan.ledger().amountWithCode(sum(state)));
      }
    }
    if (!outcome.in(SplitOutcome.State.REFUSED).isEmpty()) {
      out.println(
          "Refused shares stay in "
              + plan.stagingAccount()
              + ". Repeat the command to retry them, or add --return.");
    }
  }

  public ObjectNode toJson() {
    ObjectNode json = new PlanView(plan).heading();
    json.put("staging_account", outcome.isStaged() ? plan.stagingAccount() : null);
    json.put("waiting_id", outcome.waitingId().isEmpty() ? null : outcome.waitingId());
    for (SplitOutcome.State state : SplitOutcome.State.values()) {
      json.put(word(state), sum(state));
    }
    ArrayNode shares = json.putArray("shares");
    for (SplitOutcome.Payment payment : outcome.payments()) {
      ObjectNode share =
          shares.addObject().put("id", payment.id()).put("account", payment.part().account());
      share
          .put("amount", Long.toString(payment.part().amount()))
          .put("state", word(payment.state()));
      if (!payment.result().isEmpty()) {
        share.put("result", payment.result());
      }
    }
    return json;
  }

  private String sum(SplitOutcome.State state) {
    return Long.toString(
        outcome.in(state).stream().mapToLong(payment -> payment.part().amount()).sum());
  }

  private static String word(SplitOutcome.State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }
}
