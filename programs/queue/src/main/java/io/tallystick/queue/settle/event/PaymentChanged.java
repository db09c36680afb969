package io.tallystick.queue.settle.event;

import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Step;

/** A waiting payment was held, released, ended without settlement, or given another priority. */
public record PaymentChanged(PaymentName name, Step step, String who) implements Event {
  private static final String BY = " by ";

  public static PaymentChanged of(TransferRow row) {
    String note = row.note();
    return new PaymentChanged(
        PaymentName.parse(note.substring(0, note.indexOf(' '))),
        Step.of(row.data().data32()),
        note.substring(note.indexOf(BY) + BY.length()));
  }

  /**
   * @param number of the payment's step, from 1
   */
  public Posting posting(int number, QueueIds ids) {
    return Posting.of(ids.step(name, number), code(), QueueAccounts.none())
        .with(new UserData(ids.entered(name), number, step.number()))
        .with(note());
  }

  @Override
  public int code() {
    return QueueCode.STEP;
  }

  @Override
  public String note() {
    String stored =
        switch (step) {
          case HOLD -> "held";
          case RELEASE -> "released";
          case CANCEL -> "cancelled";
          case EXPIRE -> "expired";
          case URGENT -> "made urgent";
          case HIGH -> "given high priority";
          case NORMAL -> "given normal priority";
        };
    return name + " " + stored + BY + who;
  }

  @Override
  public String text() {
    return step == Step.EXPIRE
        ? "Payment " + name + " expired before it could settle"
        : "Payment " + name + " was " + step.text() + " by " + who;
  }
}
