package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CardAdjusted;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched.Match;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows on a card that follow the principal and interchange of a record in its chain. No balance
 * refuses them, so their ids need no attempt number.
 *
 * @param note is stored with the charge or credit
 * @param rows not yet linked; a renewed hold is the last
 */
public record RecordRows(RecordMatched note, List<Posting> rows) {

  private static String key(Presentment record) {
    return RecordMatched.key(record.keyArn(), record.reversal());
  }

  /** The id of a record's charge or credit. */
  public static Id id(Presentment record, Ids ids) {
    return ids.of(key(record));
  }

  /** The id of the charge or credit of the record with an ARN, or of that record's reversal. */
  public static Id id(String arn, boolean isReversal, Ids ids) {
    return ids.of(RecordMatched.key(arn, isReversal));
  }

  /** The id of the charge or credit that a reversal undoes. */
  public static Id originalId(Presentment reversal, Ids ids) {
    return ids.of(RecordMatched.key(reversal.reversedArn(), false));
  }

  /** The id of the mark of a record that is {@link #unbooked}. */
  public static Id unbookedId(Presentment record, Ids ids) {
    return ids.of(key(record) + "/unbooked");
  }

  /** Replaces rows that the ledger has refused, so that a repeated file reports the same. */
  public static RecordRows unbooked(Presentment record, Ids ids) {
    RecordMatched note = RecordMatched.unbooked(record);
    return new RecordRows(
        note,
        List.of(
            Posting.of(unbookedId(record, ids), Code.UNBOOKED, Accounts.none()).with(note.note())));
  }

  /** A record without an authorisation: it charges or credits all of its amount. */
  public static RecordRows unmatched(Presentment record, CardAccounts accounts, Ids ids) {
    RecordMatched note = RecordMatched.unmatched(record);
    Posting row =
        note.code() == Code.CHARGE
            ? accounts.charge(id(record, ids), record.amount())
            : accounts.credit(id(record, ids), record.amount());
    return new RecordRows(
        note, List.of(row.with(note.note()), accounts.repayment(ids.of(key(record) + "/repay"))));
  }

  /**
   * Credits or charges a card for a step of a dispute. Approvers of a decision see these rows, so
   * the repayment is limited to the step's amount.
   *
   * @param key names the step
   * @param credit minor units; negative for a charge
   */
  public static List<Posting> ofDispute(String key, CardAccounts accounts, long credit, Ids ids) {
    CardAdjusted adjusted =
        CardAdjusted.ofKey(credit > 0 ? Code.CREDIT : Code.CHARGE, key).orElseThrow();
    Id id = adjusted.id(ids);
    Posting row = credit > 0 ? accounts.credit(id, credit) : accounts.charge(id, -credit);
    return List.of(
        row.with(adjusted.note()), accounts.repayment(ids.of(key + "/repay"), Math.abs(credit)));
  }

  /** A presentment of a hold that is as its request left it. No further presentment follows. */
  public static RecordRows matched(
      Presentment record, CardAccounts accounts, long networkId, PostableHolds.Hold hold, Ids ids) {
    Match match = compare(record.amount(), hold.amount(), hold.tolerancePpm());
    RecordMatched note =
        new RecordMatched(
            Code.CHARGE,
            match,
            record.arn(),
            record.amount(),
            networkId,
            hold.amount(),
            hold.isAdvised());
    return new RecordRows(note, rows(note, accounts, Optional.of(hold.id()), hold.amount(), ids));
  }

  /** A presentment of any authorisation. If more follow, what remains of the hold is renewed. */
  public static RecordRows matched(Presentment record, Authorisation found, long nowNs, Ids ids) {
    RecordMatched note = compare(record, found);
    Optional<PublicId> hold = found.isOpen() ? Optional.of(found.hold().id()) : Optional.empty();
    List<Posting> rows = rows(note, found.accounts(), hold, found.held(), ids);
    if (record.hasMore() && found.held() > record.amount()) {
      rows.add(
          found
              .accounts()
              .hold(
                  ids.of(key(record) + "/hold"),
                  found.held() - record.amount(),
                  found.secondsLeft(nowNs))
              .upToAvailable()
              .with(
                  new UserData(
                      Id.ZERO, found.networkId(), AcquirerTag.of(found.request().acquirer()))));
    }
    return new RecordRows(note, rows);
  }

  private static RecordMatched compare(Presentment record, Authorisation found) {
    long authorised = found.authorised();
    Match match =
        switch (found.status()) {
          case OPEN ->
              compare(
                  found.presented() + record.amount(), authorised, found.request().tolerancePpm());
          case EXPIRED -> Match.LATE;
          case REVERSED, PRESENTED -> Match.UNMATCHED;
        };
    return new RecordMatched(
        Code.CHARGE,
        match,
        record.arn(),
        record.amount(),
        found.networkId(),
        authorised,
        found.isAdvised());
  }

  private static Match compare(long presented, long authorised, int tolerancePpm) {
    return presented > Authorisation.tolerated(authorised, tolerancePpm)
        ? Match.OVER
        : Match.MATCHED;
  }

  /** Posts what is held, in minor units, and charges the rest. */
  private static List<Posting> rows(
      RecordMatched note, CardAccounts accounts, Optional<PublicId> hold, long held, Ids ids) {
    String key = RecordMatched.key(note.arn(), false);
    String text = note.note();

    long posted = Math.min(held, note.amount());
    List<Posting> rows = new ArrayList<>();
    if (hold.isPresent()) {
      rows.add(
          Posting.of(ids.of(key + "/post"), Code.HOLD, accounts.debit(posted))
              .with(Phase.posting(hold.get()))
              .with(new UserData(Id.ZERO, note.networkId(), 0)));
    }
    rows.add(accounts.charge(ids.of(key), note.amount() - posted).with(note.data()).with(text));
    // The charge is on the debt's account; this note is the one in the card's own history.
    rows.add(accounts.repayment(ids.of(key + "/repay")).with(note.data()).with(text));
    return rows;
  }

  public boolean postsHold() {
    return !rows.isEmpty() && rows.get(0).phase().endsHold();
  }

  private boolean renewsHold() {
    return !rows.isEmpty() && rows.get(rows.size() - 1).phase().type() == Phase.Type.HOLD;
  }

  public RecordRows withoutRenewal() {
    return renewsHold() ? new RecordRows(note, rows.subList(0, rows.size() - 1)) : this;
  }
}
