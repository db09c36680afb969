package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A step of a case. It contains the case's whole state, so the latest step describes the case.
 *
 * @param record its amount is the part that is contested from here on
 * @param number among the steps of all cases of the sale, from 1
 * @param file name of the record's file, such as {@code B/1}; empty for a decision
 * @param party the sender; for a decision, the winner
 * @param reason of the case's chargeback
 * @param chargeback minor units of the case's chargeback
 * @param withIssuer the part of it that the issuer has after this step
 * @param interchange minor units of the sale's interchange that this step returns; negative if it
 *     takes some back
 * @param fee minor units; that of an arbitration is charged with its decision
 * @param days for the next stage, or {@link #NO_DEADLINE}
 * @param attempt of the ids of its money, from 0
 * @param refunded minor units of the sale that had been refunded when the case began
 */
public record DisputeStep(
    DisputeRecord record,
    int number,
    String file,
    String party,
    String issuer,
    String acquirer,
    String reason,
    long chargeback,
    long withIssuer,
    long interchange,
    long fee,
    int days,
    int attempt,
    long refunded)
    implements Event, Judged {
  /** No member can send a next stage. */
  public static final int NO_DEADLINE = -1;

  private static final int NOTE_FIELDS = 14;

  @Override
  public int line() {
    return record.line();
  }

  /** The name of its case in commands: {@code ARN/CASE}. */
  public String caseName() {
    return record.caseName();
  }

  public Stage stage() {
    return record.stage();
  }

  /** The other member of the case. */
  public String otherParty() {
    return party.equals(issuer) ? acquirer : issuer;
  }

  /** The member that pays the network for this step. */
  public String feePayer() {
    return stage() == Stage.DECISION ? otherParty() : party;
  }

  /** Minor units that this step charges. */
  public long feeCharged() {
    return stage() == Stage.ARBITRATION || feePayer().equals(MemberName.NETWORK) ? 0 : fee;
  }

  /** The same step with other ids for its money. */
  public DisputeStep withAttempt(int next) {
    return with(record, next);
  }

  /** The same step with its record as it is read now, whose text may have more masks. */
  public DisputeStep withRecord(DisputeRecord read) {
    return with(read, attempt);
  }

  private DisputeStep with(DisputeRecord read, int next) {
    return new DisputeStep(
        read,
        number,
        file,
        party,
        issuer,
        acquirer,
        reason,
        chargeback,
        withIssuer,
        interchange,
        fee,
        days,
        next,
        refunded);
  }

  /** The {@code user_data_128} of the transfer that numbers it. */
  public Id refundedAsData() {
    return new Id(0, refunded);
  }

  /** The id of the transfer that numbers a step of a sale. */
  public static Id id(String arn, int number, Ids ids) {
    return ids.of("dispute-step/" + arn + '/' + number);
  }

  /** The key from which the ids of the money of a member's step derive. */
  public static String keyOf(DisputeRecord record) {
    return "dispute/" + record.caseName() + '/' + record.stage().wireName();
  }

  /** A request that waits for approval keeps its ids, so a changed decision needs new ones. */
  public String key() {
    return stage() == Stage.DECISION ? keyOf(record) + '/' + party + '/' + number : keyOf(record);
  }

  /** What it means to decide this arbitration for one of its parties. */
  public String decisionText(String winner) {
    return "Ends the arbitration: %s gets or keeps the contested %s, and %s pays the fee of %s. A decision is final."
        .formatted(
            winner,
            Amounts.text(record.amount(), record.currency()),
            winner.equals(issuer) ? acquirer : issuer,
            Amounts.text(fee, record.currency()));
  }

  @Override
  public String text() {
    String amount = Amounts.text(record.amount(), record.currency());
    String step =
        switch (stage()) {
          case CHARGEBACK -> "%s charges back %s to %s.".formatted(party, amount, otherParty());
          case REPRESENTMENT ->
              "%s presents %s to %s again.".formatted(party, amount, otherParty());
          case PRE_ARBITRATION, ARBITRATION ->
              "%s files for %s over %s against %s."
                  .formatted(party, stage().wireName(), amount, otherParty());
          case ACCEPTANCE -> "%s concedes %s to %s.".formatted(party, amount, otherParty());
          case DECISION -> decisionText(party);
        };
    return "%s The case is %s, reason %s.".formatted(step, caseName(), reason);
  }

  @Override
  public int code() {
    return Code.DISPUTE_STEP;
  }

  @Override
  public String note() {
    return Stream.<Object>of(
            number,
            file,
            record.line(),
            party,
            issuer,
            acquirer,
            reason,
            chargeback,
            withIssuer,
            interchange,
            fee,
            days,
            attempt,
            record.note())
        .map(String::valueOf)
        .collect(Collectors.joining("|"));
  }

  /** Parses the transfer that numbers a step. */
  public static Optional<DisputeStep> read(TransferRow row) {
    String[] fields = row.note().split("\\|", NOTE_FIELDS);
    if (row.code() != Code.DISPUTE_STEP || fields.length < NOTE_FIELDS) {
      return Optional.empty();
    }
    try {
      return DisputeRecord.parse(fields[13], Integer.parseInt(fields[2]))
          .map(record -> parse(record, fields, row.data().data128().low()));
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  public static DisputeStep of(TransferRow row) {
    return read(row).orElseThrow();
  }

  private static DisputeStep parse(DisputeRecord record, String[] fields, long refunded) {
    return new DisputeStep(
        record,
        Integer.parseInt(fields[0]),
        fields[1],
        fields[3],
        fields[4],
        fields[5],
        fields[6],
        Long.parseLong(fields[7]),
        Long.parseLong(fields[8]),
        Long.parseLong(fields[9]),
        Long.parseLong(fields[10]),
        Integer.parseInt(fields[11]),
        Integer.parseInt(fields[12]),
        refunded);
  }
}
