package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.rules.ReceiptMatch;
import io.tallystick.fx.bilateral.rules.ReceiptProposal;
import io.tallystick.fx.bilateral.rules.UnappliedEntry;
import io.tallystick.fx.bilateral.rules.UnappliedEntry.Trait;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The decisions of two people on what entries settle. A repeat after the approval changes nothing.
 */
public final class ReceiptDecisions {
  /** Leaves room in an approval's 256 rows for the evidence. */
  private static final int ROWS_MAX = 190;

  private final BilateralDesk desk;

  /**
   * @param rows for the key of an attempt
   */
  private record Part(Amount amount, String evidence, Function<String, List<Posting>> rows) {}

  ReceiptDecisions(BilateralDesk desk) {
    this.desk = desk;
  }

  /** Settles what is proposed for each entry. */
  public PaymentOutcome confirm(List<String> items) {
    List<UnappliedEntry> entries = entries(items);
    Map<String, ReceiptProposal> proposals = desk.receiptRules().proposals();
    Set<String> taken = new HashSet<>();
    List<Part> parts = new ArrayList<>();
    for (UnappliedEntry entry : entries) {
      ReceiptProposal proposal = proposals.get(entry.name());
      if (proposal == null && entry.receipt().filter(one -> !one.applied().isEmpty()).isPresent()) {
        continue;
      }
      if (proposal == null || proposal.choices().size() > 1) {
        throw DeskError.RECEIPT_DOES_NOT_FIT.error(
            "the entry %s has no proposal, or several: name its receivable with fx receipt apply"
                .formatted(entry.name()));
      }
      ReceiptMatch match = proposal.choices().get(0);
      for (FixingName name : match.names()) {
        if (!taken.add(name + " " + entry.rest().currency())) {
          throw DeskError.RECEIPT_DOES_NOT_FIT.error(
              "%s and another of these entries are both proposed for %s: leave one out"
                  .formatted(entry.name(), name));
        }
      }
      parts.add(
          new Part(
              entry.rest(),
              "Entry %s: %s.".formatted(entry.name(), proposal.text()),
              key -> rows(match, key)));
    }
    return request("Confirm %d entries", parts);
  }

  /** Books entries as the bank's own money, which ends their proposals and holds. */
  public PaymentOutcome dismiss(List<String> items) {
    String own = desk.timetable().ownBank().member();
    List<Part> parts = new ArrayList<>();
    for (UnappliedEntry entry : entries(items)) {
      if (!entry.is(Trait.MOVABLE)) {
        throw DeskError.RECEIPT_DOES_NOT_FIT.error(
            "%s is not a whole, unused entry of the bank: repay its rest, or write it off"
                .formatted(entry.name()));
      }
      parts.add(
          new Part(
              entry.rest(),
              "Entry %s: %s is our own money, and settles no trade."
                  .formatted(entry.name(), entry.describe()),
              key -> new EntryMoves(desk.entries()).assign(entry, own, key)));
    }
    return request("Book %d entries as our own money", parts);
  }

  /** Settles fixings of one counterparty with an entry, in their order and as far as it goes. */
  PaymentOutcome apply(String item, List<FixingName> names) {
    UnappliedEntry entry = entries(List.of(item)).get(0);
    if (entry.is(Trait.FORWARD_DATED)) {
      throw BankError.CREDIT_NOT_AVAILABLE.error(
          "%s has the value date %s: repeat the command on that day"
              .formatted(item, entry.details().day()));
    }
    String owner = entry.is(Trait.MOVABLE) ? names.get(0).counterparty() : entry.details().payer();
    boolean isDebit = entry.receipt().map(Receipt::amount).orElse(entry.rest()).minor() < 0;
    List<ReceiptEvent.Applied> parts = new ArrayList<>();
    long rest = entry.rest().size();
    for (FixingName name : new LinkedHashSet<>(names)) {
      Fixing fixing = desk.decisions().live(name);
      Leg leg = Decisions.leg(fixing, entry.rest().currency());
      if (!name.counterparty().equals(owner) || leg.isPayable() != isDebit) {
        throw DeskError.RECEIPT_DOES_NOT_FIT.error(
            "the entry %s settles only %s of %s"
                .formatted(item, isDebit ? "payables" : "receivables", owner));
      }
      if (isDebit) {
        desk.decisions().requireRouted(fixing);
      }
      long size = Math.min(rest, leg.unsettled().size());
      if (size > 0) {
        parts.add(new ReceiptEvent.Applied(entry.name(), name, leg.amount().sized(size)));
      }
      rest -= size;
    }
    if (parts.isEmpty()) {
      return Decisions.repeated(
          entry
              .receipt()
              .filter(one -> names.stream().anyMatch(name -> one.appliedTo(name) > 0))
              .isPresent(),
          "the entry " + item + " is used up, or the amount is settled");
    }
    Evidence evidence =
        entry
            .receipt()
            .filter(one -> one.counterparty().equals(owner))
            .map(Decisions::evidence)
            .orElseGet(
                () ->
                    Evidence.NONE.and(
                        "Entry %s: %s is booked to %s."
                            .formatted(entry.name(), entry.describe(), owner)));
    Summary summary =
        Summary.of(
            "Settle %d nets or gross trades with one entry",
            parts.size(), parts.stream().map(ReceiptEvent.Applied::amount));
    return desk.decisions()
        .request("receipt", summary, evidence, key -> rows(new ReceiptMatch(entry, parts, 0), key));
  }

  /**
   * Books a match, with the claims of all that it changes. Its entry first moves to the
   * counterparty if necessary.
   */
  List<Posting> rows(ReceiptMatch match, String key) {
    UnappliedEntry entry = match.entry();
    Optional<Receipt> inPlace =
        entry.receipt().filter(one -> one.counterparty().equals(match.counterparty()));
    long changedNs = entry.receipt().map(Receipt::changedNs).orElse(0L);
    Set<Posting> claims = new LinkedHashSet<>();
    for (FixingName name : match.names()) {
      Fixing fixing = desk.settlements().get(name);
      Leg leg = Decisions.leg(fixing, entry.rest().currency());
      changedNs = Math.max(changedNs, leg.changedNs());
      claims.add(BilateralRows.claim(fixing, leg));
      inPlace.map(BilateralRows::claim).ifPresent(claims::add);
    }
    String version = key + '/' + changedNs;
    List<Posting> rows =
        new ArrayList<>(
            inPlace.isPresent()
                ? List.of()
                : new EntryMoves(desk.entries()).assign(entry, match.counterparty(), version));
    match.parts().forEach(part -> rows.add(part.posting(version)));
    match.claimed().ifPresent(claim -> rows.add(claim.posting(version)));
    rows.addAll(claims);
    return rows;
  }

  private List<UnappliedEntry> entries(List<String> items) {
    desk.entries().expire();
    Map<String, UnappliedEntry> open =
        desk.entries().unapplied().stream()
            .collect(Collectors.toMap(UnappliedEntry::name, one -> one));
    return items.stream()
        .map(item -> item.toLowerCase(Locale.ROOT))
        .distinct()
        .map(
            item ->
                Optional.ofNullable(open.get(item))
                    .or(() -> desk.entries().find(item))
                    .orElseThrow(
                        () ->
                            BankError.OPEN_ITEM_NOT_FOUND.error(
                                "no entry that can be applied is named "
                                    + item
                                    + ": see fx bank item list and fx receipt list")))
        .toList();
  }

  /** Makes as few requests as hold the parts. */
  private PaymentOutcome request(String action, List<Part> parts) {
    List<List<Part>> requests = new ArrayList<>();
    int room = 0;
    for (Part part : parts) {
      int size = part.rows.apply("").size();
      if (size > room) {
        requests.add(new ArrayList<>());
        room = ROWS_MAX;
      }
      if (size > 0) {
        requests.get(requests.size() - 1).add(part);
        room -= size;
      }
    }
    PaymentOutcome outcome = PaymentOutcome.DONE_BEFORE;
    for (List<Part> some : requests) {
      Evidence evidence = Evidence.NONE;
      for (Part part : some) {
        evidence = evidence.and(part.evidence);
      }
      PaymentOutcome next =
          desk.decisions()
              .request(
                  "receipt",
                  Summary.of(action, some.size(), some.stream().map(Part::amount)),
                  evidence,
                  key -> some.stream().flatMap(part -> part.rows.apply(key).stream()).toList());
      outcome = outcome.isWaiting() ? outcome : next;
    }
    desk.entries().expire();
    return outcome;
  }
}
