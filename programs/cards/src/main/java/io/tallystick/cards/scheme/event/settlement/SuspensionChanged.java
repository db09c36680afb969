package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Pattern;

/** A member is suspended or reinstated. It requires approval. */
public record SuspensionChanged(String member, boolean suspends, String reason, String who)
    implements Event {
  private static final Pattern FORM = Notes.form("(suspend|reinstate) ([^:]+): (.*) by (.*)");

  public static Optional<SuspensionChanged> read(TransferRow row) {
    return Notes.match(FORM, row.note())
        .map(
            note ->
                new SuspensionChanged(
                    note.group(2), note.group(1).equals("suspend"), note.group(3), note.group(4)));
  }

  /**
   * @param number of the member's earlier changes, so that two requests from the same state cannot
   *     both take effect
   */
  public Posting posting(long number, Ids ids, int attempt) {
    Movement suspension = new Movement(Accounts.MARKED, Accounts.suspended(member), 1, Ops.LEDGER);
    Id id = ids.of("suspension/" + member + '/' + number, attempt);
    return Posting.of(id, code(), suspends ? suspension : suspension.back()).with(note());
  }

  /** What both the requester and the approver read. */
  public static String effect(String member, boolean suspends) {
    return suspends
        ? member + " gets no new authorisations and no pay-outs. Approved sales and disputes go on."
        : member + " gets authorisations and pay-outs again.";
  }

  @Override
  public int code() {
    return Code.SUSPENSION;
  }

  @Override
  public String note() {
    return (suspends ? "suspend " : "reinstate ") + member + ": " + reason + " by " + who;
  }

  @Override
  public String text() {
    return "%s %s. %s Reason: %s. Requested by %s."
        .formatted(
            suspends ? "Suspend" : "Reinstate", member, effect(member, suspends), reason, who);
  }
}
