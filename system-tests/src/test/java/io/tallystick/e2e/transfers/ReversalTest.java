package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Reversal;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.Id;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A settled transfer can be reversed once, with the Java client or the command line. */
@Tag("ci")
class ReversalTest {
  @TempDir static Path data;

  private static TestNode node;
  private static LedgerClient ledger;

  @BeforeAll
  static void start() {
    node = TestNode.in(data).embed();
    ledger = LedgerClient.connect(ClientOptions.of(node.url()));
    ledger.createLedger("EUR");
    ledger.createAccounts(
        List.of(
            NewAccount.of("payer", "EUR", 1),
            NewAccount.of("payee", "EUR", 2),
            NewAccount.of("purse", "EUR", 3)));
  }

  @AfterAll
  static void stop() {
    ledger.close();
    node.close();
  }

  private static Transfer.Builder payment(String id, String from, String to, long amount) {
    return Transfer.withId(id).debit(from).credit(to).amount(amount).ledger("EUR").code(7);
  }

  private static long submitAt(Transfer.Builder transfer) {
    return ledger.submit(List.of(transfer.build())).rows().get(0).timestampNs();
  }

  @Test
  void a_payment_goes_back_once_whoever_asks() {
    submitAt(payment("r/1", "payer", "purse", 40));
    List<CompletableFuture<Reversal>> asked =
        IntStream.range(0, 8)
            .mapToObj(
                i -> CompletableFuture.supplyAsync(() -> ledger.reverse(TransferId.of("r/1"))))
            .toList();
    List<Reversal> answers = asked.stream().map(CompletableFuture::join).toList();
    assertThat(answers.stream().map(Reversal::id).distinct()).hasSize(1);
    assertThat(answers.stream().map(one -> one.result().result()))
        .containsOnlyOnce("created")
        .containsOnly("created", "exists");
    Transfer back = ledger.transfer(TransferId.of(answers.get(0).id())).orElseThrow().transfer();
    assertThat(List.of(back.debitAccount(), back.creditAccount()))
        .containsExactly("purse", "payer");
    assertThat(back.amount()).isEqualTo(40);
    assertThat(back.userData().data128()).isEqualTo(Id.ofName("", "r/1"));
  }

  @Test
  void a_reversal_that_was_refused_is_tried_anew_under_the_next_id() {
    ledger.createAccounts(
        List.of(NewAccount.of("till", "EUR", 3).with(AccountFlag.DEBITS_MUST_NOT_EXCEED_CREDITS)));
    submitAt(payment("r/2", "payer", "till", 40));
    submitAt(payment("r/3", "till", "payee", 40));
    Reversal refused = ledger.reverse(TransferId.of("r/2"));
    assertThat(refused.result().result()).isEqualTo("exceeds_credits");
    submitAt(payment("r/4", "payee", "till", 40));
    Reversal settled = ledger.reverse(TransferId.of("r/2"));
    assertThat(settled.result().result()).isEqualTo("created");
    assertThat(settled.id()).isNotEqualTo(refused.id());
    assertThat(ledger.reverse(TransferId.of("r/2")).result().result()).isEqualTo("exists");
  }

  @Test
  void what_moved_nothing_cannot_be_reversed() {
    submitAt(payment("r/5", "payer", "payee", 4).pending(Duration.ofHours(1)));
    ledger.submit(List.of(Transfer.withId("r/6").posts(TransferId.of("r/5")).amount(3).build()));
    assertThatThrownBy(() -> ledger.reverse(TransferId.of("r/5")))
        .isInstanceOfSatisfying(
            TallystickException.class,
            e -> assertThat(e.code()).isEqualTo("reversal_not_possible"));
    String back = ledger.reverse(TransferId.of("r/6")).id();
    assertThat(ledger.transfer(TransferId.of(back)).orElseThrow().transfer().amount()).isEqualTo(3);
    Ran again = node.client("transfer", "reverse", "r/6");
    assertThat(again.exitCode()).isZero();
    assertThat(again.out()).startsWith("exists: reversal " + back + " of transfer r/6, settled ");
  }
}
