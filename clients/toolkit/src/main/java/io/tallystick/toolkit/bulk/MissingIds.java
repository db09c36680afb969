package io.tallystick.toolkit.bulk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.KnownIds;
import io.tallystick.client.LedgerClient;
import io.tallystick.protocol.Id;
import io.tallystick.toolkit.bulk.HeldRows.Reason;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks the server which of the sender's own accounts exist and holds back the rest. Those of other
 * participants cannot be looked up and are let through.
 */
final class MissingIds {
  private final KnownIds known;
  private final boolean participant;
  private final HeldRows held;
  private final HeldRows rejected;
  private final Reason reason;
  private final List<String> texts = new ArrayList<>();
  private final List<Id> ids = new ArrayList<>();
  private boolean mayNotAsk;

  /**
   * @param held collects missing accounts, and rejected accounts that cannot be looked up
   */
  MissingIds(LedgerClient ledger, Held held, Reason reason) {
    this.known = ledger.knownAccounts();
    this.participant = ledger.api().asksForParticipant();
    this.held = held.accounts();
    this.rejected = held.rejectedAccounts();
    this.reason = reason;
  }

  void see(String text, Id id) {
    Id.Form form = Id.form(text);
    boolean own = form != Id.Form.REFERENCE && form != Id.Form.INTERNAL;
    if (own || !participant) {
      // An operator's ids are plain numbers everywhere; a participant's get their scope from the
      // server.
      texts.add(participant ? text : id.toDecimal());
      ids.add(id);
      if (ids.size() == LedgerClient.ROWS_MAX) {
        finish();
      }
    } else {
      holdIfRejected(id);
    }
  }

  /** Queries the server for the remaining ids. */
  void finish() {
    List<Boolean> there = mayNotAsk || ids.isEmpty() ? List.of() : areThere();
    if (there.isEmpty()) {
      ids.forEach(this::holdIfRejected);
    }
    for (int i = 0; i < there.size(); i++) {
      if (!there.get(i)) {
        holdIfRejected(ids.get(i));
        held.hold(ids.get(i), reason);
      }
    }
    texts.clear();
    ids.clear();
  }

  /** The first reason wins, so a rejected row is reported as the cause. */
  private void holdIfRejected(Id id) {
    Reason why = rejected.reason(id);
    if (why != null) {
      held.hold(id, why);
    }
  }

  private List<Boolean> areThere() {
    try {
      return known.areThere(texts);
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.FORBIDDEN) {
        throw e;
      }
      mayNotAsk = true;
      return List.of();
    }
  }
}
