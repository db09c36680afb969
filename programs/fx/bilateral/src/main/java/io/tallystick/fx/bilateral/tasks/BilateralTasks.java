package io.tallystick.fx.bilateral.tasks;

import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderApprovals;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.desk.Outlook;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.FixingRules;
import io.tallystick.fx.bilateral.rules.NetDifferences;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.ReceiptMatch;
import io.tallystick.fx.bilateral.rules.ReceiptProposal;
import io.tallystick.fx.bilateral.rules.ReceiptRules;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.SuspectDebit;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.bilateral.rules.UnappliedEntry;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.table.Nostro;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the tasks of a bank's own desk. Every open payable that is not about to go has one. */
public final class BilateralTasks {
  private final BilateralDesk desk;
  private final Timetable timetable;
  private final FixingRules fixingRules;
  private final PaymentRules rules;
  private final OrderApprovals approvals;
  private final List<BilateralTask> tasks = new ArrayList<>();

  private BilateralTasks(BilateralDesk desk, Outlook outlook) {
    this.desk = desk;
    this.rules = outlook.rules();
    this.approvals = outlook.approvals();
    this.timetable = desk.timetable();
    this.fixingRules = desk.fixingRules();
  }

  /** Earliest deadline first. */
  public static List<BilateralTask> of(BilateralDesk desk, PayableWaits waits) {
    BilateralTasks all = new BilateralTasks(desk, waits.outlook());
    all.tasks.addAll(TradeTasks.of(desk));
    all.tasks.addAll(TermsTasks.of(desk));
    all.tasks.addAll(RecallTasks.of(desk, waits.money()));
    all.tasks.addAll(StopTasks.of(desk, waits.outlook()));
    desk.timetable().banks().nostros().stream()
        .filter(one -> !one.statesShared())
        .forEach(all::ofUnstated);
    desk.settlements().fixings().forEach(all::ofFixing);
    desk.orders()
        .open()
        .forEach(payable -> waits.of(payable).forEach(wait -> all.ofPayable(payable, wait)));
    ReceiptRules receipts = desk.receiptRules();
    receipts.proposals().values().forEach(all::ofProposal);
    receipts.doubts().forEach(all::ofReceipt);
    all.tasks.sort(Comparator.comparing(task -> task.deadline().orElse(Instant.MAX)));
    return all.tasks;
  }

  private void ofUnstated(Nostro nostro) {
    String text =
        "the table nostros does not state whether %s is shared with our bank's other business. Until it does, a credit without our reference needs two people. Add the column shared, and import the table"
            .formatted(nostro.name());
    tasks.add(
        new BilateralTask(
            DeskError.SHARED_UNSTATED.code(),
            "",
            nostro.name(),
            text,
            Optional.empty(),
            List.of()));
  }

  private void ofFixing(Fixing fixing) {
    FixingName name = fixing.name();
    if (fixing.isOpen() && !fixing.isAgreed()) {
      unagreed(fixing);
    }
    for (Leg leg : fixing.legs()) {
      if (leg.isOpen() && leg.isClaim()) {
        ofClaim(fixing, leg);
      } else if (SettlementRisk.isOverdue(fixing, leg, timetable, desk.clock().instant())) {
        String text =
            "%s has not paid %s for %s. Import the latest statement, or ask it%s"
                .formatted(
                    name.counterparty(),
                    leg.open().text(),
                    name,
                    timetable.awaitsStatement(fixing, leg.currency())
                        ? ""
                        : ". If the nostro bank sends no notices, set its statement_due");
        add(
            DeskError.RECEIPT_OVERDUE.code(),
            fixing,
            leg,
            text,
            List.of(writeOff(fixing, leg, "it will never pay")));
      }
    }
  }

  private void unagreed(Fixing net) {
    FixingName name = net.name();
    CounterpartyBook book = desk.settlements().of(name.counterparty());
    List<String> differences = NetDifferences.of(net, book);
    List<BilateralTask.Remedy> remedies = new ArrayList<>();
    remedies.add(
        BilateralTask.Remedy.of("it has agreed our net by telephone", "fixing", "agree", name));
    Object[] together =
        Stream.concat(
                Stream.of("fixing", "void"),
                book.fixings().stream()
                    .filter(
                        one ->
                            one.name().series().equals(name.series())
                                && !one.isAgreed()
                                && !one.has(Fixing.Mark.BEGUN))
                    .map(Fixing::name))
            .toArray();
    if (!net.has(Fixing.Mark.BEGUN) && !NetDifferences.isRemainder(net, book)) {
      remedies.add(BilateralTask.Remedy.of("the date's trades are to be netted again", together));
    }
    String text =
        differences.isEmpty()
            ? "%s has not advised the net %s, by which we %s"
                .formatted(name.counterparty(), name, net.terms().payments())
            : "the net %s differs: %s"
                .formatted(
                    name,
                    String.join("; ", differences.subList(0, Math.min(differences.size(), 5))));
    Optional<Instant> deadline =
        net.legs().stream()
            .map(leg -> timetable.deadline(net, leg.currency()))
            .min(Comparator.naturalOrder());
    String code =
        differences.isEmpty() ? Wait.Reason.FIXING_UNAGREED.code() : DeskError.NET_DIFFERS.code();
    tasks.add(
        new BilateralTask(code, name.counterparty(), name.toString(), text, deadline, remedies));
  }

  private void ofPayable(OrderSteps.Payable payable, Wait wait) {
    Fixing fixing = payable.fixing();
    Leg leg = payable.leg();
    if (wait.reason() == Wait.Reason.FIXING_UNAGREED
        || wait.reason() == Wait.Reason.ORDER_SCHEDULED
        || StopTasks.REASONS.contains(wait.reason())) {
      return;
    }
    BilateralTask.Remedy never = writeOff(fixing, leg, "it is never to be paid");
    List<BilateralTask.Remedy> remedies =
        switch (wait.reason()) {
          case NOT_REQUESTED ->
              approvals.waitingRun(leg.currency(), fixing.valueDate()).isPresent()
                  ? List.of()
                  : List.of(
                      BilateralTask.Remedy.of(
                          "it is to be requested now",
                          "payment",
                          "request",
                          leg.currency(),
                          fixing.valueDate()));
          case ORDER_ENDED ->
              List.of(
                  BilateralTask.Remedy.of(
                      "it is to be paid", "fixing", "pay", fixing.name(), leg.currency()),
                  never);
          case REQUEST_DECLINED ->
              List.of(
                  BilateralTask.Remedy.of(
                      "it is to be paid",
                      "fixing",
                      "pay",
                      fixing.name(),
                      leg.currency(),
                      "--again"),
                  BilateralTask.Remedy.of(
                      "all such payables of its date are to be paid",
                      "payment",
                      "request",
                      leg.currency(),
                      fixing.valueDate(),
                      "--again"),
                  never);
          case POSSIBLY_REBOOKED -> rebookingRemedies(fixing, leg);
          case FIXING_OFFSET ->
              List.of(
                  never,
                  BilateralTask.Remedy.of(
                      "it is to be paid all the same", "fixing", "agree", fixing.name()));
          case DEBIT_UNAPPLIED -> debitRemedies(fixing, leg);
          default -> List.of();
        };
    add(
        wait.reason().code(),
        fixing,
        leg,
        "%s for %s is not paid: %s".formatted(leg.open().text(), fixing.name(), wait.text()),
        remedies);
  }

  private List<BilateralTask.Remedy> debitRemedies(Fixing fixing, Leg payable) {
    SuspectDebit debit = rules.suspectDebit(fixing, payable).orElseThrow();
    return switch (debit.kind()) {
      // The debit has a task of its own.
      case UNAPPLIED -> List.of();
      case CANCELLED_ORDER ->
          List.of(
              BilateralTask.Remedy.of(
                  "no return will come", "bank", "order", "confirm", debit.name()));
      case EQUAL_AMOUNT ->
          List.of(
              BilateralTask.Remedy.of(
                  "treasury has paid it manually", "receipt", "apply", debit.name(), fixing.name()),
              BilateralTask.Remedy.of(
                  "the debit is other business of our bank", "receipt", "dismiss", debit.name()));
    };
  }

  private List<BilateralTask.Remedy> rebookingRemedies(Fixing fixing, Leg payable) {
    List<BilateralTask.Remedy> remedies = new ArrayList<>();
    rules.unreturned(fixing, payable).stream()
        .flatMap(one -> one.refund().stream())
        .limit(3)
        .forEach(
            refund ->
                remedies.add(
                    BilateralTask.Remedy.of(
                        "it agrees to keep the refund %s as this payment".formatted(refund),
                        "fixing",
                        "set-off",
                        fixing.name(),
                        refund)));
    remedies.add(
        BilateralTask.Remedy.of("it is a further trade", "fixing", "release", fixing.name()));
    return remedies;
  }

  private static BilateralTask.Remedy writeOff(Fixing fixing, Leg leg, String when) {
    return BilateralTask.Remedy.writeOff(when, fixing.name(), leg.currency());
  }

  private void add(
      String code, Fixing fixing, Leg leg, String text, List<BilateralTask.Remedy> remedies) {
    Optional<Instant> deadline = Optional.of(timetable.deadline(fixing, leg.currency()));
    tasks.add(
        new BilateralTask(
            code,
            fixing.name().counterparty(),
            fixing.name() + " " + leg.currency(),
            text,
            deadline,
            awaitsRoute(fixing) ? List.of() : remedies));
  }

  /** The task of that difference then has the only remedies. */
  private boolean awaitsRoute(Fixing fixing) {
    return fixingRules.undecidedRoute(fixing).isPresent();
  }

  private void ofClaim(Fixing fixing, Leg leg) {
    FixingName name = fixing.name();
    tasks.add(
        new BilateralTask(
            DeskError.CLAIM_OPEN.code(),
            name.counterparty(),
            name + " " + leg.currency(),
            "%s still owes %s of the receivable %s. This claim stops no payment"
                .formatted(name.counterparty(), leg.open().text(), name),
            Optional.empty(),
            List.of(writeOff(fixing, leg, "we bear the charges"))));
  }

  private void ofCharges(Receipt charges) {
    tasks.add(
        new BilateralTask(
            DeskError.CLAIM_OPEN.code(),
            charges.counterparty(),
            charges.name(),
            "the banks have kept %s as %s. This claim stops no payment"
                .formatted(charges.rest().text(), charges.remittance()),
            Optional.empty(),
            List.of(
                BilateralTask.Remedy.of(
                    "we bear the charges", "receipt", "write-off", charges.name()),
                BilateralTask.Remedy.of(
                    "it is to pay them to us", "receipt", "repay", charges.name()))));
  }

  private void ofProposal(ReceiptProposal proposal) {
    UnappliedEntry entry = proposal.entry();
    List<BilateralTask.Remedy> remedies = new ArrayList<>();
    for (ReceiptMatch choice : proposal.choices()) {
      remedies.add(
          proposal.choices().size() == 1
              ? BilateralTask.Remedy.of("the proposal is right", "receipt", "confirm", entry.name())
              : BilateralTask.Remedy.of(
                  "it belongs to " + choice.counterparty(),
                  Stream.concat(
                          Stream.of("receipt", "apply", entry.name()), choice.names().stream())
                      .toArray()));
    }
    if (entry.is(UnappliedEntry.Trait.MOVABLE)) {
      remedies.add(
          BilateralTask.Remedy.of(
              "it is other business of our bank", "receipt", "dismiss", entry.name()));
    }
    if (entry.receipt().isPresent()) {
      remedies.add(
          BilateralTask.Remedy.of("it is to be paid back", "receipt", "repay", entry.name()));
    }
    FixingName first = proposal.choices().get(0).names().get(0);
    tasks.add(
        new BilateralTask(
            DeskError.RECEIPT_PROPOSED.code(),
            first.counterparty(),
            entry.name(),
            proposal.text(),
            Optional.of(timetable.deadline(desk.settlements().get(first), entry.rest().currency())),
            remedies));
  }

  private void ofReceipt(Receipt receipt, ReceiptRules.Doubt doubt) {
    if (doubt == ReceiptRules.Doubt.PROPOSED) {
      return;
    }
    if (desk.settlements().of(receipt.counterparty()).isCharges(receipt)) {
      ofCharges(receipt);
      return;
    }
    boolean isCredit = receipt.amount().minor() > 0;
    List<BilateralTask.Remedy> remedies = new ArrayList<>();
    desk.settlements().of(receipt.counterparty()).fixings().stream()
        .filter(fixing -> isCredit || !awaitsRoute(fixing))
        .flatMap(
            fixing ->
                fixing.legs().stream()
                    .filter(leg -> leg.isOpen() && receipt.fits(leg))
                    .map(leg -> Map.entry(fixing, leg.open())))
        .sorted(
            Comparator.comparing(one -> Math.abs(one.getValue().size() - receipt.rest().size())))
        .limit(3)
        .forEach(
            one ->
                remedies.add(
                    BilateralTask.Remedy.of(
                        "it pays %s, which has %s open"
                            .formatted(one.getKey().name(), one.getValue().text()),
                        "receipt",
                        "apply",
                        receipt.name(),
                        one.getKey().name())));
    remedies.add(
        BilateralTask.Remedy.of(
            isCredit ? "we are to pay it back" : "it is to be paid back to us",
            "receipt",
            "repay",
            receipt.name()));
    remedies.add(
        BilateralTask.Remedy.of(
            isCredit ? "we keep it" : "we bear it", "receipt", "write-off", receipt.name()));
    String text =
        "the %s of %s %s %s%s is %s"
            .formatted(
                isCredit ? "credit" : "debit",
                receipt.rest().text(),
                isCredit ? "from" : "for",
                receipt.counterparty(),
                receipt.remittance().isEmpty() ? "" : " (" + receipt.remittance() + ')',
                doubt.text());
    tasks.add(
        new BilateralTask(
            DeskError.RECEIPT_UNAPPLIED.code(),
            receipt.counterparty(),
            receipt.name(),
            text,
            Optional.empty(),
            remedies));
  }
}
