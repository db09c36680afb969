package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.rules.ReceiptProposal.Reason;
import io.tallystick.fx.bilateral.rules.UnappliedEntry.Trait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the entries of all nostro accounts against expected receipts. The surest rule goes first
 * for all entries, so a guess never takes a receivable from an entry that names it. A debit in a
 * counterparty's account settles a payable by the same rules.
 */
public final class ReceiptRules {
  private final List<ReceiptMatch> matches = new ArrayList<>();
  private final Map<String, ReceiptProposal> proposals = new LinkedHashMap<>();
  private final Map<Receipt, Doubt> doubts = new LinkedHashMap<>();
  private final List<UnappliedEntry> otherBusiness = new ArrayList<>();

  private final Map<String, List<Expected>> byCounterparty;
  private final Map<Amount, List<Expected>> byAmount;
  private final Map<String, Set<Set<Expected>>> named = new HashMap<>();
  private final ToLongFunction<String> tolerances;

  /** The minor units that this decision has settled. */
  private final Map<Expected, Long> used = new HashMap<>();

  private final Set<Expected> proposed = new HashSet<>();

  /** Why a receipt is an open item. */
  public enum Doubt {
    PROPOSED("proposed: see its task, and fx receipt confirm"),
    EARLY("early: it settles its receivable on the value date"),
    AMBIGUOUS("ambiguous: several receivables or payables have this amount"),
    SHORT("short: less than the open amount"),
    EXCESS("more than the open amount"),
    SURPLUS("left over from a payment that has settled its receivable or payable"),
    UNEXPECTED("unexpected: nothing is open in this currency");

    private final String text;

    Doubt(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  /**
   * @param tolerances the shortfall that leaves a claim, by currency
   */
  public ReceiptRules(
      List<UnappliedEntry> entries, List<Expected> expected, ToLongFunction<String> tolerances) {
    this.tolerances = tolerances;
    List<Expected> unsettled = expected.stream().filter(one -> one.open() > 0).toList();
    this.byCounterparty = unsettled.stream().collect(Collectors.groupingBy(Expected::counterparty));
    this.byAmount =
        unsettled.stream().collect(Collectors.groupingBy(one -> one.amount().sized(one.open())));
    ReferenceIndex index = new ReferenceIndex(expected);
    entries.forEach(one -> named.put(one.name(), index.namedBy(one.details())));

    List<UnappliedEntry> left = new ArrayList<>(entries);
    left.removeIf(this::carryOver);
    left.removeIf(one -> settleByReference(one, 0));
    left.removeIf(one -> settleByReference(one, tolerance(one)));
    left.removeIf(this::undoOffset);
    left.removeAll(settleByPayer(left));
    left.forEach(this::proposeByReference);
    LumpSums sums = new LumpSums(unsettled, this::open);
    left.stream()
        .filter(one -> !proposals.containsKey(one.name()))
        .forEach(one -> proposeByAmount(one, sums));
    left.forEach(this::leave);
  }

  /** What settles without an operator. */
  public List<ReceiptMatch> matches() {
    return matches;
  }

  /** By the entry's name. */
  public Map<String, ReceiptProposal> proposals() {
    return proposals;
  }

  /** The open items that remain in counterparties' accounts, including proposed ones. */
  public Map<Receipt, Doubt> doubts() {
    return doubts;
  }

  /** The entries of shared accounts that are the bank's own money. */
  public List<UnappliedEntry> otherBusiness() {
    return otherBusiness;
  }

  /** The receipt of a void fixing settles its successor, whatever their amounts. */
  private boolean carryOver(UnappliedEntry entry) {
    if (carriedTo(entry).isEmpty()) {
      return false;
    }
    Optional<Expected> successor =
        ofPayer(entry).stream()
            .filter(one -> canSettle(entry, one))
            .max(Comparator.comparing(one -> one.name().number()));
    successor.ifPresent(one -> settle(entry, List.of(one)));
    return successor.isPresent();
  }

  private static String carriedTo(UnappliedEntry entry) {
    return entry.receipt().map(Receipt::carriedTo).orElse("");
  }

  private boolean settleByReference(UnappliedEntry entry, long tolerance) {
    List<Expected> paid = paidBy(entry, bestNamed(entry), tolerance);
    if (paid.isEmpty() || objection(entry).isPresent()) {
      return false;
    }
    settle(entry, paid);
    return true;
  }

  /** A bank may still pay each amount of a changed trade in full. */
  private boolean undoOffset(UnappliedEntry entry) {
    Optional<Expected> paid =
        bestNamed(entry).stream()
            .filter(one -> one.offset() > 0 && !used.containsKey(one) && isEligible(entry, one))
            .filter(
                one -> {
                  long shortfall = one.open() + one.offset() - entry.rest().size();
                  return shortfall >= 0 && shortfall <= tolerance(entry);
                })
            .filter(any -> objection(entry).isEmpty())
            .findFirst();
    paid.ifPresent(
        one -> {
          used.put(one, -one.offset());
          settle(entry, List.of(one));
        });
    return paid.isPresent();
  }

  /** In any currency and direction: a credit may return a payment of ours. */
  private boolean namesAnything(UnappliedEntry entry) {
    return !named.get(entry.name()).isEmpty();
  }

  /** Why the references of an entry that names something are not enough. */
  private Optional<Reason> objection(UnappliedEntry entry) {
    List<String> counterparties =
        bestNamed(entry).stream().map(Expected::counterparty).distinct().toList();
    if (entry.rest().minor() < 0 && entry.receipt().isEmpty()) {
      return Optional.of(Reason.MANUAL_PAYMENT);
    }
    if (counterparties.size() > 1) {
      return Optional.of(Reason.SEVERAL_COUNTERPARTIES);
    }
    return entry.details().payer().isEmpty() || entry.isFrom(counterparties.get(0))
        ? Optional.empty()
        : Optional.of(Reason.OTHER_PAYER);
  }

  /**
   * What an entry names, the payer's if there are any. A reference that recurs, such as 22C, gives
   * way to a narrower one.
   */
  private List<Expected> bestNamed(UnappliedEntry entry) {
    List<Set<Expected>> sets =
        named.get(entry.name()).stream()
            .map(
                all ->
                    all.stream().filter(one -> one.fits(entry.rest())).collect(Collectors.toSet()))
            .filter(all -> !all.isEmpty())
            .toList();
    List<Expected> best =
        sets.stream()
            .filter(
                wide ->
                    sets.stream()
                        .noneMatch(
                            narrow -> narrow.size() < wide.size() && wide.containsAll(narrow)))
            .flatMap(Set::stream)
            .distinct()
            .sorted(
                Comparator.comparing(Expected::valueDate)
                    .thenComparing(one -> one.name().toString()))
            .toList();
    List<Expected> own = best.stream().filter(one -> entry.isFrom(one.counterparty())).toList();
    return own.isEmpty() ? best : own;
  }

  /**
   * The closest one that has the entry's amount, or else all if it is their sum. Empty otherwise.
   */
  private List<Expected> paidBy(UnappliedEntry entry, List<Expected> some, long tolerance) {
    List<Expected> due =
        some.stream()
            .filter(one -> canSettle(entry, one))
            .sorted(Comparator.comparingLong(this::open))
            .toList();
    return Stream.concat(due.stream().map(List::of), Stream.of(due))
        .filter(
            group -> {
              long shortfall = group.stream().mapToLong(this::open).sum() - entry.rest().size();
              return shortfall >= 0
                  && shortfall <= tolerance
                  && shortfall < open(group.get(group.size() - 1));
            })
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Equal amounts are no doubt once all of them have arrived, and neither is the total of all that
   * is due. Returns the entries that it has used.
   */
  private Set<UnappliedEntry> settleByPayer(List<UnappliedEntry> entries) {
    Set<UnappliedEntry> settled = new HashSet<>();
    Collection<List<UnappliedEntry>> groups =
        entries.stream()
            .filter(
                one ->
                    one.receipt().isPresent()
                        && !one.mayBeOtherBusiness()
                        && carriedTo(one).isEmpty()
                        && !namesAnything(one))
            .collect(
                Collectors.groupingBy(
                    one -> Map.entry(one.details().payer(), one.rest()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values();
    for (List<UnappliedEntry> equal : groups) {
      UnappliedEntry first = equal.get(0);
      List<Expected> due = withAmountOf(first);
      List<Expected> total = paidBy(first, ofPayer(first), 0);
      if (total.size() > 1 && first.rest().minor() > 0) {
        settle(first, total);
        settled.add(first);
      } else if (due.size() <= equal.size()) {
        for (int at = 0; at < due.size(); at++) {
          settle(equal.get(at), List.of(due.get(at)));
          settled.add(equal.get(at));
        }
      }
    }
    return settled;
  }

  private void proposeByReference(UnappliedEntry entry) {
    List<Expected> best = bestNamed(entry);
    if (!best.isEmpty()) {
      objection(entry)
          .ifPresent(
              reason ->
                  propose(entry, reason, best, some -> paidBy(entry, some, tolerance(entry))));
    }
  }

  private void proposeByAmount(UnappliedEntry entry, LumpSums sums) {
    List<Expected> best = bestNamed(entry);
    List<Expected> equal = withAmountOf(entry);
    List<Expected> fitting = equal.isEmpty() ? sums.partsOf(entry) : equal;
    UnaryOperator<List<Expected>> exact = some -> paidBy(entry, some, 0);
    if (namesAnything(entry)) {
      propose(entry, Reason.OTHER_REFERENCE, equal, exact);
      if (entry.receipt().isEmpty() && !proposals.containsKey(entry.name())) {
        propose(entry, Reason.OTHER_AMOUNT, best, some -> some);
      }
    } else if (entry.hasKnownPayer() && entry.mayBeOtherBusiness()) {
      propose(entry, Reason.SHARED_NOSTRO, fitting.isEmpty() ? ofPayer(entry) : fitting, exact);
    } else if (entry.receipt().isEmpty() && entry.rest().minor() < 0) {
      propose(entry, Reason.MANUAL_PAYMENT, equal, exact);
    } else if (entry.receipt().isEmpty()) {
      propose(
          entry,
          Reason.AMOUNT_ALONE,
          fitting.stream().filter(one -> !entry.details().day().isBefore(one.valueDate())).toList(),
          exact);
    }
  }

  /**
   * Prefers what no other entry is proposed for, so that equal proposals can be confirmed together.
   *
   * @param choose picks among one counterparty's candidates
   */
  private void propose(
      UnappliedEntry entry,
      Reason reason,
      List<Expected> candidates,
      UnaryOperator<List<Expected>> choose) {
    List<List<Expected>> choices =
        candidates.stream()
            .filter(one -> canSettle(entry, one))
            .sorted(Comparator.comparing(proposed::contains))
            .collect(
                Collectors.groupingBy(Expected::counterparty, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(choose)
            .filter(some -> !some.isEmpty())
            .toList();
    if (!choices.isEmpty()) {
      choices.forEach(proposed::addAll);
      proposals.put(
          entry.name(),
          new ReceiptProposal(reason, choices.stream().map(some -> match(entry, some)).toList()));
    }
  }

  private void leave(UnappliedEntry entry) {
    if (entry.is(Trait.SHARED) && !proposals.containsKey(entry.name()) && !namesAnything(entry)) {
      otherBusiness.add(entry);
    } else {
      entry.receipt().ifPresent(receipt -> doubts.put(receipt, doubt(entry, receipt)));
    }
  }

  private void settle(UnappliedEntry entry, List<Expected> paid) {
    ReceiptMatch match = match(entry, paid);
    matches.add(match);
    for (int at = 0; at < match.parts().size(); at++) {
      used.merge(paid.get(at), match.parts().get(at).amount().size(), Long::sum);
    }
  }

  private ReceiptMatch match(UnappliedEntry entry, List<Expected> paid) {
    List<ReceiptEvent.Applied> parts = new ArrayList<>();
    long rest = entry.rest().size();
    for (int at = 0; at < paid.size() && rest > 0; at++) {
      Expected one = paid.get(at);
      parts.add(
          new ReceiptEvent.Applied(
              entry.name(), one.name(), entry.rest().sized(Math.min(rest, open(one)))));
      rest -= open(one);
    }
    return new ReceiptMatch(entry, parts, rest < 0 && -rest <= tolerance(entry) ? -rest : 0);
  }

  private long tolerance(UnappliedEntry entry) {
    return entry.rest().minor() > 0 ? tolerances.applyAsLong(entry.rest().currency()) : 0;
  }

  private long open(Expected one) {
    return one.open() - used.getOrDefault(one, 0L);
  }

  private boolean canSettle(UnappliedEntry entry, Expected one) {
    return open(one) > 0 && isEligible(entry, one);
  }

  private static boolean isEligible(UnappliedEntry entry, Expected one) {
    return one.isDue()
        && entry.isInTimeFor(one)
        && !entry.is(Trait.FORWARD_DATED)
        && (entry.is(Trait.MOVABLE) || entry.isFrom(one.counterparty()))
        && (carriedTo(entry).isEmpty() || carriedTo(entry).equals(one.name().series()));
  }

  private List<Expected> withAmountOf(UnappliedEntry entry) {
    return byAmount.getOrDefault(entry.rest(), List.of()).stream()
        .filter(one -> !entry.hasKnownPayer() || entry.isFrom(one.counterparty()))
        .filter(one -> !used.containsKey(one) && canSettle(entry, one))
        .toList();
  }

  private List<Expected> ofPayer(UnappliedEntry entry) {
    return byCounterparty.getOrDefault(entry.details().payer(), List.of()).stream()
        .filter(one -> one.fits(entry.rest()) && open(one) > 0)
        .toList();
  }

  private Doubt doubt(UnappliedEntry entry, Receipt receipt) {
    List<Expected> fitting = ofPayer(entry);
    if (proposals.containsKey(entry.name())) {
      return Doubt.PROPOSED;
    }
    if (!receipt.applied().isEmpty() || !receipt.carriedTo().isEmpty()) {
      return Doubt.SURPLUS;
    }
    if (fitting.isEmpty()) {
      return Doubt.UNEXPECTED;
    }
    if (!withAmountOf(entry).isEmpty()) {
      return Doubt.AMBIGUOUS;
    }
    if (fitting.stream().anyMatch(one -> open(one) == entry.rest().size())) {
      return Doubt.EARLY;
    }
    return fitting.stream().anyMatch(one -> open(one) > entry.rest().size())
        ? Doubt.SHORT
        : Doubt.EXCESS;
  }
}
