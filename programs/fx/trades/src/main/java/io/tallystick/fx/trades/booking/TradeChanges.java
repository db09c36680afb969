package io.tallystick.fx.trades.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.Change;
import io.tallystick.fx.trades.book.ChangeRules;
import io.tallystick.fx.trades.book.ChangedLegs;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRefusals;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeVersions;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture.Refused;
import io.tallystick.fx.trades.booking.Capture.Taken;
import io.tallystick.fx.trades.booking.Chains.Answer;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides and books amendments, cancellations and duplicates. Each is one chain, which fails if
 * another desk has changed the trade since it was decided; it is then decided again. Changes to
 * different trades share a request to the ledger.
 */
final class TradeChanges {
  private static final int TRIES_MAX = 100;

  private final TradeBook book;
  private final TradeVersions versions;
  private final Admission admission;
  private final UtiClaims utis;
  private final Chains chains;
  private final Runnable catchUp;

  private sealed interface Plan {}

  /** A repeat or a refusal, of which nothing is booked. */
  private record Done(Capture result) implements Plan {}

  /**
   * @param changes one, or one for each leg of a swap
   */
  private record Booking(TradeMessage message, List<Change> changes, List<Posting> chain)
      implements Plan {
    /** The ids on which the decision depends. */
    List<TradeId> ids() {
      return changes.stream()
          .flatMap(
              change ->
                  Stream.concat(
                      Stream.of(change.id(), change.standing().id()),
                      change.standing().match().stream()))
          .toList();
    }
  }

  /**
   * @param catchUp reads other desks' transfers and records pending matches
   */
  TradeChanges(
      TradeBook book,
      TradeVersions versions,
      Admission admission,
      UtiClaims utis,
      Chains chains,
      Runnable catchUp) {
    this.book = book;
    this.versions = versions;
    this.admission = admission;
    this.utis = utis;
    this.chains = chains;
    this.catchUp = catchUp;
  }

  /** Applies messages in order. Returns one result per message. */
  List<Capture> apply(List<TradeMessage> messages, Arrival arrival) {
    catchUp.run();
    List<Capture> results = new ArrayList<>(messages.size());
    while (results.size() < messages.size()) {
      List<Booking> independent = new ArrayList<>();
      Set<TradeId> touched = new HashSet<>();
      for (TradeMessage message : messages.subList(results.size(), messages.size())) {
        Plan plan = plan(message, arrival);
        if (plan instanceof Booking booking && Collections.disjoint(touched, booking.ids())) {
          independent.add(booking);
          touched.addAll(booking.ids());
        } else if (plan instanceof Done done && independent.isEmpty()) {
          results.add(done.result);
        } else {
          break;
        }
      }
      if (!independent.isEmpty()) {
        results.addAll(book(independent, arrival, 1));
      }
    }
    return results;
  }

  private Plan plan(TradeMessage message, Arrival arrival) {
    try {
      List<Change> changes = new ArrayList<>();
      // By id: legs that gain the same UTI claim it once.
      Map<Id, Posting> rows = new LinkedHashMap<>();
      for (TradeMessage leg : new ChangedLegs(versions).of(message)) {
        Change change = new ChangeRules(versions).decide(leg);
        changes.add(change);
        if (!change.isRepeat()) {
          rows(leg, change, arrival).forEach(row -> rows.putIfAbsent(row.id(), row));
        }
      }
      if (changes.stream().map(change -> change.standing().id()).distinct().count()
          < changes.size()) {
        throw TradeRefusals.notFound(
            "replaces", message.replaces(), "it names one trade, but the change states a swap");
      }
      if (rows.isEmpty()) {
        return new Done(new Taken(versions.get(changes.get(0).reported()), true));
      }
      changes.removeIf(Change::isRepeat);
      return new Booking(message, changes, Ops.chain(List.copyOf(rows.values())));
    } catch (TallystickException e) {
      return new Done(new Refused(message.objection().orElse(Refused.reasonOrThrow(e))));
    }
  }

  private List<Posting> rows(TradeMessage message, Change change, Arrival arrival) {
    if (message.action() == Action.AMEND) {
      message.requireNoObjection();
    }
    if (change.needsRoomForReference()) {
      admission.requireRoomForReference(message.bank());
    }
    List<Posting> claims =
        change.replacement().map(one -> admit(one, change, arrival)).orElse(List.of());
    List<Posting> rows = new ArrayList<>(chains.rows().changed(change, claims));
    rows.addAll(admission.records(message, change.reported()));
    return rows;
  }

  /** Checks a replacement like a new trade, and returns the rows that follow its capture. */
  private List<Posting> admit(Trade replacement, Change change, Arrival arrival) {
    Trade replaced = change.standing().trade();
    boolean isLate = admission.check(replacement, arrival);
    book.requireOppositeLegs(replaced, replacement);
    TradeRoom room = admission.room();
    if (change.ending().filter(Change.Ending::areMatched).isEmpty() && !room.tryTake(replacement)) {
      throw room.refusal(replacement);
    }
    List<Posting> claims = new ArrayList<>();
    if (!replacement.references().uti().equals(replaced.references().uti())) {
      utis.claim(replacement).ifPresent(claims::add);
    }
    versions
        .claimsOf(replacement)
        .forEach(one -> claims.add(chains.rows().claimExecution(replacement, one)));
    if (isLate) {
      claims.add(chains.rows().late(replacement));
    }
    return claims;
  }

  private List<Capture> book(List<Booking> bookings, Arrival arrival, int tries) {
    List<Answer> answers = chains.submit(bookings.stream().map(Booking::chain).toList());
    catchUp.run();
    List<Capture> results = new ArrayList<>();
    for (int at = 0; at < bookings.size(); at++) {
      Booking booking = bookings.get(at);
      Answer answer = answers.get(at);
      results.add(
          answer.result().isCreated()
              ? booked(booking)
              : retry(booking.message, answer, arrival, tries));
    }
    return results;
  }

  private Capture retry(TradeMessage message, Answer answer, Arrival arrival, int tries) {
    RowResult result = answer.result();
    if (!result.isSettled() && !result.isTakenOtherwise() && !answer.wasBurnt()) {
      return new Refused(Refusals.error("change of a trade", result));
    }
    if (tries == TRIES_MAX) {
      return new Refused(TradeRefusals.changed(message.id()));
    }
    Plan plan = plan(message, arrival);
    return plan instanceof Booking again
        ? book(List.of(again), arrival, tries + 1).get(0)
        : ((Done) plan).result;
  }

  /**
   * A first request takes no id of the trade's end, so another desk may have settled it meanwhile.
   */
  private Capture booked(Booking booking) {
    List<Capture> legs =
        booking.changes.stream().map(change -> booked(change, booking.message.action())).toList();
    return legs.stream().filter(leg -> !leg.isTaken()).findFirst().orElse(legs.get(0));
  }

  private Capture booked(Change change, Action action) {
    TradeView standing = versions.get(change.standing().id());
    boolean isRequest =
        action == Action.CANCEL
            || (action == Action.AMEND && !change.reported().equals(standing.id()));
    if (isRequest
        && (standing.state() == TradeState.SETTLED || standing.state() == TradeState.FAILED)) {
      return new Refused(TradeRefusals.ended(standing));
    }
    return new Taken(versions.get(change.reported()), false);
  }
}
