package io.tallystick.cards.authorisation.link;

import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One sale as its acquirer sees it: the messages that it sends, and the hold that their responses
 * entitle it to. All its messages have the same RRN, except for some reversals. Midnight passes at
 * its terminal during the run.
 */
final class SimulatedSale {
  /** The table {@code holds} lets this merchant category expire during a run. */
  static final String SHORT_MCC = "5999";

  static final int SHORT_SECONDS = 20;

  private static final long ADVICE_RETRY_MS = 6_000;
  private static final LocalDateTime LOCAL_START = LocalDateTime.parse("2026-12-21T23:59:45");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("MMddHHmmss", Locale.ROOT);

  final String rrn;
  final List<String> story = new ArrayList<>();

  private final SimulatedNetwork network;
  private final Issuing issuing;
  private final Random random;
  private final Set<String> seen;
  private final int number;
  private final boolean isShort;
  private final int zoneHours;
  private final Key first;
  private final List<Key> increments = new ArrayList<>();
  private int stans;
  private String networkId = "";
  private long beganMs;
  private boolean isPresented;
  private boolean isAdvised;
  private OptionalLong completed = OptionalLong.empty();
  private boolean isCompletionAcknowledged;

  /** A request and its copies. */
  private final class Key {
    final String stan = "%04d%02d".formatted(number, ++stans);
    final long amount = 1L + random.nextInt(3_000);
    final List<SimulatedAcceptor> acceptors = new ArrayList<>();
    LocalDateTime local = localNow();
    long approved;
    boolean isReversed;

    String transmitted() {
      return TIME.format(local.minusHours(zoneHours));
    }

    /** Element 90 of a later message. */
    String named() {
      if (local.getDayOfMonth() != localNow().getDayOfMonth()) {
        seen.add("named after midnight");
      }
      return "0100" + stan + transmitted() + "00000541333" + "0".repeat(11);
    }

    long backed() {
      return isReversed ? 0 : approved;
    }

    /** An acceptor that died may have approved it, so no other one can release it. */
    boolean isInDoubt() {
      return approved == 0 && !isReversed && acceptors.stream().anyMatch(one -> one.isDead());
    }
  }

  /**
   * Plans nothing yet.
   *
   * @param seen receives the situations that occur, so that a test can require them
   */
  SimulatedSale(
      int number, SimulatedNetwork network, Issuing issuing, Random random, Set<String> seen) {
    this.number = number;
    this.network = network;
    this.issuing = issuing;
    this.random = random;
    this.seen = seen;
    this.rrn = "SALE" + number;
    this.isShort = random.nextInt(8) == 0;
    this.zoneHours = random.nextInt(21) - 10;
    this.first = new Key();
  }

  private LocalDateTime localNow() {
    return LOCAL_START.plusSeconds(network.nowMs() / 1_000);
  }

  void begin() {
    beganMs = network.nowMs();
    first.local = localNow();
    switch (random.nextInt(8)) {
      case 0 -> advise();
      case 6 -> {
        // The request takes a slower route than its completion, so either may arrive first.
        isAdvised = true;
        network.schedule(random.nextInt(300), () -> request(first, Map.of()));
        complete(Elements.ORIGINAL, first.named());
      }
      case 7 -> {
        seen.add("advice after its presentment");
        present(first.amount + " RRN=" + rrn);
        advise();
      }
      case 1, 2 -> request(first, Map.of(Elements.PRIVATE_DATA, "PA"));
      default -> request(first, Map.of());
    }
  }

  /** Its copies are sent without waiting for each other, so they cross. */
  private void request(Key key, Map<Integer, String> more) {
    Map<Integer, String> elements = elements(key, key.amount, more);
    List<String> codes = new ArrayList<>();
    for (int copy = random.nextInt(3); copy >= 0; copy--) {
      int type = copy == 0 ? 100 : 101;
      network.schedule(
          copy == 0 ? 0 : random.nextInt(9_000),
          () ->
              key.acceptors.add(send(type, elements, response -> answered(key, codes, response))));
    }
  }

  private void answered(Key key, List<String> codes, ReceivedMessage response) {
    String code = response.text(Elements.RESPONSE_CODE);
    codes.add(code);
    seen.add((key == first ? "request " : "increment ") + String.join(" ", codes));
    if (code.matches("00|10") && key.approved == 0) {
      key.approved = response.number(Elements.AMOUNT);
      networkId = response.text(Elements.NETWORK_ID);
      if (key == first && !isAdvised) {
        later(this::goOn);
      }
    } else if (code.equals("91") && key.approved == 0 && !key.isReversed && !isAdvised) {
      int choice = random.nextInt(6);
      if (choice == 0) {
        reverse(key);
      } else if (choice == 1 && key == first) {
        seen.add("stand-in after 91");
        advise();
      }
    }
  }

  private void goOn() {
    if (first.isReversed) {
      return;
    }
    switch (random.nextInt(9)) {
      case 0, 1, 2, 3 -> {
        Key increment = new Key();
        increments.add(increment);
        request(increment, Map.of(Elements.NETWORK_ID, networkId));
        later(this::goOn);
      }
      case 4 -> reverse(first);
      case 5 -> complete(Elements.NETWORK_ID, networkId);
      case 6 -> present(first.approved + " NETWORK_ID=" + networkId);
      case 7 -> complete(Elements.ORIGINAL, first.named());
      default -> {}
    }
  }

  /** Under the key of the request, as a switch does that has approved it in stand-in. */
  private void advise() {
    isAdvised = true;
    untilAcknowledged(
        120,
        elements(first, first.amount, Map.of(Elements.AUTHORISATION_CODE, "STANDI")),
        () -> first.approved = first.amount);
  }

  private void complete(int element, String request) {
    if (increments.isEmpty()) {
      Key advice = new Key();
      completed = OptionalLong.of(advice.amount);
      untilAcknowledged(
          120,
          elements(
              advice, advice.amount, Map.of(Elements.AUTHORISATION_CODE, "PUMP", element, request)),
          () -> isCompletionAcknowledged = true);
    }
  }

  private void reverse(Key key) {
    key.isReversed = true;
    Map<Integer, String> more = new HashMap<>();
    more.put(Elements.ORIGINAL, key.named());
    if (key.approved > 0 && random.nextBoolean()) {
      more.put(Elements.RRN, "OWN");
      if (random.nextBoolean()) {
        more.put(Elements.NETWORK_ID, networkId);
      }
    }
    untilAcknowledged(420, elements(new Key(), key.amount, more), () -> {});
  }

  private void present(String amountAndReference) {
    isPresented = true;
    story.add(network.nowMs() + " ms: presented");
    Issuing.clear(
        issuing.ledger,
        issuing.file(issuing.record("present " + number + " " + amountAndReference)));
  }

  private void untilAcknowledged(int type, Map<Integer, String> elements, Runnable then) {
    List<String> codes = new ArrayList<>();
    send(
        type,
        elements,
        response -> {
          codes.add(response.text(Elements.RESPONSE_CODE));
          if (codes.contains("00")) {
            then.run();
          }
        });
    network.schedule(
        ADVICE_RETRY_MS,
        () -> {
          if (!codes.contains("00")) {
            untilAcknowledged(type | 1, elements, then);
          }
        });
  }

  private void later(Runnable step) {
    network.schedule(random.nextInt(4_000), step);
  }

  private SimulatedAcceptor send(
      int type, Map<Integer, String> elements, Consumer<ReceivedMessage> then) {
    MessageDraft draft = new MessageDraft(type);
    elements.forEach(draft::set);
    String name = "%04d %s of %s".formatted(type, elements.get(11), elements.get(4));
    story.add(network.nowMs() + " ms: " + name);
    return network.send(
        draft.frame(),
        frame -> {
          ReceivedMessage response =
              new ReceivedMessage(
                  Arrays.copyOfRange(frame, MessageDraft.LENGTH_BYTES, frame.length));
          story.add(network.nowMs() + " ms: " + name + " -> " + response.text(39));
          then.accept(response);
        });
  }

  private Map<Integer, String> elements(Key key, long amount, Map<Integer, String> more) {
    Map<Integer, String> elements = Switch.purchase(number, amount);
    elements.put(Elements.AMOUNT, MessageDraft.digits(amount, RequestRules.AMOUNT_DIGITS));
    elements.putAll(Map.of(Elements.STAN, key.stan, Elements.RRN, rrn));
    elements.put(Elements.TRANSMITTED, key.transmitted());
    elements.put(Elements.LOCAL_DATE, TIME.format(key.local).substring(0, 4));
    elements.put(Elements.LOCAL_TIME, TIME.format(key.local).substring(4));
    elements.put(Elements.MCC, isShort ? SHORT_MCC : "5411");
    elements.putAll(more);
    return elements;
  }

  private boolean mayHaveEnded() {
    return first.isReversed
        || isPresented
        || (isShort && network.nowMs() >= beganMs + (SHORT_SECONDS - 1) * 1_000L);
  }

  /** Whether an advice counts, which holds only what is available. */
  boolean hasAdvice() {
    return isAdvised || completed.isPresent();
  }

  /** Minor units that must be on hold now. */
  long promised() {
    if (mayHaveEnded()) {
      return 0;
    }
    long approved = first.approved + increments.stream().mapToLong(Key::backed).sum();
    return isCompletionAcknowledged
        ? completed.getAsLong()
        : Math.min(approved, completed.orElse(approved));
  }

  /** Minor units that are on hold if each key holds once. */
  long requested() {
    return Math.max(
        completed.orElse(0), first.amount + increments.stream().mapToLong(key -> key.amount).sum());
  }

  /** Minor units that may remain on hold once all messages and retries have ended. */
  long remaining() {
    if (first.isReversed || isPresented) {
      return 0;
    }
    long held = first.isInDoubt() ? first.amount : first.approved;
    for (Key key : increments) {
      held += key.isInDoubt() ? key.amount : key.backed();
    }
    return completed.orElse(held);
  }
}
