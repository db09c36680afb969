package io.tallystick.cards.simulation;

import io.tallystick.cards.authorisation.link.SimulatedAcceptor;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A sale on a routed card as its acquirer sees it: the messages that it sends, and the least and
 * the most that their responses allow the issuer to hold. Amounts are minor units.
 */
public final class RoutedSale {
  /** Every amount is a multiple of it, so that the rehearsal's fees need no rounding. */
  private static final long STEP = 2_000;

  private static final int RETRY_MS = 6_000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("MMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Terms terms;
  private final RoutedTraffic traffic;
  private final Random random;
  private final Consumer<RoutedSale> whenFinal;
  private final Request first;
  private final List<Request> increments = new ArrayList<>();

  /** Advices and reversals, with what follows their acknowledgement. */
  private final Map<Message, Consumer<Message>> unacknowledged = new LinkedHashMap<>();

  /** The total that an advice or a partial reversal has stated. */
  private OptionalLong stated = OptionalLong.empty();

  private boolean isAdvised;
  private boolean isFinal;
  private boolean isPresented;
  private String networkId = "";
  private int stans;

  /**
   * What all messages of a sale share.
   *
   * @param number unique for its acquirer only
   * @param bin the acquirer's
   */
  public record Terms(int number, String bin, String card, String currency, String mcc) {}

  /** A request or an increment, with all its copies. */
  private static final class Request {
    final Message message;
    final List<String> codes = new ArrayList<>();
    final List<SimulatedAcceptor> acceptors = new ArrayList<>();
    Optional<Message> approval = Optional.empty();
    boolean isReversed;

    Request(Message message) {
      this.message = message;
    }

    long least() {
      return isReversed ? 0 : approval.map(one -> one.amount(4)).orElse(0L);
    }

    /** An acceptor that died may have passed an approval on, so no other one can reverse it. */
    long most() {
      boolean isInDoubt =
          approval.isEmpty() && acceptors.stream().anyMatch(SimulatedAcceptor::isDead);
      return isInDoubt && !isReversed ? message.amount(4) : least();
    }

    /** Element 90 of a later message. */
    String named() {
      return "0100%s%s00000%s%011d".formatted(message.get(11), message.get(7), message.get(32), 0);
    }
  }

  RoutedSale(Terms terms, RoutedTraffic traffic, Consumer<RoutedSale> whenFinal) {
    this.terms = terms;
    this.traffic = traffic;
    this.random = traffic.random;
    this.whenFinal = whenFinal;
    first = new Request(message(0x100, anyAmount()).with(48, random.nextInt(4) == 0 ? "PA" : ""));
  }

  void begin() {
    switch (random.nextInt(14)) {
      case 0 -> advise(first.message.as(0x120));
      case 1 -> {
        // The request takes a slower route than its completion, so either may arrive first.
        later(300, () -> request(first));
        advise(message(0x120, anyAmount()).with(90, first.named()));
      }
      default -> request(first);
    }
  }

  /** Its copies are sent without waiting for each other, so they cross. */
  private void request(Request request) {
    later(100, () -> sendCopy(request, 0x100));
    for (int repeats = random.nextInt(3); repeats > 0; repeats--) {
      later(random.nextBoolean() ? 300 : 9_000, () -> sendCopy(request, 0x101));
    }
    if (random.nextInt(12) == 0) {
      later(random.nextBoolean() ? 100 : 4_000, () -> cancel(request));
    }
  }

  private void sendCopy(Request request, int type) {
    request.acceptors.add(
        traffic.send(request.message.as(type), response -> answered(request, response)));
  }

  private void answered(Request request, Message response) {
    request.codes.add(response.get(39));
    traffic.see((request == first ? "request " : "increment ") + String.join(" ", request.codes));
    if (response.isApproval()) {
      judge(request, response);
    }
    if (request.approval.isPresent()) {
      return;
    }
    if (response.isApproval()) {
      request.approval = Optional.of(response);
      if (request == first && !isAdvised) {
        networkId = response.get(63);
        later(3_000, this::goOn);
      }
    } else if (response.get(39).equals("91") && !request.isReversed && !isAdvised) {
      int choice = random.nextInt(7);
      if (choice == 0) {
        cancel(request);
      } else if (choice == 1 && request == first) {
        traffic.see("stand-in after 91");
        advise(first.message.as(0x120));
      }
    }
  }

  private void judge(Request request, Message approval) {
    long asked = request.message.amount(4);
    boolean fits =
        request.message.get(48).equals("PA")
            ? approval.amount(4) <= asked
            : approval.amount(4) == asked;
    traffic.require(
        RoutingCheck.APPROVALS_STAND,
        fits && traffic.issuers().anyMatch(issuer -> issuer.book.gave(approval)),
        name(),
        "its issuer gave no valid approval " + approval);
    traffic.require(
        RoutingCheck.APPROVALS_STAND,
        request.approval.orElse(approval).get(38).equals(approval.get(38)),
        name(),
        "two copies got different approvals");
  }

  private void goOn() {
    if (first.isReversed) {
      return;
    }
    switch (random.nextInt(14)) {
      case 0, 1, 2, 3, 4, 5, 6 -> {
        Request increment = new Request(message(0x100, anyAmount()).with(63, networkId));
        increments.add(increment);
        request(increment);
        later(random.nextBoolean() ? 500 : 6_000, this::goOn);
      }
      case 7 -> cancel(first);
      case 8 -> advise(message(0x120, anyAmount()).with(63, networkId));
      case 9 -> advise(message(0x120, anyAmount()).with(90, first.named()));
      case 10, 11 -> lower();
      default -> finish();
    }
  }

  private void advise(Message advice) {
    isAdvised = true;
    state(advice.amount(4));
    untilAcknowledged(
        advice.with(38, "ADVICE").with(48, ""),
        response -> {
          traffic.see("advice");
          networkId = response.get(63);
          finish();
        });
  }

  private void lower() {
    if (!unacknowledged.isEmpty()) {
      // A total that crosses the reversal of an increment has two meanings.
      later(3_000, this::goOn);
      return;
    }
    long total = STEP * (1 + random.nextInt((int) (least() / STEP)));
    state(total);
    untilAcknowledged(
        reversal(first).with(95, "%012d%030d".formatted(total, 0)),
        response -> {
          traffic.see("partial reversal");
          finish();
        });
  }

  /** Only the increments that are still under way may come on top of a stated total. */
  private void state(long total) {
    stated = OptionalLong.of(total);
    increments.removeIf(one -> one.approval.isPresent() || one.isReversed);
  }

  private void finish() {
    isFinal = true;
    whenFinal.accept(this);
  }

  private void cancel(Request request) {
    if (!isFinal && stated.isEmpty() && !request.isReversed) {
      request.isReversed = true;
      untilAcknowledged(reversal(request), response -> {});
    }
  }

  /** Reverses a sale that never became final. */
  void abandon() {
    cancel(first);
  }

  private Message reversal(Request request) {
    return message(random.nextInt(3) == 0 ? 0x400 : 0x420, request.message.amount(4))
        .with(13, request.message.get(13))
        .with(63, random.nextBoolean() ? networkId : "")
        .with(90, request.named());
  }

  private void untilAcknowledged(Message message, Consumer<Message> then) {
    unacknowledged.put(message, then);
    repeat(message, message.type());
  }

  /** Repeats what the last network left unacknowledged. */
  void resume() {
    unacknowledged.keySet().forEach(message -> repeat(message, message.type() | 1));
  }

  private void repeat(Message message, int type) {
    if (!unacknowledged.containsKey(message)) {
      return;
    }
    traffic.send(
        message.as(type),
        response -> {
          boolean ends = response.get(39).matches(message.is(0x400) ? "00|12|25" : "00");
          if (ends && unacknowledged.containsKey(message)) {
            unacknowledged.remove(message).accept(response);
          }
        });
    traffic.network().schedule(RETRY_MS, () -> repeat(message, type | 1));
  }

  private void later(int withinMs, Runnable step) {
    traffic.network().schedule(random.nextInt(withinMs), step);
  }

  private long anyAmount() {
    return 2 * STEP * (1 + random.nextInt(9));
  }

  private Message message(int type, long amount) {
    String time = TIME.format(traffic.now());
    Map<Integer, String> elements = new TreeMap<>();
    elements.putAll(Map.of(2, terms.card, 3, "000000", 4, Long.toString(amount), 7, time));
    elements.put(11, "%04d%02d".formatted(terms.number % 10_000, ++stans));
    elements.putAll(Map.of(12, time.substring(4), 13, time.substring(0, 4), 14, "3912"));
    elements.putAll(Map.of(18, terms.mcc, 22, "051", 32, terms.bin, 37, "R" + terms.number));
    elements.putAll(Map.of(41, "T-1", 42, "M-1", 43, "A shop"));
    elements.put(49, Currency.getInstance(terms.currency).getNumericCodeAsString());
    return new Message(type, elements);
  }

  String name() {
    return first.message.sale();
  }

  Terms terms() {
    return terms;
  }

  /** Returns the amount for the clearing file. */
  public long present() {
    isPresented = true;
    return least();
  }

  /** Of its approval or advice. */
  public String networkId() {
    return networkId;
  }

  /** Whether an advice has set its amount, which the issuer could not decline. */
  public boolean isAdvised() {
    return isAdvised;
  }

  /** What the acquirer may present, and so the issuer must hold. */
  long least() {
    return first.isReversed
        ? 0
        : stated.orElse(first.least() + increments.stream().mapToLong(Request::least).sum());
  }

  /**
   * What the issuer's book may show once all messages have ended. A presentment ends the whole
   * hold, so the reversal of an increment that it overtakes is not forwarded.
   */
  long most() {
    long added =
        increments.stream()
            .mapToLong(one -> isPresented ? one.message.amount(4) : one.most())
            .sum();
    return first.isReversed ? 0 : stated.orElse(first.most()) + added;
  }
}
