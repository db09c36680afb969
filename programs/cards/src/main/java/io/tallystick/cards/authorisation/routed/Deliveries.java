package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.NumberLost;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.OwedSetAside;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Repeats each card's oldest owed message until its end is on the ledger. The acceptor that came to
 * owe a message sends it at once, and the others join in after one interval. One thread polls; all
 * else is thread-safe.
 */
final class Deliveries {

  private static final int OWN_MAX = 16_384;

  private final RouterHost host;
  private final RouterSettings settings;
  private final Issuers issuers;
  private final NumberMemory numbers;
  private final Consumer<Posting> marks;
  private final Projection<OwedMessages> owed;

  /** The messages that this acceptor has caused and not yet scheduled, oldest first. */
  private final Set<Trace> own = new LinkedHashSet<>();

  /** By issuer. Its monitor also guards {@link #deliveries} and their state. */
  private final Map<String, DeliveryQueue> queues = new TreeMap<>();

  private Map<Trace, Delivery> deliveries = Map.of();
  private volatile List<OwedMessages.Owed> sendable = List.of();
  private volatile Set<RouteKey> setAside = Set.of();
  private volatile Map<String, OwedMessages.Backlog> backlogs = Map.of();

  private volatile Owing owing = new Owing(Set.of(), 0);

  /** The authorisations that owed a message at a time, in nanoseconds since 1970. */
  private record Owing(Set<RouteKey> keys, long atNs) {}

  /**
   * @param marks submits a row without waiting, and may lose it
   */
  Deliveries(
      Ledger ledger,
      RouterHost host,
      RouterSettings settings,
      Issuers issuers,
      NumberMemory numbers,
      Consumer<Posting> marks) {
    this.host = host;
    this.settings = settings;
    this.issuers = issuers;
    this.numbers = numbers;
    this.marks = marks;
    this.owed = OwedMessages.of(ledger);
  }

  private static Trace trace(MessageOwed message) {
    return Trace.of(message);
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
    sendDue();
  }

  private void schedule(OwedMessages messages) {
    Instant now = host.now();
    setAside = new HashSet<>(messages.setAside().keySet());
    sendable = messages.all().stream().filter(one -> !isSetAside(one.message().key())).toList();
    Set<List<String>> cards = new HashSet<>();
    Map<Trace, OwedMessages.Owed> oldest = new LinkedHashMap<>();
    for (OwedMessages.Owed one : sendable) {
      if (cards.add(List.of(one.message().issuer(), one.message().key().token()))) {
        oldest.put(trace(one.message()), one);
      }
    }
    synchronized (queues) {
      Map<Trace, Delivery> next = new LinkedHashMap<>();
      oldest.forEach(
          (trace, one) ->
              next.put(
                  trace,
                  Objects.requireNonNullElseGet(
                      deliveries.get(trace), () -> new Delivery(one, trace, takeOwn(trace), now))));
      deliveries = next;
    }
    owing =
        new Owing(
            messages.all().stream().map(one -> one.message().key()).collect(Collectors.toSet()),
            owed.cursorNs());
    backlogs = messages.backlogs();
  }

  /** Sends or sets aside the messages that are due, and whose card numbers are in memory. */
  void sendDue() {
    Instant now = host.now();
    synchronized (queues) {
      Map<String, List<Delivery>> due = new HashMap<>();
      for (Delivery one : deliveries.values()) {
        if (!one.isDue(now) || !numbers.has(one.token())) {
          continue;
        }
        if (one.isUndeliverable(now)) {
          numbers.use(one.token(), digits -> putAside(one, digits, now));
        } else {
          due.computeIfAbsent(one.issuer(), any -> new ArrayList<>()).add(one);
        }
      }
      due.keySet().forEach(this::queue);
      queues.forEach(
          (issuer, queue) -> {
            queue.refill(due.getOrDefault(issuer, List.of()), now);
            fillSlots(issuer, now);
          });
    }
  }

  private DeliveryQueue queue(String issuer) {
    return queues.computeIfAbsent(issuer, any -> new DeliveryQueue(issuers.health(issuer)));
  }

  private void fillSlots(String issuer, Instant now) {
    DeliveryQueue queue = queue(issuer);
    while (queue.hasNext(issuers.waitingRequests(issuer)) && issuers.isLinked(issuer)) {
      Delivery next = queue.next();
      if (next.isDue(now)) {
        numbers.use(next.token(), digits -> transmit(next, digits, now));
      }
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The number is stored already.
  private void transmit(Delivery one, byte[] number, Instant now) {
    if (one.renewNumber(now)) {
      // An issuer that works off a backlog may acknowledge this, and then approve the request.
      settings.numbers().store(one.token(), number);
    }
    // A link that is full takes the slot too, or the whole backlog would be offered to it.
    queue(one.issuer())
        .sent(
            one.trace(),
            now.plus(settings.issuerTimeOut()),
            now.plus(Delivery.REPEAT).plus(settings.extraTime()));
    if (issuers.send(
        one.issuer(),
        IssuerMessages.owed(one.owed(), number, one.isRepeat()),
        one.transmissions())) {
      one.sent(now);
    }
  }

  private void putAside(Delivery one, byte[] number, Instant now) {
    one.postpone(now);
    SealedCard card =
        new CardTokens(settings.keys(), first -> one.issuer()).seal(number, 0, number.length);
    marks.accept(
        new OwedSetAside(one.owed().message().id(), one.response(), card.issuerToken()).posting());
  }

  /** Reads card numbers from the folder, which may block, and sends their messages. */
  void fetchNumbers(FolderWatch folder) {
    Set<String> tokens = numbers.fetch(tokens().collect(Collectors.toSet()));
    sendDue();
    List<OwedMessages.Owed> lost =
        sendable.stream()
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
    Instant now = host.now();
    synchronized (queues) {
      Delivery one = deliveries.get(trace);
      if (one != null
          && IssuerMessages.type(one.owed().message()) == type
          && IssuerAnswer.isResponseCode(response)
          && one.answered(response, now)) {
        marks.accept(
            new OwedEnded(one.owed().message().id(), OwedEnded.Way.ACKNOWLEDGED, response)
                .posting());
      }
      queue(trace.issuer()).answered(trace, now);
      fillSlots(trace.issuer(), now);
    }
  }

  /**
   * Whether an increment may be sent. An owed message states a total, which would undo an increment
   * that had overtaken it.
   */
  CompletableFuture<Boolean> isQuiet(RoutedAuthorisation found) {
    if (found.undecided().isPresent() || isSetAside(found.key())) {
      return CompletableFuture.completedFuture(false);
    }
    // Only a poll shows a drop, but a lookup shows an acknowledgement sooner.
    List<Id> ends =
        found.steps().stream()
            .filter(one -> !hasEnded(one))
            .map(RoutedAuthorisation.Logged::step)
            .filter(RouteStep::owes)
            .map(step -> OwedEnded.id(step.key().owedId(step.number())))
            .toList();
    return ends.isEmpty()
        ? CompletableFuture.completedFuture(true)
        : host.read(
            ledger ->
                ledger.findAllStored(ends.stream().map(ledger::publicId).toList()).stream()
                    .allMatch(Optional::isPresent));
  }

  /** Whether the messages of an authorisation go into its issuer's file, as of the last poll. */
  private boolean isSetAside(RouteKey key) {
    return setAside.contains(key);
  }

  /** Whether the last poll has shown that the message of a step is no longer owed. */
  private boolean hasEnded(RoutedAuthorisation.Logged cause) {
    Owing known = owing;
    return known.atNs() > cause.timestampNs() && !known.keys().contains(cause.step().key());
  }

  /** Whether a new message gets 91 because its issuer is owed too much. */
  boolean stops(CardRequest message, String issuer) {
    Map<String, OwedMessages.Backlog> all = backlogs;
    return switch (settings.limits().level(issuer, all)) {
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
    return sendable.stream().map(one -> one.message().key().token());
  }
}
