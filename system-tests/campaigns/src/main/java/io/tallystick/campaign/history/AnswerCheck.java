package io.tallystick.campaign.history;

import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.BodyKind;

/**
 * Compares the settled order with the responses that clients received: every acknowledged row
 * exists exactly once, as acknowledged, and no other row exists.
 */
final class AnswerCheck {
  private final ClientMemory memory;
  private final Findings findings;
  private final boolean unansweredAllowed;
  private final boolean lookUpsAllowed;
  private long rowsChecked;

  /**
   * @param unansweredAllowed whether bodies may have no response
   * @param lookUpsAllowed whether a node may look up the outcome of a body after the leader failed,
   *     and answer its first attempt as it answers a retry
   */
  AnswerCheck(
      ClientMemory memory, Findings findings, boolean unansweredAllowed, boolean lookUpsAllowed) {
    this.memory = memory;
    this.findings = findings;
    this.unansweredAllowed = unansweredAllowed;
    this.lookUpsAllowed = lookUpsAllowed;
  }

  /**
   * Checks the bodies that were read last. The settled order must have been read up to this point.
   */
  void check() {
    for (SentBody sent : memory.bodies()) {
      if (!sent.answered()) {
        if (!unansweredAllowed) {
          findings.add("body " + sent.body.number() + " was never answered");
        }
      } else if (sent.body.kind() == BodyKind.ACCOUNTS) {
        checkAccounts(sent);
      } else {
        checkTransfers(sent);
      }
    }
    for (SentBody sent : memory.bodies()) {
      checkUnclaimed(sent);
    }
  }

  /** Number of acknowledged rows checked. */
  long rowsChecked() {
    return rowsChecked;
  }

  private void checkAccounts(SentBody sent) {
    for (int i = 0; i < sent.body.rows(); i++) {
      rowsChecked++;
      SentRow row = memory.account(sent.body.id(i));
      if (!row.settled()) {
        findings.add(where(sent, i) + " is an acknowledged account that does not exist");
      }
    }
  }

  private void checkTransfers(SentBody sent) {
    long height = 0;
    long number = -1;
    for (int i = 0; i < sent.body.rows(); i++) {
      rowsChecked++;
      SentRow row = memory.transfer(sent.body.id(i));
      TransferResult result = TransferResult.of(sent.answer.results()[i]);
      String wrong = wrong(sent, i, row, result);
      if (wrong != null) {
        findings.add(where(sent, i) + " was answered " + result.wireName() + " but " + wrong);
      }
      if (row.claimedBy == sent.body.number()) {
        if (height != 0 && row.settledHeight != height) {
          findings.add(where(sent, i) + " is in a different batch from the preceding rows");
        }
        if (row.settledNumber <= number) {
          findings.add(where(sent, i) + " was settled before an earlier row of its body");
        }
        height = row.settledHeight;
        number = row.settledNumber;
      }
    }
  }

  /** Checks one acknowledged row; returns a description of the error, or null. */
  private String wrong(SentBody sent, int index, SentRow row, TransferResult result) {
    int at = index * ClientBody.ROW_BYTES;
    if (result == TransferResult.CREATED || result.transientResult()) {
      return wrongClaim(sent, index, row, result);
    }
    if (result == TransferResult.ID_ALREADY_FAILED) {
      return row.burnt() ? null : "the id was not burnt";
    }
    if (result == TransferResult.LINKED_EVENT_FAILED) {
      return row.created() && !chainExists(sent, index) ? "it took effect" : null;
    }
    if (result == TransferResult.EXISTS) {
      if (!row.created()) {
        return "it does not exist";
      }
      if (!row.settledAs(sent.body.records(), at)) {
        return "the stored row differs";
      }
      return wrongTimestamp(sent, index, row);
    }
    if (result.wireName().startsWith("exists_with_different")) {
      if (!row.created()) {
        return "no row with this id exists";
      }
      return row.settledAs(sent.body.records(), at) ? "the stored row is identical" : null;
    }
    return row.settled() ? "its id has a record" : null;
  }

  private String wrongClaim(SentBody sent, int index, SentRow row, TransferResult result) {
    if (!row.settled()) {
      return "it does not exist";
    }
    if (row.settledResult != result.number()) {
      return "it exists with result " + TransferResult.of(row.settledResult).wireName();
    }
    if (!row.settledAs(sent.body.records(), index * ClientBody.ROW_BYTES)) {
      return "the stored row differs";
    }
    if (row.claimedBy != SentRow.UNCLAIMED) {
      return "body " + row.claimedBy + " received the same result";
    }
    row.claimedBy = sent.body.number();
    return wrongTimestamp(sent, index, row);
  }

  private static String wrongTimestamp(SentBody sent, int index, SentRow row) {
    long answered = sent.answer.timestamps()[index];
    return answered == 0 || answered == row.settledTimestamp
        ? null
        : "at " + answered + " but settled at " + row.settledTimestamp;
  }

  /** Whether the chain of this row was refused because some of its transfers already exist. */
  private static boolean chainExists(SentBody sent, int index) {
    int first = index;
    while (first > 0 && linked(sent.body, first - 1)) {
      first--;
    }
    int last = index;
    while (last < sent.body.rows() - 1 && linked(sent.body, last)) {
      last++;
    }
    for (int i = first; i <= last; i++) {
      if (TransferResult.of(sent.answer.results()[i]).wireName().startsWith("exists")) {
        return true;
      }
    }
    return false;
  }

  private static boolean linked(ClientBody body, int index) {
    int flags = TransferRequest.flags(body.records(), index * ClientBody.ROW_BYTES);
    return (flags & TransferFlags.LINKED) != 0;
  }

  /**
   * A transfer that took effect without an acknowledgement must come from an attempt with an
   * unknown outcome.
   */
  private void checkUnclaimed(SentBody sent) {
    if (sent.body.kind() == BodyKind.ACCOUNTS || sent.outcomeWasUnknown) {
      return;
    }
    if (!sent.answered() && !sent.refused) {
      return;
    }
    for (int i = 0; i < sent.body.rows(); i++) {
      SentRow row = memory.transfer(sent.body.id(i));
      boolean own = row.body == sent.body.number();
      if (own && lookUpsAllowed && sent.answered() && wasFound(sent.answer.results()[i])) {
        continue;
      }
      if (own && row.settled() && row.claimedBy == SentRow.UNCLAIMED) {
        findings.add(where(sent, i) + " took effect without an acknowledgement");
      }
    }
  }

  /** Whether the result says that an earlier attempt created the row. */
  private static boolean wasFound(int number) {
    TransferResult result = TransferResult.of(number);
    return result == TransferResult.EXISTS || result == TransferResult.ID_ALREADY_FAILED;
  }

  private static String where(SentBody sent, int index) {
    return "row " + index + " of body " + sent.body.number() + " (" + sent.body.id(index) + ")";
  }
}
