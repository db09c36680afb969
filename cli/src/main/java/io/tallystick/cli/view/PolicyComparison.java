package io.tallystick.cli.view;

import io.tallystick.client.AccountNames;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.LedgerInfo;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import io.tallystick.tables.TextTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A proposed policy beside the current one, field by field, for the approver. */
final class PolicyComparison {
  private static final String SAME = "same";
  private static final String NOT_THERE = "-";

  private final TextTable table;
  private final LedgerInfo ledger;

  PolicyComparison(TextTable table, LedgerInfo ledger) {
    this.table = table;
    this.ledger = ledger;
  }

  /**
   * All fields of the policy that a statement approves.
   *
   * @param now the current policy; empty if the caller may not see it
   * @param ledger of the account
   */
  static TextTable table(
      ApprovalStatement statement,
      Optional<PresentPolicy> now,
      LedgerInfo ledger,
      AccountNames names) {
    Policy next = statement.policy();
    Policy old = now.map(PresentPolicy::policy).orElse(next);
    long oldVersion = now.map(PresentPolicy::version).orElse(statement.policyVersion());
    TextTable table =
        now.isEmpty()
            ? TextTable.titled("policy", "proposed")
            : TextTable.titled("policy", "proposed", "now");
    PolicyComparison change = new PolicyComparison(table, ledger);
    String account = names.of(statement.account());
    change.row("account", account, account);
    change.row("version", statement.policyVersion(), oldVersion);
    change.row("frozen", next.frozen() ? "yes" : "no", old.frozen() ? "yes" : "no");
    change.row("per transfer", change.limit(next.transferMax()), change.limit(old.transferMax()));
    change.list("windows", "none", next.windows(), old.windows(), change::window);
    change.list("counterparties", "any", next.counterparties(), old.counterparties(), names::of);
    change.list("approvers", "none", next.approvers(), old.approvers(), KeyIds::text);
    if (!next.keyNames().isEmpty() || !old.keyNames().isEmpty()) {
      change.list("names", "none", names(next), names(old), Function.identity());
    }
    change.row("approvals", change.approvals(next), change.approvals(old));
    if (next.distinctParticipants() || old.distinctParticipants()) {
      change.row("counted once per", voter(next), voter(old));
    }
    change.row("expire after", next.approvalSeconds() + " s", old.approvalSeconds() + " s");
    change.row(
        "policy changes",
        PolicyView.approvals(next.changeApprovals()),
        PolicyView.approvals(old.changeApprovals()));
    return table;
  }

  private static List<String> names(Policy policy) {
    return policy.keyNames().entrySet().stream()
        .map(one -> one.getValue() + '=' + KeyIds.text(one.getKey()))
        .toList();
  }

  private static String voter(Policy policy) {
    return policy.distinctParticipants() ? "participant" : "person";
  }

  private void row(String name, Object proposed, Object now) {
    table.row(name, proposed, proposed.equals(now) ? SAME : now);
  }

  /** The number of entries, then each entry of either policy. */
  private <T> void list(
      String name, String none, List<T> proposed, List<T> now, Function<T, String> text) {
    table.row(name, count(proposed, none), proposed.equals(now) ? SAME : count(now, none));
    Set<T> all = new LinkedHashSet<>(proposed);
    all.addAll(now);
    for (T one : all) {
      row(
          "",
          proposed.contains(one) ? text.apply(one) : NOT_THERE,
          now.contains(one) ? text.apply(one) : NOT_THERE);
    }
  }

  private static String count(List<?> list, String none) {
    return list.isEmpty() ? none : Integer.toString(list.size());
  }

  private String window(WindowLimit window) {
    return "within "
        + window.seconds()
        + " s: amount "
        + limit(window.amountMax())
        + ", count "
        + (window.countMax() == Policy.NO_LIMIT ? "any" : window.countMax());
  }

  private String approvals(Policy policy) {
    return policy.approvals() + " above " + amount(policy.approvalsAbove());
  }

  private String limit(long amount) {
    return amount == Policy.NO_LIMIT ? "any" : amount(amount);
  }

  private String amount(long amount) {
    return ledger.amountWithCode(Long.toString(amount));
  }
}
