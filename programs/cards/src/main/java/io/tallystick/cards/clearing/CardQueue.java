package io.tallystick.cards.clearing;

import io.tallystick.base.Checks;
import io.tallystick.cards.card.Authorisation;
import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.CardHistories;
import io.tallystick.cards.card.CardHistory;
import io.tallystick.cards.card.MessageNote;
import io.tallystick.cards.card.MessageRows;
import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.card.RecordRows;
import io.tallystick.cards.card.References;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The records of one card that have yet to clear, in file order. A record that posts a hold may
 * have to be rebuilt, so none follows it in the same round.
 */
final class CardQueue {
  /** Each rebuild means that a message or an expiry has just ended the hold. */
  private static final int REBUILDS_MAX = 1_000;

  private final String token;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private final Set<PublicId> expired = new HashSet<>();

  /** Null while it has to be read. */
  private CardHistory history;

  /** A record, and what its earlier chains have shown. */
  static final class Waiting {
    final RecordTransfers transfers;

    /** Null if the record clears without rows on the card. */
    CardAccounts accounts;

    /** Applies unless the record presents an approval. Empty once it is known to have cleared. */
    Optional<Rejection> unlessApproved = Optional.empty();

    int attempt;
    boolean mayRenew = true;
    private boolean isUnbooked;
    private boolean mayMark = true;
    private int rebuilds;
    private final References references;

    Waiting(RecordTransfers transfers, CardAccounts accounts) {
      this.transfers = transfers;
      this.accounts = accounts;
      this.references = References.of(transfers.presentment().note());
    }

    Presentment record() {
      return transfers.presentment();
    }

    private boolean seeksHold() {
      return accounts != null && record().kind().isDebit() && !references.isEmpty();
    }
  }

  /** A record's rows on the card in one round. */
  record Planned(CardQueue queue, Waiting waiting, RecordRows onCard) {
    /** A record is {@code UNBOOKED} only after a round in which it was not rejected. */
    Optional<Rejection> rejection() {
      PresentmentNote.Match match = onCard.note().match();
      return waiting.unlessApproved.filter(
          any -> match != PresentmentNote.Match.MATCHED && match != PresentmentNote.Match.UNBOOKED);
    }
  }

  CardQueue(String token) {
    this.token = token;
  }

  String token() {
    return token;
  }

  /** Has the history read again. */
  void forget() {
    history = null;
  }

  void add(Waiting record) {
    waiting.add(record);
  }

  /** Puts a record back, before those that follow it. */
  void retry(Waiting record) {
    waiting.addFirst(record);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  boolean needsHistory() {
    return history == null && waiting.stream().anyMatch(Waiting::seeksHold);
  }

  /**
   * The history back to the oldest request, if network ids name them all; otherwise all within
   * reach.
   */
  CardHistories.Wanted wanted(TakenFile file) {
    Instant earliest = file.taken();
    Set<Long> sought = new HashSet<>();
    for (Waiting one : waiting) {
      if (one.seeksHold()) {
        sought.add(one.references.networkId());
        Instant day = one.record().date().atStartOfDay(ZoneOffset.UTC).toInstant();
        earliest = day.isBefore(earliest) ? day : earliest;
      }
    }
    return new CardHistories.Wanted(
        token,
        CardHistories.reachNs(earliest),
        row ->
            CardHistory.isOrigin(row)
                && sought.contains(row.data().data64())
                && MessageNote.of(row)
                    .filter(note -> note.acquirer().equals(file.member()))
                    .isPresent()
                && sought.remove(row.data().data64())
                && sought.isEmpty());
  }

  void use(CardHistory read) {
    history = read;
    expired.forEach(history::expire);
  }

  /** Takes the records of the next round. */
  List<Planned> plan(long nowNs, Ids ids) {
    List<Planned> round = new ArrayList<>();
    while (!waiting.isEmpty()) {
      Waiting next = waiting.remove();
      RecordRows rows = rows(next, nowNs, ids);
      round.add(new Planned(this, next, next.mayRenew ? rows : rows.withoutRenewal()));
      if (rows.posted().isPresent()) {
        break;
      }
    }
    return round;
  }

  private RecordRows rows(Waiting next, long nowNs, Ids ids) {
    Presentment record = next.record();
    if (next.isUnbooked) {
      return next.mayMark
          ? RecordRows.unbooked(record, ids)
          : new RecordRows(PresentmentNote.unbooked(record), List.of());
    }
    Optional<Authorisation> found =
        next.seeksHold()
            ? history.match(next.transfers.acquirer(), next.references)
            : Optional.empty();
    if (next.accounts == null
        || found.filter(one -> !one.accounts().currency().equals(record.currency())).isPresent()) {
      return new RecordRows(PresentmentNote.unmatched(record), List.of());
    }
    return found
        .map(one -> RecordRows.matched(record, one, nowNs, ids))
        .orElseGet(() -> RecordRows.unmatched(record, next.accounts, ids));
  }

  void settled(RecordRows rows) {
    if (rows.renewsHold()) {
      // Only the ledger knows the amount of a balancing hold.
      history = null;
    } else if (history != null && rows.note().match() != PresentmentNote.Match.UNBOOKED) {
      rows.rows().forEach(row -> history.apply(Settled.of(row, PublicId.NONE, 0)));
    }
  }

  /** Learns from the refusal of a record's row on the card; that row never stops the record. */
  void refused(Planned planned, Posting row, RowResult result) {
    Waiting record = planned.waiting();
    if (row.phase().endsHold() && MessageRows.isOvertaken(result)) {
      Checks.that(++record.rebuilds <= REBUILDS_MAX, "a card's history shows how its holds ended");
      if (result.is(TransferResult.PENDING_TRANSFER_EXPIRED)) {
        expired.add(row.phase().hold());
      }
      history = null;
    } else if (row.phase().type() == Phase.Type.HOLD) {
      record.mayRenew = false;
    } else if (record.isUnbooked) {
      record.mayMark = false;
    } else {
      // A record in another currency than its card's has nothing to book there.
      record.isUnbooked =
          !result.is(TransferResult.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER)
              && !result.is(TransferResult.TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS);
      record.accounts = null;
    }
  }
}
