package io.tallystick.program.treasury;

import static io.tallystick.program.ledger.PaymentOutcome.DONE;
import static io.tallystick.program.ledger.PaymentOutcome.DONE_BEFORE;
import static io.tallystick.program.ledger.PaymentOutcome.WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.program.treasury.Treasury.Booking;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class TreasuryTest {
  private static final String BALANCE = "set:B:EUR";
  private static final String OUTSIDE = "ext:B:EUR";
  private static final Runnable UNCHECKED = () -> {};

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(transfer -> true);
  private final Treasury treasury = new Treasury(ledger);
  private final KeyedIds ids = new KeyedIds("test:");

  TreasuryTest() {
    ledger.open(
        List.of(
            SharedAccounts.control(),
            SharedAccounts.outside("B", "EUR"),
            new AccountDraft("marked", Ops.LEDGER, 700, Set.of()),
            new AccountDraft(BALANCE, "EUR", 620, Set.of("debits_must_not_exceed_credits"))));
  }

  private static Booking booking(IntFunction<Id> id, Movement movement, String who) {
    return new Booking(
        attempt -> Posting.of(id.apply(attempt), Codes.CARD_PAY_IN, movement).with("by " + who),
        () -> error("reference_used"),
        chain -> error(ChainResult.of(chain).code()));
  }

  private static TallystickException error(String code) {
    return TallystickException.of(ErrorKind.UNPROCESSABLE, code, code);
  }

  private PaymentOutcome payIn(long amount, String who) {
    Posting approval = Posting.of(ids.of("control"), Codes.CARD_PAY_IN, Ops.approval("marked"));
    return treasury.payIn(
        booking(attempt -> ids.of("in"), new Movement(OUTSIDE, BALANCE, amount, "EUR"), who),
        List.of(),
        (row, repayment) -> Ops.chain(List.of(row, approval)));
  }

  private PaymentOutcome payOut(long amount, String who, Runnable requireFunds) {
    Movement movement = new Movement(BALANCE, OUTSIDE, amount, "EUR");
    return treasury.payOut(
        booking(attempt -> ids.of("out/" + attempt), movement, who), List.of(), requireFunds);
  }

  @Test
  void aPayInIsBookedOnceWhoeverRepeatsIt() {
    assertThat(payIn(100, "anna")).isEqualTo(WAITING);
    ledger.approveAll();
    assertThat(payIn(100, "ben")).isEqualTo(DONE_BEFORE);
    assertThatThrownBy(() -> payIn(101, "anna")).hasMessage("reference_used");
    assertThat(ledger.net(BALANCE)).isEqualTo(100);
  }

  @Test
  void aRefusedPayOutSucceedsLaterAndItsRepeatNeedsNoFunds() {
    Runnable unfunded =
        () -> {
          throw error("funds_missing");
        };
    assertThatThrownBy(() -> payOut(60, "anna", unfunded)).hasMessage("funds_missing");
    assertThat(ledger.isRefused(ids.of("out/0"))).isFalse();
    assertThatThrownBy(() -> payOut(60, "anna", UNCHECKED)).hasMessage("exceeds_credits");
    assertThat(ledger.isRefused(ids.of("out/0"))).isTrue();

    payIn(200, "anna");
    ledger.approveAll();
    assertThat(payOut(60, "anna", UNCHECKED)).isEqualTo(DONE);
    assertThat(payOut(60, "ben", unfunded)).isEqualTo(DONE_BEFORE);
    assertThatThrownBy(() -> payOut(61, "anna", UNCHECKED)).hasMessage("reference_used");
    assertThat(ledger.net(BALANCE)).isEqualTo(140);
  }
}
