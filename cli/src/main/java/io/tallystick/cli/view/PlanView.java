package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.split.SplitPlan;
import java.io.PrintWriter;

/** Shows every payment of a split that is not carried out. */
public final class PlanView {
  private final SplitPlan plan;

  public PlanView(SplitPlan plan) {
    this.plan = plan;
  }

  public void print(PrintWriter out) {
    TextTable table = TextTable.titled("account", ">amount");
    for (SplitPlan.Part part : plan.parts()) {
      table.row(part.account(), plan.ledger().amount(Long.toString(part.amount())));
    }
    table.print(out);
    out.printf(
        "dry run, nothing was paid: %s shares, %s%n",
        Quantities.count(plan.parts().size()),
        plan.ledger().amountWithCode(Long.toString(plan.total())));
  }

  public ObjectNode toJson() {
    ObjectNode json = heading().put("dry_run", true);
    ArrayNode shares = json.putArray("shares");
    for (SplitPlan.Part part : plan.parts()) {
      shares.addObject().put("account", part.account()).put("amount", Long.toString(part.amount()));
    }
    return json;
  }

  /** The fields that identify the split. */
  ObjectNode heading() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("id", plan.id())
        .put("ledger", plan.ledger().code())
        .put("amount", Long.toString(plan.total()))
        .put("digest", plan.digest().toDecimal());
  }
}
