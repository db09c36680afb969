package io.tallystick.fx.bilateral.book;

import io.tallystick.base.Checks;
import io.tallystick.fx.bilateral.event.AdviceEvent;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.CounterpartyEvent;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.MessagesEvent;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.bilateral.event.StoredJson;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.history.SettlementBook;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.tables.RowsInUse;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state of a bank's own desk beyond its trades. A club's is empty. Not thread-safe. */
public final class BilateralBook implements SettlementBook {
  private final Map<String, CounterpartyBook> counterparties = new TreeMap<>();
  private final RunBook runs = new RunBook();
  private final FixedTrades trades = new FixedTrades();
  private final ConfirmationTimes confirmations = new ConfirmationTimes();
  private final TermsBook terms = new TermsBook();
  private final UnwrittenMessages messages = new UnwrittenMessages();

  /** Those that have ever had a fixing, an advice or a receipt, by name. */
  public Collection<CounterpartyBook> counterparties() {
    return Collections.unmodifiableCollection(counterparties.values());
  }

  /** An empty book if the counterparty has none. */
  public CounterpartyBook of(String counterparty) {
    CounterpartyBook book = counterparties.get(counterparty);
    return book == null ? new CounterpartyBook(counterparty) : book;
  }

  /** For a change. */
  private CounterpartyBook open(String counterparty) {
    CounterpartyBook book = counterparties.computeIfAbsent(counterparty, CounterpartyBook::new);
    book.current.expire();
    return book;
  }

  /** By counterparty, oldest first. */
  public Stream<Fixing> fixings() {
    return counterparties.values().stream().flatMap(book -> book.fixings().stream());
  }

  public Optional<Fixing> find(FixingName name) {
    return of(name.counterparty()).fixing(name);
  }

  /** Fails with {@code fixing_not_found}. */
  public Fixing get(FixingName name) {
    return find(name).orElseThrow(() -> FixingName.notFound(name.toString()));
  }

  public Optional<Receipt> receipt(String name) {
    return counterparties.values().stream()
        .flatMap(book -> book.receipts.find(name).stream())
        .findFirst();
  }

  public RunBook runs() {
    return runs;
  }

  public FixedTrades trades() {
    return trades;
  }

  public TermsBook terms() {
    return terms;
  }

  public ConfirmationTimes confirmations() {
    return confirmations;
  }

  public UnwrittenMessages messages() {
    return messages;
  }

  @Override
  public String word() {
    return "bilateral";
  }

  @Override
  public void apply(Settled row) {
    BilateralEvents.read(row).ifPresent(event -> apply(event, row.timestampNs()));
  }

  /**
   * Applies the next event. A decision may have waited for its approval, so one whose subject has
   * ended since has no effect.
   */
  private void apply(BilateralEvent event, long atNs) {
    if (event instanceof FixingEvent ofFixing) {
      applyToFixing(ofFixing, open(ofFixing.fixing().counterparty()), atNs);
    } else if (event instanceof TermsEvent ofTerms) {
      terms.apply(ofTerms);
      messages.addAmendment(ofTerms, atNs);
    } else if (event instanceof AdviceEvent advice) {
      open(advice.counterparty()).advices.apply(advice, atNs);
    } else if (event instanceof PaymentEvent payment) {
      open(payment.fixing().counterparty()).apply(payment, atNs);
    } else if (event instanceof RunEvent.Listed part) {
      runs.apply(part);
    } else if (event instanceof RunEvent.Lapsed lapsed) {
      runs.apply(lapsed);
    } else if (event instanceof CounterpartyEvent decision) {
      open(decision.counterparty()).decide(decision, atNs);
    } else if (event instanceof ReceiptEvent receipt) {
      open(receipt.counterparty()).receipts.apply(receipt, atNs);
    } else if (event instanceof MessagesEvent progress) {
      messages.apply(progress, atNs);
    }
  }

  private void applyToFixing(FixingEvent event, CounterpartyBook book, long atNs) {
    Optional<Fixing> fixing = book.stored(event.fixing());
    if (event instanceof FixingEvent.Made made) {
      book.add(made, atNs);
      messages.addAdvice(made, atNs);
    } else if (event instanceof FixingEvent.TradesListed listed) {
      trades.add(listed, fixing.orElseThrow().has(Fixing.Mark.VOID));
    } else if (event instanceof FixingEvent.Agreed agreed) {
      fixing.ifPresent(one -> book.put(one.agreed(agreed.seenNs(), atNs)));
    } else if (event instanceof FixingEvent.Voided) {
      trades.of(event.fixing()).forEach(line -> confirmations.waive(line.trade()));
      // A void ends an agreement. The advices of a net that was not agreed may fit its successor.
      voidFixing(fixing.orElseThrow(), any -> !fixing.orElseThrow().isAdvised(), atNs);
    } else if (event instanceof FixingEvent.Replaced replaced) {
      voidFixing(fixing.orElseThrow(), currency -> !replaced.currencies().contains(currency), atNs);
    } else if (event instanceof FixingEvent.Retired retired) {
      book.retire(event.fixing().series(), retired.changedNs(), atNs)
          .forEach(one -> trades.retire(one.name()));
    }
  }

  private void voidFixing(Fixing fixing, Predicate<String> keepsAdvice, long atNs) {
    messages.addAdvice(fixing.terms(), atNs);
    open(fixing.name().counterparty()).voidFixing(fixing, keepsAdvice, atNs);
    trades.voidFixing(fixing.name());
  }

  /** The state as lines of a snapshot, each a word and a JSON object. */
  @Override
  public Stream<String> lines() {
    Stream<String> progress = messages.stored().map(stored -> line("messages", stored)).stream();
    return Stream.of(
            progress,
            runs.all().stream().map(run -> line("run", run)),
            counterparties.values().stream().flatMap(this::lines),
            terms.notes().map(note -> "terms " + note),
            confirmations.lines().map(line -> "confirmed " + line))
        .flatMap(lines -> lines);
  }

  private Stream<String> lines(CounterpartyBook book) {
    List<String> lines = new ArrayList<>();
    for (Fixing fixing : book.stored()) {
      lines.add(line("fixing", fixing));
      trades.listed(fixing.name()).forEach(listed -> lines.add(line("trades", listed)));
    }
    book.current.setOffs().forEach(setOff -> lines.add(line("set-off", setOff)));
    book.stop().ifPresent(stop -> lines.add(line("stop", stop)));
    book.advices().forEach(advice -> lines.add(line("advice", advice)));
    book.receipts().forEach(receipt -> lines.add(line("receipt", receipt)));
    return lines.stream();
  }

  private static String line(String word, Object value) {
    return word + ' ' + StoredJson.write(value);
  }

  @Override
  public void restore(String line) {
    String[] parts = line.split(" ", 2);
    switch (parts[0]) {
      case "messages" ->
          messages.restore(StoredJson.read(parts[1], UnwrittenMessages.Stored.class));
      case "terms" -> terms.apply((TermsEvent) BilateralEvents.parse(parts[1]));
      case "set-off" -> apply(StoredJson.read(parts[1], PaymentEvent.SetOff.class), 0);
      case "confirmed" -> confirmations.restore(parts[1]);
      case "trades" -> apply(StoredJson.read(parts[1], FixingEvent.TradesListed.class), 0);
      case "fixing" -> {
        Fixing fixing = StoredJson.read(parts[1], Fixing.class);
        open(fixing.name().counterparty()).put(fixing);
      }
      case "run" -> runs.put(StoredJson.read(parts[1], RunBook.Run.class));
      case "stop" -> {
        PaymentStop stop = StoredJson.read(parts[1], PaymentStop.class);
        open(stop.counterparty()).stop = Optional.of(stop);
      }
      case "advice" -> {
        Advice advice = StoredJson.read(parts[1], Advice.class);
        open(advice.counterparty()).advices.put(advice);
      }
      case "receipt" -> {
        Receipt receipt = StoredJson.read(parts[1], Receipt.class);
        open(receipt.counterparty()).receipts.put(receipt);
      }
      default -> Checks.that(false, "lines of a snapshot have a known kind");
    }
  }

  @Override
  public void captured(String bank, long atNs, TableVersions tables) {
    if (tables.byTable().containsKey(TableVersions.OWN_BANK)) {
      messages.add(bank, atNs);
    }
  }

  @Override
  public void matched(TradeId side, long atNs, TableVersions tables) {
    if (tables.byTable().containsKey(TableVersions.OWN_BANK)) {
      confirmations.put(side, atNs);
    }
  }

  @Override
  public void retain(Predicate<TradeId> isInMemory) {
    confirmations.retain(isInMemory);
    terms.retain(isInMemory);
  }

  @Override
  public void requireRows(BiPredicate<String, String> isListed) {
    for (CounterpartyBook book : counterparties()) {
      Stream.concat(
              book.fixings().stream().flatMap(one -> one.terms().amounts().stream()),
              book.receipts().stream().filter(Receipt::isOpen).map(Receipt::amount))
          .filter(amount -> !isListed.test(book.counterparty(), amount.currency()))
          .findFirst()
          .ifPresent(
              amount -> {
                throw RowsInUse.needed(
                    book.counterparty() + ' ' + amount.currency(),
                    "it has a recent payable or receivable, or an open item");
              });
    }
  }
}
