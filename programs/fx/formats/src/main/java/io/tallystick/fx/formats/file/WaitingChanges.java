package io.tallystick.fx.formats.file;

import io.tallystick.base.ErrorCode;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.error.TradeError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies messages in order, and keeps the changes whose trade is missing. Such a change is applied
 * right after the message that it names, so it never undoes a change that arrives later. Not
 * thread-safe.
 */
final class WaitingChanges {
  /** Most changes that wait. Further ones are refused at once. */
  static final int CHANGES_MAX = 10_000;

  private final Desk desk;

  /** In the order of arrival, by the reference that they name. */
  private final Map<TradeId, Set<Submitted>> waiting = new HashMap<>();

  private int size;

  /** A message of a file with its latest result. */
  static final class Submitted {
    private final long number;
    private final TradeMessage message;
    private final MessageHeading heading;
    private Capture result;
    private boolean isWaiting;
    private boolean hasWaited;

    /**
     * @param number its line or position in the file
     */
    Submitted(long number, TradeMessage message, MessageHeading heading) {
      this.heading = heading;
      this.number = number;
      this.message = message;
    }

    long number() {
      return number;
    }

    MessageHeading heading() {
      return heading;
    }

    TradeMessage message() {
      return message;
    }

    /** The refusal {@code trade_not_found} while it waits. */
    Capture result() {
      return result;
    }

    boolean isWaiting() {
      return isWaiting;
    }

    /** A cancellation that has overtaken its trade may have overtaken an amendment, too. */
    private boolean mayFitAmendment() {
      return hasWaited && isRefusedWith(TradeError.CANCELLATION_DIFFERS, result);
    }

    private TradeId named() {
      return message.replaces().isEmpty()
          ? message.id()
          : TradeId.ofReference(message.bank(), message.replaces());
    }
  }

  WaitingChanges(Desk desk) {
    this.desk = desk;
  }

  /** Gives each message a result. */
  void apply(List<Submitted> messages) {
    Deque<Submitted> left = new ArrayDeque<>(messages);
    while (!left.isEmpty()) {
      List<Submitted> run = nextRun(left);
      List<Capture> results = desk.apply(run.stream().map(Submitted::message).toList());
      for (int at = 0; at < run.size(); at++) {
        record(run.get(at), results.get(at));
      }
      boolean isAnyTaken = results.stream().anyMatch(Capture::isTaken);
      List<Submitted> released = new ArrayList<>();
      for (Submitted one : run) {
        if (isAnyTaken && one.mayFitAmendment()) {
          released.add(one);
        }
        if (one.result.isTaken()) {
          released.addAll(waiting.getOrDefault(one.message.id(), Set.of()));
        }
      }
      released = released.stream().distinct().toList();
      if (!released.isEmpty()) {
        left.removeAll(new HashSet<>(released));
      }
      for (int at = released.size() - 1; at >= 0; at--) {
        left.addFirst(released.get(at));
      }
    }
  }

  /** New trades, or changes up to the first one for which another change may be waiting. */
  private List<Submitted> nextRun(Deque<Submitted> left) {
    List<Submitted> run = new ArrayList<>();
    Set<TradeId> named = new HashSet<>();
    boolean isNew = left.getFirst().message.isNew();
    while (!left.isEmpty() && left.getFirst().message.isNew() == isNew) {
      Submitted next = left.removeFirst();
      run.add(next);
      if (!isNew) {
        TradeId id = next.message.id();
        if (named.contains(id) || waiting.containsKey(id)) {
          break;
        }
        named.add(next.named());
      }
    }
    return run;
  }

  /** A change waits once: it does not wait again after its second attempt. */
  private void record(Submitted one, Capture result) {
    boolean isFirstAttempt = one.result == null;
    one.result = result;
    if (!isFirstAttempt) {
      forget(List.of(one));
    } else if (isRefusedWith(DeskError.TRADE_NOT_FOUND, result) && size < CHANGES_MAX) {
      waiting.computeIfAbsent(one.named(), id -> new LinkedHashSet<>()).add(one);
      one.isWaiting = true;
      one.hasWaited = true;
      size++;
    }
  }

  private static boolean isRefusedWith(ErrorCode code, Capture result) {
    return result.refusal().filter(reason -> reason.code().equals(code.code())).isPresent();
  }

  /** Applies the changes whose trade has arrived another way, such as over FIX. */
  void applyArrived() {
    apply(
        waiting.entrySet().stream()
            .filter(changes -> desk.book().state(changes.getKey()).isPresent())
            .flatMap(changes -> changes.getValue().stream())
            .toList());
  }

  /** Ends the wait of changes. They keep their latest result. */
  void forget(Collection<Submitted> changes) {
    for (Submitted one : changes) {
      if (one.isWaiting) {
        Set<Submitted> others = waiting.get(one.named());
        others.remove(one);
        if (others.isEmpty()) {
          waiting.remove(one.named());
        }
        one.isWaiting = false;
        size--;
      }
    }
  }
}
