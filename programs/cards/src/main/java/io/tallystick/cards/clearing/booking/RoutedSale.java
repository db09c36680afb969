package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.StepPlan;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A sale that presents a routed authorisation. Its chain stores the match and takes the
 * authorisation's next step, which ends or lowers the reservation. No card is charged, and none of
 * these rows stops the sale.
 *
 * @param log as last read. The sales of one authorisation share it, and {@link #rows} expires it
 * @param isFinal whether its step ends the reservation
 * @param isExpired whether the ledger has refused to end the reservation
 * @param storesMatch false once the ledger has refused the match
 * @param refusedStep the number of the last step that the ledger has refused; 0 for none
 */
record RoutedSale(
    Presentment record,
    RoutedAuthorisation log,
    boolean isFinal,
    boolean isExpired,
    boolean storesMatch,
    int refusedStep)
    implements CardSide {

  RoutedSale(Presentment record, RoutedAuthorisation log) {
    this(record, log, !record.hasMore(), /* isExpired= */ false, /* storesMatch= */ true, 0);
  }

  RoutedSale with(RoutedAuthorisation newLog) {
    return new RoutedSale(record, newLog, isFinal, isExpired, storesMatch, refusedStep);
  }

  @Override
  public Mode mode() {
    // The record of a RoutedCredit gets no mark.
    return record.kind().isDebit() ? Mode.ROUTED : Mode.AT_ISSUER;
  }

  RouteKey key() {
    return log.key();
  }

  /**
   * A refused step that a new read does not show has a burnt id, so no further step is possible.
   */
  boolean takesStep() {
    return StepPlan.awaitsPresentment(log) && hasSameCurrency() && log.nextStep() > refusedStep;
  }

  private boolean hasSameCurrency() {
    return log.currency().equals(record.currency());
  }

  /** See {@link RoutedAuthorisation#covers}. */
  boolean isCovered(long suspendedNs) {
    return log.covers(record.amount(), suspendedNs);
  }

  /** The rows after its principal and interchange, at a time in nanoseconds since 1970. */
  RecordRows rows(long nowNs, Function<Id, PublicId> publicId, Ids ids) {
    log.expireBy(nowNs);
    if (isExpired) {
      log.expire();
    }
    RecordMatched matched = RecordMatched.unmatched(record);
    List<Posting> rows = new ArrayList<>();
    if (storesMatch) {
      matched =
          new RecordMatched(
              Code.ROUTED_MATCH,
              match(),
              record.arn(),
              record.amount(),
              key().networkId(),
              hasSameCurrency() ? log.authorised() : 0,
              log.isAdvised());
      rows.add(matched.routedPosting(RouteKey.tag(key().token()), ids));
    }
    if (takesStep()) {
      rows.addAll(
          StepPlan.of(log, new Change.Presented(record.amount(), isFinal), nowNs).rows(publicId));
    }
    return new RecordRows(matched, rows);
  }

  private RecordMatched.Match match() {
    if (log.status() == RoutedAuthorisation.Status.DECLINED) {
      return RecordMatched.Match.DECLINED;
    }
    if (!takesStep()) {
      return RecordMatched.Match.UNMATCHED;
    }
    if (!log.isOpen()) {
      return RecordMatched.Match.LATE;
    }
    return isCovered(Long.MAX_VALUE) ? RecordMatched.Match.MATCHED : RecordMatched.Match.OVER;
  }

  @Override
  public RoutedSale refused(Posting row, RowResult result) {
    if (row.code() == Code.ROUTED_MATCH) {
      return new RoutedSale(record, log, isFinal, isExpired, /* storesMatch= */ false, refusedStep);
    }
    if (row.phase().endsHold()) {
      return new RoutedSale(record, log, isFinal, /* isExpired= */ true, storesMatch, refusedStep);
    }
    if (row.phase().type() == Phase.Type.HOLD) {
      return new RoutedSale(record, log, /* isFinal= */ true, isExpired, storesMatch, refusedStep);
    }
    return new RoutedSale(record, log, isFinal, isExpired, storesMatch, log.nextStep());
  }
}
