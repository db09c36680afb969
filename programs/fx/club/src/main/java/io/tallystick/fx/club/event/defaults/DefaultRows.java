package io.tallystick.fx.club.event.defaults;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.event.standing.OrderEnded;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;

/** The transfers of the default procedure, whose ids follow from an order or from a step. */
public final class DefaultRows {
  private static final Ids IDS = new Ids();

  private DefaultRows() {}

  /** The rows that a second person approves. Rival requests compete for the second one. */
  public static List<Posting> request(DefaultOrder order) {
    UserData digest = new UserData(IDS.digest(order.note()), 0, 0);
    Id stated = IDS.of("default/order/" + order.key());
    Id matter = IDS.of("default/matter/" + order.matter());
    Id approval = IDS.of("control/default/" + order.key());
    return List.of(
        Posting.of(stated, order.code(), Accounts.none()).with(digest).with(order.note()),
        Posting.of(matter, Code.DEFAULT_APPROVAL, Accounts.none()).with(digest),
        Posting.of(approval, Code.DEFAULT_APPROVAL, Ops.approval(Accounts.TURNED)));
  }

  /** The id of {@link OrderEnded} follows from the order's key, so an order ends once. */
  public static Id endId(String orderKey) {
    return IDS.of("default/end/" + orderKey);
  }

  /**
   * A row of a step. The step's digest covers ids but not notes, so the id also follows from the
   * note.
   *
   * @param turn number of the step
   * @param attempt from 0; a refusal burns the ids of an attempt
   * @param index of the row, from 0
   */
  public static Posting inStep(Event event, Movement movement, long turn, int attempt, int index) {
    Id id =
        event instanceof OrderEnded ended
            ? endId(ended.order().key())
            : IDS.of("default/" + turn + '/' + attempt + '/' + index + '/' + event.note());
    return Posting.of(id, event.code(), movement).with(event.note());
  }
}
