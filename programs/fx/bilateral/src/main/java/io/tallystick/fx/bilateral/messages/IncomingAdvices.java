package io.tallystick.fx.bilateral.messages;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.bilateral.book.Advice;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.AdviceEvent;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.formats.file.AdviceReceiver;
import io.tallystick.fx.formats.file.AdviceReceiver.Accepted;
import io.tallystick.fx.formats.swift.NetAdvice;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.fx.trades.load.Bics;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Optional;

/** Records counterparties' MT370. A repeat has no effect. */
public final class IncomingAdvices implements AdviceReceiver {
  /** Of one counterparty, in memory. */
  private static final int ADVICES_MAX = 10_000;

  private final BilateralDesk desk;

  public IncomingAdvices(BilateralDesk desk) {
    this.desk = desk;
  }

  @Override
  public Accepted accept(NetAdvice advice) {
    return new AcceptedAdvice(this, event(advice));
  }

  /**
   * The advice as an event, from our point of view. Records nothing.
   *
   * @throws TallystickException if it is not from a counterparty to our bank, or has an amount that
   *     the desk cannot settle
   */
  private AdviceEvent event(NetAdvice advice) {
    Bics bics = desk.timetable().tables().bics();
    String own = desk.timetable().ownBank().member();
    String counterparty =
        bics.member(advice.senderBic())
            .filter(one -> !one.equals(own))
            .orElseThrow(
                () ->
                    unknown(
                        "95P::PTYA",
                        advice.senderBic(),
                        "the BIC of a counterparty in the table members"));
    if (!bics.member(advice.receiverBic()).equals(Optional.of(own))) {
      throw unknown(
          "95P::PTYB", advice.receiverBic(), "the BIC of " + own + ", whose desk this is");
    }
    NetAdvice.Position position = advice.positions().get(0);
    String currency = position.currency();
    Admission.checkCurrency(desk.timetable().tables(), currency);
    if (advice.function() == NetAdvice.Function.CANCEL) {
      return new AdviceEvent.Cancelled(
          counterparty, advice.relatedReference(), advice.valueDate(), currency);
    }
    int scale = desk.scales().of(currency);
    long size =
        MinorUnits.parse(
            position.amount().abs().stripTrailingZeros().toPlainString(), scale, "19A::NETT");
    Amount amount = new Amount(currency, -position.amount().signum() * size, scale);
    return new AdviceEvent.Received(
        counterparty,
        advice.reference(),
        advice.relatedReference(),
        advice.valueDate(),
        amount,
        position.netting(),
        position.trades());
  }

  private static TallystickException unknown(String field, String bic, String rule) {
    return ProgramError.MEMBER_UNKNOWN.as(ErrorKind.UNPROCESSABLE).field(field, bic, rule);
  }

  /** Returns whether it was recorded before. Fails with {@code advices_limit}. */
  boolean record(AdviceEvent event) {
    Posting row = event.posting("");
    if (desk.settlements().of(event.counterparty()).advices().size() >= ADVICES_MAX
        && desk.ledger().find(row.id()).isEmpty()) {
      throw DeskError.ADVICES_LIMIT.error(
          "the desk already has %d recent advices of %s: have two people agree its nets with fx fixing agree"
              .formatted(ADVICES_MAX, event.counterparty()));
    }
    RowResult result = desk.history().submit(List.of(row)).get(0);
    if (!result.isSettled() && !result.isTakenOtherwise()) {
      throw Refusals.error("netting advice", result);
    }
    return !result.isCreated();
  }

  /** Whether the counterparty has cancelled or replaced an advice, even before it arrived. */
  boolean isCancelled(AdviceEvent.Received advice) {
    return desk.settlements().of(advice.counterparty()).advices().stream()
        .anyMatch(
            one ->
                one.state() == Advice.State.CANCELLED
                    && one.reference().equals(advice.reference())
                    && one.valueDate().equals(advice.valueDate())
                    && one.amount().currency().equals(advice.amount().currency()));
  }

  /** The fixing whose amount an advice agrees. */
  Optional<Fixing> agreedBy(AdviceEvent.Received advice) {
    return desk.settlements().of(advice.counterparty()).fixings().stream()
        .filter(fixing -> fixing.valueDate().equals(advice.valueDate()))
        .filter(
            fixing ->
                fixing
                    .leg(advice.amount().currency())
                    .filter(leg -> leg.advice().equals(advice.reference()))
                    .isPresent())
        .findFirst();
  }
}
