package io.tallystick.fx.bilateral.desk;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.bilateral.book.Advice;
import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.rules.NetDifferences;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The steps of a bank's own desk that need two people. Each is one chain that takes effect with its
 * approval, and a repeat after that changes nothing.
 */
public final class Decisions {
  /** A chain that waits for approval has at most 256 rows. */
  private static final int ROWS_MAX = 256;

  private static final Ids IDS = new Ids();

  private final BilateralDesk desk;
  private final BilateralBook book;

  Decisions(BilateralDesk desk) {
    this.desk = desk;
    this.book = desk.settlements();
  }

  /**
   * Agrees a net in place of the counterparty's advice, or a gross payable whose opposite amount
   * was written off. The approver sees the differing advices, or the other fixing.
   */
  public PaymentOutcome agree(FixingName name) {
    Fixing fixing = live(name);
    List<String> doubts =
        fixing.isAgreed()
            ? offsets(fixing)
            : NetDifferences.of(fixing, book.of(name.counterparty()));
    if (fixing.isAgreed() && doubts.isEmpty()) {
      return PaymentOutcome.DONE_BEFORE;
    }
    Evidence evidence = Evidence.NONE;
    for (String difference : doubts.stream().limit(20).toList()) {
      evidence = evidence.and("Warning: " + difference + '.');
    }
    long seenNs =
        book.of(name.counterparty()).differing(fixing).stream()
            .filter(any -> fixing.isNet())
            .mapToLong(Advice::receivedNs)
            .max()
            .orElse(0);
    return request(
        "agreement",
        evidence,
        key -> List.of(new FixingEvent.Agreed(fixing.terms(), seenNs).posting(key)));
  }

  private List<String> offsets(Fixing fixing) {
    return fixing
        .openPayables()
        .flatMap(leg -> desk.paymentRules().offsetting(fixing, leg).stream())
        .map(
            other ->
                "the trade was amended or cancelled. By %s we %s"
                    .formatted(other.name(), other.terms().payments()))
        .distinct()
        .toList();
  }

  /** Voids fixings together, so that their trades are fixed again as one. */
  public PaymentOutcome voidFixings(Collection<FixingName> names) {
    List<Fixing> fixings =
        names.stream().distinct().map(book::get).filter(one -> !one.has(Fixing.Mark.VOID)).toList();
    fixings.forEach(this::requireVoidable);
    if (fixings.isEmpty()) {
      return PaymentOutcome.DONE_BEFORE;
    }
    return request(
        "void",
        Summary.of(
            "Void %d nets or gross trades",
            fixings.size(), fixings.stream().flatMap(one -> one.legs().stream()).map(Leg::amount)),
        Evidence.NONE,
        key -> {
          List<Posting> rows = new ArrayList<>();
          for (Fixing fixing : fixings) {
            rows.add(new FixingEvent.Voided(fixing.terms()).posting(key));
            rows.addAll(BilateralRows.claimFirst(fixing));
            rows.addAll(BilateralRows.amounts(fixing.terms(), -1, key));
          }
          return rows;
        });
  }

  private void requireVoidable(Fixing fixing) {
    boolean hasSettledTrade =
        book.trades().of(fixing.name()).stream()
            .anyMatch(line -> desk.trade(line.trade()).state() == TradeState.SETTLED);
    if (fixing.has(Fixing.Mark.BEGUN)
        || hasSettledTrade
        || fixing.terms().basis() == FixingEvent.Basis.REPAYMENT) {
      throw DeskError.FIXING_NOT_VOIDABLE.error(
          fixing.name()
              + " has an order or a write-off, is settled, or repays an entry: amend or cancel its trades, or write off what is open");
    }
  }

  /** Lets payables pass the limit or go to an overdue counterparty, at today's risk. */
  public PaymentOutcome release(List<FixingName> names) {
    return new Releases(desk).request(names.stream().distinct().map(this::live).toList());
  }

  public SetOffs setOffs() {
    return new SetOffs(desk);
  }

  public WriteOffs writeOffs() {
    return new WriteOffs(this);
  }

  /** Settles fixings with a receipt, in their order and as far as it goes. */
  public PaymentOutcome apply(String item, List<FixingName> names) {
    return desk.receipts().apply(item, names);
  }

  /** Turns the rest of a credit into a payable, and that of a debit into a receivable. */
  public PaymentOutcome repay(String item) {
    Receipt receipt = receipt(item);
    FixingName first = new FixingName(receipt.counterparty(), "R" + receipt.name(), 1);
    if (!receipt.isOpen()) {
      return repeated(book.find(first).isPresent(), "the entry " + item + " is used up");
    }
    FixingName name = desk.fixings().names(List.of(first)).get(0);
    Instant booked = Instant.ofEpochSecond(0, receipt.bookedNs());
    LocalDate day =
        LocalDate.ofInstant(
            booked, desk.timetable().tables().cutOffs().get(receipt.amount().currency()).zone());
    Amount back = receipt.rest().with(-receipt.rest().minor());
    FixingEvent.Made terms =
        new FixingEvent.Made(name, FixingEvent.Basis.REPAYMENT, day, booked, 0, "", List.of(back));
    return request(
        "repayment",
        evidence(receipt),
        key ->
            List.of(
                new ReceiptEvent.Repaid(receipt.name(), terms)
                    .posting(key + '/' + receipt.changedNs()),
                BilateralRows.claim(receipt),
                Posting.of(BilateralRows.idOf(name), Code.BILATERAL, Accounts.none())));
  }

  static Evidence evidence(Receipt receipt) {
    String text = receipt.remittance().isEmpty() ? "" : ", \"" + receipt.remittance() + '"';
    return Evidence.NONE.and(
        "Entry %s: a %s of %s%s. %s of it is open."
            .formatted(
                receipt.name(),
                receipt.amount().minor() > 0 ? "credit" : "debit",
                receipt.amount().text(),
                text,
                receipt.rest().text()));
  }

  Receipt receipt(String item) {
    return book.receipt(item.toLowerCase(Locale.ROOT))
        .orElseThrow(
            () ->
                BankError.OPEN_ITEM_NOT_FOUND.error(
                    "no entry of a counterparty is named "
                        + item
                        + ": fx bank item list shows them. Assign an unidentified entry to its counterparty first"));
  }

  /** Fails unless the fixing is known and not void. */
  public Fixing live(FixingName name) {
    Fixing fixing = book.get(name);
    if (fixing.has(Fixing.Mark.VOID)) {
      throw DeskError.FIXING_VOID.error(name + " is void: fx fixing list shows what replaces it");
    }
    return fixing;
  }

  /** Fails while it is undecided whether one of the fixing's trades settles elsewhere. */
  void requireRouted(Fixing fixing) {
    Optional<String> mark = desk.fixingRules().undecidedRoute(fixing);
    if (mark.isPresent()) {
      throw DeskError.SETTLEMENT_DIFFERS.error(
          mark.get() + ". Decide that first, with fx trade route or fx trade accept");
    }
  }

  /** Fails unless the fixing has an amount in the currency. */
  public static Leg leg(Fixing fixing, String currency) {
    return fixing
        .leg(currency)
        .orElseThrow(
            () -> DeskError.NOTHING_OPEN.error(fixing.name() + " has no amount in " + currency));
  }

  static PaymentOutcome repeated(boolean isDone, String otherwise) {
    if (!isDone) {
      throw DeskError.NOTHING_OPEN.error(otherwise + ": see fx fixing list and fx bank item list");
    }
    return PaymentOutcome.DONE_BEFORE;
  }

  /**
   * Requests the approval of rows. Their debit of {@code control} names the step, so a decline bars
   * no other.
   *
   * @param rows for the key of an attempt
   */
  PaymentOutcome request(String what, Evidence evidence, Function<String, List<Posting>> rows) {
    return request(what, Summary.OF_ONE, evidence, rows);
  }

  /** The same for a step that may concern several items. */
  PaymentOutcome request(
      String what, Summary summary, Evidence evidence, Function<String, List<Posting>> rows) {
    IntFunction<List<Posting>> chain =
        attempt -> {
          List<Posting> all = new ArrayList<>(rows.apply("decision/" + attempt));
          String ids =
              all.stream().map(row -> KeyedIds.hex(row.id())).collect(Collectors.joining());
          all.add(
              Posting.of(
                  IDS.of("bilateral/control/" + ids),
                  Code.BILATERAL,
                  Ops.approval(Accounts.TURNED)));
          List<Posting> whole = summary.above(evidence, all).on(Ops.chain(all));
          if (whole.size() > ROWS_MAX) {
            throw DeskError.FIXINGS_TOO_MANY.error(
                "one approval cannot cover this many payables and receivables: name fewer");
          }
          return whole;
        };
    RowResult result = ChainResult.of(new ChainAttempts(desk.ledger()).request(chain)).result();
    desk.history().catchUp();
    return PaymentOutcome.of(result).orElseThrow(() -> Refusals.error(what, result));
  }
}
