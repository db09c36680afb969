package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.NumberLost;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.projection.Projection;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Repeats each card's oldest owed message until its end is on the ledger. The acceptor that came to
 * owe a message sends it at once, and the others join in after one interval. One thread polls; the
 * methods for messages and answers are thread-safe.
 */
final class Deliveries {
  private static final Duration REPEAT = Duration.ofSeconds(5);

  /** For each issuer and poll, so that a backlog does not swamp a host that has just returned. */
  private static final int SENT_MAX = 256;

  /** A later message of the card may bring its number back, but a search in vain is costly. */
  private static final Duration LOST_RETRY = Duration.ofMinutes(1);

  private static final Duration STORED_AGAIN_AFTER = Duration.ofMinutes(2);
  private static final int OWN_MAX = 16_384;

  /** The issuer has not processed the message. */
  private static final Set<String> NOT_ACKNOWLEDGED = Set.of("30", "91", "96");

  private final RouterHost host;
  private final RouterSettings settings;
  private final Issuers issuers;
  private final FolderWatch folder;
  private final Consumer<Posting> marks;
  private final Projection<OwedMessages> owed;

  /** The messages that this acceptor has caused and not yet scheduled, oldest first. */
  private final Set<Trace> own = new LinkedHashSet<>();

  private volatile Map<Trace, Attempt> attempts = Map.of();
  private volatile Map<String, OwedMessages.Backlog> backlogs = Map.of();

  private volatile Owing owing = new Owing(Set.of(), 0);

  /** The authorisations that owed a message at a time, in nanoseconds since 1970. */
  private record Owing(Set<RouteKey> keys, long atNs) {}

  private static final class Attempt {
    final OwedMessages.Owed owed;

    /** Limits the ledger's calls to one for each transmission. */
    final AtomicBoolean isAcknowledged = new AtomicBoolean();

    Instant due;
    Instant numberStored;
    boolean isRepeat;
    int turn;

    Attempt(OwedMessages.Owed owed, boolean isOwn, Instant now) {
      this.owed = owed;
      this.due = isOwn ? now : now.plus(REPEAT);
      this.isRepeat = !isOwn;
      this.numberStored = Instant.ofEpochSecond(0, owed.sinceNs());
    }

    String token() {
      return owed.message().key().token();
    }

    String issuer() {
      return owed.message().issuer();
    }
  }

  /**
   * @param marks submits a row without waiting, and may lose it
   */
  Deliveries(
      Ledger ledger,
      RouterHost host,
      RouterSettings settings,
      Issuers issuers,
      FolderWatch folder,
      Consumer<Posting> marks) {
    this.host = host;
    this.settings = settings;
    this.issuers = issuers;
    this.folder = folder;
    this.marks = marks;
    this.owed = OwedMessages.of(ledger);
  }

  private static Trace trace(MessageOwed message) {
    return Trace.of(message.key(), message.step(), message.message());
  }

  /** Announces a message that this acceptor is about to record. */
  synchronized void sendFirst(MessageOwed message) {
    if (own.add(trace(message)) && own.size() > OWN_MAX) {
      own.remove(own.iterator().next());
    }
  }

  private synchronized boolean takeOwn(Trace trace) {
    return own.remove(trace);
  }

  void poll() {
    long knownNs = owed.cursorNs();
    try {
      owed.catchUp();
    } finally {
      if (owed.cursorNs() != knownNs) {
        schedule(owed.state());
      }
    }
    Instant now = host.now();
    Map<String, List<Attempt>> due =
        attempts.values().stream()
            .filter(one -> !now.isBefore(one.due) && issuers.isLinked(one.issuer()))
            .sorted(Comparator.comparing(one -> one.due))
            .collect(Collectors.groupingBy(Attempt::issuer, TreeMap::new, Collectors.toList()));
    if (!due.isEmpty()) {
      send(due.values().stream().flatMap(all -> all.stream().limit(SENT_MAX)).toList(), now);
    }
  }

  private void schedule(OwedMessages messages) {
    Instant now = host.now();
    Set<List<String>> cards = new HashSet<>();
    Map<Trace, Attempt> next = new LinkedHashMap<>();
    for (OwedMessages.Owed one : messages.all()) {
      if (cards.add(List.of(one.message().issuer(), one.message().key().token()))) {
        Trace trace = trace(one.message());
        Attempt known = attempts.get(trace);
        next.put(trace, known == null ? new Attempt(one, takeOwn(trace), now) : known);
      }
    }
    attempts = next;
    owing =
        new Owing(
            messages.all().stream().map(one -> one.message().key()).collect(Collectors.toSet()),
            owed.cursorNs());
    backlogs = messages.backlogs();
  }

  private void send(List<Attempt> due, Instant now) {
    Map<String, byte[]> numbers =
        settings.numbers().find(due.stream().map(Attempt::token).collect(Collectors.toSet()));
    Set<String> lost = new HashSet<>();
    try {
      for (Attempt attempt : due) {
        attempt.due = now.plus(REPEAT);
        attempt.isAcknowledged.set(false);
        byte[] number = numbers.get(attempt.token());
        if (number == null) {
          lost.add(attempt.token());
          attempt.due = now.plus(LOST_RETRY);
        } else {
          transmit(attempt, number, now);
        }
      }
    } finally {
      numbers.values().forEach(number -> Arrays.fill(number, (byte) 0));
    }
    if (!lost.isEmpty()) {
      reportLost(lost);
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The number is stored already.
  private void transmit(Attempt attempt, byte[] number, Instant now) {
    if (now.isAfter(attempt.numberStored.plus(STORED_AGAIN_AFTER))) {
      // An issuer that works off a backlog may acknowledge this, and then approve the request.
      attempt.numberStored = now;
      settings.numbers().store(attempt.token(), number);
    }
    attempt.isRepeat |=
        issuers.send(
            attempt.issuer(),
            IssuerMessages.owed(attempt.owed, number, attempt.isRepeat),
            attempt.turn++);
  }

  private void reportLost(Set<String> tokens) {
    List<OwedMessages.Owed> lost =
        owed.state().all().stream()
            .filter(one -> !one.isNumberLost() && tokens.contains(one.message().key().token()))
            .toList();
    if (!lost.isEmpty() && folder.isOnlyFolder()) {
      lost.forEach(one -> marks.accept(new NumberLost(one.message().id()).posting()));
      host.alarm(
          CardError.CARD_NUMBERS_LOST.code(),
          "owed messages without a card number: %d. The issuers' next files list them. Check that all acceptors share one --card-numbers folder"
              .formatted(lost.size()));
    }
  }

  /** An issuer has answered a message of a type, such as 420, with a response code. */
  void answered(Trace trace, int type, String response) {
    Attempt attempt = attempts.get(trace);
    if (attempt != null
        && IssuerMessages.type(attempt.owed.message()) == type
        && IssuerAnswer.isResponseCode(response)
        && !NOT_ACKNOWLEDGED.contains(response)
        && !attempt.isAcknowledged.getAndSet(true)) {
      marks.accept(
          new OwedEnded(attempt.owed.message().id(), OwedEnded.Way.ACKNOWLEDGED, response)
              .posting());
    }
  }

  /** Whether the last poll has shown that the message of a step is no longer owed. */
  boolean hasEnded(RoutedAuthorisation.Logged cause) {
    Owing known = owing;
    return known.atNs() > cause.timestampNs() && !known.keys().contains(cause.step().key());
  }

  /** Whether a new message gets 91 because its issuer is owed too much. */
  boolean stops(CardRequest message, String issuer) {
    Map<String, OwedMessages.Backlog> all = backlogs;
    return switch (settings.limits().level(issuer, all, host.now())) {
      case NONE -> false;
      case LARGEST_ACQUIRER ->
          !message.type().isReversal()
              && all.get(issuer).largestAcquirer().equals(message.acquirer());
      case ALL_ACQUIRERS -> !message.type().isReversal();
      case REVERSALS -> true;
    };
  }

  Map<String, OwedMessages.Backlog> backlogs() {
    return backlogs;
  }

  Stream<String> tokens() {
    return attempts.values().stream().map(Attempt::token);
  }

  void saveIfDue() {
    owed.saveIfDue();
  }
}
