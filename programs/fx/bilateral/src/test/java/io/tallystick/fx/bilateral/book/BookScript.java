package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the book of counterparty B from steps such as {@code fix T1-1 EUR 10 USD -12; order T1-1
 * USD -12}. Amounts are whole units.
 */
public final class BookScript {
  public static final LocalDate DAY = LocalDate.of(2027, 1, 13);
  public static final Instant MORNING = Instant.parse("2027-01-13T06:00:00Z");

  public final CounterpartyBook book = new CounterpartyBook("B");
  private long atNs = TimeUnit.SECONDS.toNanos(MORNING.getEpochSecond());

  public BookScript run(String steps) {
    for (String step : steps.split("; ", -1)) {
      if (!step.equals("-")) {
        book.current.expire();
        atNs++;
        run(step.split(" ", -1));
      }
    }
    return this;
  }

  private void run(String[] words) {
    FixingName name = name(words[1]);
    switch (words[0]) {
      case "fix" ->
          book.add(
              new FixingEvent.Made(
                  name,
                  FixingEvent.Basis.GROSS,
                  DAY,
                  MORNING,
                  1,
                  "",
                  List.of(amount(words, 2), amount(words, 4))),
              atNs);
      case "order" -> book.apply(new PaymentEvent.Ordered(name, 1, amount(words, 2)), atNs);
      case "return" -> book.apply(new PaymentEvent.Refunded(name, 1, amount(words, 2)), atNs);
      case "write-off" -> book.apply(new PaymentEvent.WrittenOff(name, amount(words, 2)), atNs);
      case "set-off" ->
          book.apply(new PaymentEvent.SetOff(name, name(words[2]), amount(words, 3)), atNs);
      case "release" ->
          book.apply(
              new PaymentEvent.Released(
                  name,
                  amount(words, 2),
                  Amount.dollars(0),
                  Amount.dollars(0),
                  Stream.of(words).skip(4).map(BookScript::name).toList()),
              atNs);
      case "agree" -> book.put(book.stored(name).orElseThrow().agreed(0, atNs));
      case "retire" -> book.retire(name.series(), atNs, atNs);
      case "entry" -> {
        book.receipts.book(words[1], amount(words, 2), "", atNs);
        book.receipts.apply(new ReceiptEvent.Applied(words[1], name, amount(words, 2)), atNs);
      }
      case "reverse" -> book.receipts.undo(words[1], atNs);
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  public static FixingName name(String reference) {
    return FixingName.parse("B/" + reference);
  }

  private static Amount amount(String[] words, int at) {
    return new Amount(words[at], Long.parseLong(words[at + 1]) * 100, 2);
  }

  /** Such as {@code T1-1 EUR 10, T1-1 USD -12}. */
  String open() {
    return book.fixings().stream()
        .flatMap(
            one ->
                one.legs().stream()
                    .filter(Leg::isOpen)
                    .map(
                        leg ->
                            "%s %s %d"
                                .formatted(
                                    one.name().reference(),
                                    leg.currency(),
                                    leg.open().minor() / 100)))
        .collect(Collectors.joining(", "));
  }
}
