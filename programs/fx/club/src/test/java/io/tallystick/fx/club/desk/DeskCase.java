package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.funding.PaymentResult;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;

/** A desk on the in-memory ledger, with common steps of its tests. */
public abstract class DeskCase {
  @TempDir protected Path folder;
  protected final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  protected Instant now = Samples.CAPTURE;
  protected ClubDesk desk;

  protected void open(String... limits) {
    desk = Clubs.open(ledger, Samples.rules(limits), folder.resolve("desk"), () -> now);
    desk.setLimits();
    ledger.approveAll();
    assertThat(desk.setLimits().waiting()).isEmpty();
  }

  /** Both sides capture each trade. */
  protected void capture(String... trades) {
    List<Trade> both = new ArrayList<>();
    for (String text : trades) {
      both.add(Samples.trade(text));
      both.add(Samples.mirrored(Samples.trade(text)));
    }
    assertThat(desk.capture(both)).allMatch(Capture::isTaken);
  }

  protected void payIn(String bank, String currency, long amount) {
    assertThat(desk.payIn(Samples.payment(bank, currency, amount, "r-" + bank + amount)).outcome())
        .isEqualTo(PaymentOutcome.DONE);
  }

  long balance(String bank, String currency) {
    return ledger.net(Accounts.balance(bank, currency)) + ledger.net(Accounts.line(bank, currency));
  }

  protected static TradeId id(String text) {
    return TradeId.parse(text);
  }

  protected void settleDay() {
    now = Samples.SETTLE;
    desk.openDay(Samples.VALUE_DATE);
  }

  static String outcome(Supplier<PaymentResult> payment) {
    try {
      return payment.get().outcome().name();
    } catch (TallystickException refused) {
      return refused.code();
    }
  }
}
