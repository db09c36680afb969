package io.tallystick.fx.funding.bank;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.funding.Payment;
import io.tallystick.program.file.Announcements;
import java.nio.file.Path;
import java.util.List;

/** The {@link Announcements} of manual pay-outs in currencies without a nostro account. */
public record AnnouncedPayOuts(Announcements files) {
  /** They are kept beside the folder of orders, from which another program may send every file. */
  public static AnnouncedPayOuts beside(Path payments) {
    return new AnnouncedPayOuts(new Announcements(payments.resolveSibling(".announced")));
  }

  /** The reference is last, since it may contain blanks. */
  static String text(Payment payment) {
    return payment.bank()
        + ' '
        + payment.currency()
        + ' '
        + payment.amount()
        + ' '
        + payment.reference();
  }

  static Payment payment(String text) {
    String[] words = text.split(" ", 4);
    return new Payment(
        words[0], words[1], Long.parseLong(words[2]), words[3], /* byHand= */ true, "");
  }

  /** The pay-outs that are booked, and still lack their order. */
  public List<Payment> withoutOrder(Desk desk) {
    return files.payOuts().stream().map(AnnouncedPayOuts::payment).filter(desk::isPaidOut).toList();
  }
}
