package io.tallystick.fx.app.console.club;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.club.event.defaults.LossSharingOrdered;
import io.tallystick.fx.club.event.defaults.WriteOffOrdered;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.console.RequestRemark.Kind;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An order in a default is approved as a note. This states the money behind it, in sentences. */
final class OrderEffects {
  private final ClubDay day;

  OrderEffects(ClubDay day) {
    this.day = day;
  }

  /** For the second person. */
  List<RequestRemark> remarks(List<WaitingRow> waiting) {
    List<RequestRemark> remarks = new ArrayList<>();
    for (WaitingRow row : waiting) {
      DefaultEvents.order(row).ifPresent(order -> remarks.addAll(remarks(row, order)));
    }
    return remarks;
  }

  private List<RequestRemark> remarks(WaitingRow row, DefaultOrder order) {
    List<Movement> moved;
    try {
      moved = day.desk().defaults().preview(order);
    } catch (TallystickException refusal) {
      if (refusal.kind() != ErrorKind.UNPROCESSABLE) {
        throw refusal;
      }
      return List.of(
          new RequestRemark(row, Kind.STALE, "It would lapse now: " + refusal.getMessage() + '.'));
    }
    if (order instanceof CoverOrdered) {
      return List.of();
    }
    return Stream.of(effect(order, moved))
        .filter(text -> !text.isEmpty())
        .map(text -> new RequestRemark(row, Kind.EFFECT, text))
        .toList();
  }

  private String effect(DefaultOrder order, List<Movement> moved) {
    if (order instanceof LossSharingOrdered loss) {
      return shares(loss.bank(), loss.currency(), moved.stream().mapToLong(Movement::amount).sum());
    }
    if (order instanceof WriteOffOrdered writeOff) {
      return losses(writeOff.bank(), writeOff.currency());
    }
    return sentence(moved.stream().map(this::newDebt));
  }

  /** A reversed pay-in may have left a debt already. */
  private String newDebt(Movement debt) {
    long owed = -day.ledger().balance(debt.debit()).net();
    String text = day.named(debt.amount(), debt.ledger()) + " becomes a debt";
    return owed > 0 ? text + ", on top of " + day.named(owed, debt.ledger()) : text;
  }

  /** Who bears how much of a loss, which is in minor units. */
  String shares(String bank, String currency, long loss) {
    if (day.banks().stream().allMatch(one -> day.desk().defaults().book().isSuspended(one.id()))) {
      return "No bank can bear it, since all are suspended.";
    }
    return sentence(
        day.desk().defaults().shares(bank, loss).entrySet().stream()
            .map(share -> share.getKey() + " bears " + day.named(share.getValue(), currency)));
  }

  /** Who loses how much by a write-off. */
  String losses(String bank, String currency) {
    return sentence(
        day.desk().defaults().book().claims(bank, currency).stream()
            .filter(claim -> claim.outstanding() > 0)
            .map(claim -> claim.member() + " loses " + day.named(claim.outstanding(), currency)));
  }

  private static String sentence(Stream<String> clauses) {
    String text = clauses.collect(Collectors.joining(", "));
    return text.isEmpty() ? "" : text + '.';
  }
}
