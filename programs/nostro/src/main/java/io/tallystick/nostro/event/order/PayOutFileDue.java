package io.tallystick.nostro.event.order;

import io.tallystick.client.UserData;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * Puts a pay-out on the list of unwritten files. It is linked with the pay-out's money.
 *
 * @param isAdvice whether it is paid without a nostro account, and so has no order
 * @param booker distinguishes two processes that book the same pay-out
 * @param isLeftToServer whether its booker runs in another folder, and does not write the file
 */
public record PayOutFileDue(PayOut payOut, boolean isAdvice, long booker, boolean isLeftToServer)
    implements Event {
  private static final String ORDER = "order due ";
  private static final String ADVICE = "advice due ";

  public PayOutFileDue(PayOut payOut, boolean isAdvice, long booker) {
    this(payOut, isAdvice, booker, /* isLeftToServer= */ false);
  }

  public static Optional<PayOutFileDue> read(TransferRow row) {
    boolean isAdvice = row.note().startsWith(ADVICE);
    if (row.code() != Codes.PAY_OUT_FILE || !(isAdvice || row.note().startsWith(ORDER))) {
      return Optional.empty();
    }
    PayOut payOut = PayOut.ofWords(row.note().substring(prefix(isAdvice).length()));
    return Optional.of(
        new PayOutFileDue(payOut, isAdvice, row.data().data64(), row.data().data32() == 1));
  }

  private static String prefix(boolean isAdvice) {
    return isAdvice ? ADVICE : ORDER;
  }

  /** An advice takes the id of an order's first step, for which a withdrawal competes too. */
  public Id id(BankIds ids) {
    return isAdvice ? ids.state(payOut.key(), 1) : ids.of("file-due/" + payOut.key());
  }

  public Posting posting(BankIds ids, Movement none) {
    return Posting.of(id(ids), code(), none)
        .with(new UserData(Id.ZERO, booker, isLeftToServer ? 1 : 0))
        .with(note());
  }

  @Override
  public int code() {
    return Codes.PAY_OUT_FILE;
  }

  @Override
  public String note() {
    return prefix(isAdvice) + payOut.words();
  }

  @Override
  public String text() {
    return "The %s of the pay-out %s is to be written."
        .formatted(isAdvice ? "advice" : "order", payOut.key());
  }
}
