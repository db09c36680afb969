package io.tallystick.fx.app.cli;

import static io.tallystick.client.AccountFlag.DEBITS_MUST_NOT_EXCEED_CREDITS;
import static io.tallystick.client.AccountFlag.HISTORY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.Account;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.AccountQuery;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.client.TransferQuery;
import io.tallystick.client.UserData;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.system.SignedBanks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a member's key and an operator's key can cause on the programs' accounts, with signed
 * requests. Each test has a participant of its own on one node.
 */
@Tag("programs")
class ForeignMoneyTest {
  private static final long MILLION = 100_000_000;

  @TempDir static Path folder;
  private static SignedDesk node;
  private static SigningKey memberKey;
  private static LedgerClient member;
  private static LedgerClient operator;

  @BeforeAll
  static void start() throws IOException {
    node = SignedDesk.start(folder);
    memberKey = SigningKey.generate();
    node.createParticipant("bank-b", memberKey);
    member = node.client(memberKey);
    operator = node.client(node.operator);
    operator.createLedger("EUR");
    operator.createLedger("HKD");
    for (LedgerInfo ledger : operator.ledgers()) {
      operator.participants().setCap("bank-b", ledger.code(), OptionalLong.of(SignedBanks.CAP));
    }
  }

  @AfterAll
  static void stop() {
    member.close();
    operator.close();
    node.close();
  }

  private static void submit(LedgerClient sender, Transfer.Builder transfer) {
    assertThat(sender.submit(List.of(transfer.build())).rows()).allMatch(RowResult::isCreated);
  }

  private static Transfer.Builder move(String debit, String credit, long amount, String ledger) {
    return Transfer.withId(UUID.randomUUID().toString())
        .debit(debit)
        .credit(credit)
        .amount(amount)
        .ledger(ledger)
        .code(1);
  }

  private static void openBalance(Network network, String account, String ledger, int code) {
    network.openUnrestricted(account, ledger, code, DEBITS_MUST_NOT_EXCEED_CREDITS, HISTORY);
  }

  @Test
  void aMembersCreditSettlesNoWindowIsNotPaidOutAndStopsNoClose() throws IOException {
    try (Network network = Network.of(node, folder, "window")) {
      openBalance(network, "set:B:EUR", "EUR", 620);
      network.openUnrestricted("pos:B:EUR", "EUR", 610, HISTORY);
      submit(member, network.credit(member, "set:B:EUR", MILLION).code(Codes.CARD_PAY_IN));
      submit(member, network.credit(member, "pos:B:EUR", 500));
      network.load().runApproved("cards position correct B EUR 750 --credit A --reference d-1");

      assertThat(network.run(0, "cards window close"))
          .contains("pos:B:EUR: unauthorised credit of 5.00 EUR by bank-b", "-750.00");
      assertThat(network.run(1, "cards window settle 1")).contains("B owes 750.00 and has 0.00");
      assertThat(network.run(1, "cards member pay-out B EUR 900000 --reference o-1"))
          .contains("member_overdue: B is overdue with 750.00 EUR");
      assertThat(network.run(1, "cards posting check"))
          .containsPattern("set:B:EUR +credit +1,000,000.00 EUR +@bank-b/air:EUR +722 +bank-b");
      network.run(0, "fx posting check");

      network.run(0, "cards posting quarantine");
      assertThat(network.net("set:B:EUR")).as("before the approval").isEqualTo(MILLION);
      network.runApproved("cards posting quarantine");
      assertThat(network.net("set:B:EUR")).isZero();
      assertThat(network.net("quarantine:EUR")).isEqualTo(MILLION + 500);
      network.run(0, "cards posting check");

      network.runApproved("cards member pay-in B EUR 750 --reference in-1");
      network.run(0, "cards window settle 1");
      assertThat(network.run(0, "cards window close")).doesNotContain("foreign", "5.00");
      for (int window = 1; window <= 2; window++) {
        Path out = folder.resolve("statements");
        network.run(0, "cards window report %d --out %s --report %s".formatted(window, out, out));
      }
      assertThat(network.net("pos:B:EUR")).isZero();
      assertThat(network.net("set:A:EUR")).isEqualTo(75_000);
    }
  }

  @Test
  void aMembersCreditSettlesNoTradeAndNoQueuedPayment() throws IOException {
    try (Network network = Network.of(node, folder, "trade")) {
      LocalDate today = LocalDate.now(node.clock);
      openBalance(network, "fx:B:SGD", "SGD", 800);
      openBalance(network, "pay:A:EUR", "EUR", 860);
      network.openUnrestricted("nostro:SGD", "SGD", 820, DEBITS_MUST_NOT_EXCEED_CREDITS);
      for (String account : List.of("fx:B:SGD", "nostro:SGD", "pay:A:EUR")) {
        submit(member, network.credit(member, account, MILLION));
      }
      network.load().runApproved("fx member pay-in A HKD 6100.00 --reference in-1");
      String terms = ",SGD,HKD,1000.00,6100.00,6.1," + today + ',' + today;
      Path trades =
          network.write(
              "trades.csv",
              "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,"
                  + "trade_date,value_date",
              "17,A,B,buy" + terms,
              "9,B,A,sell" + terms);
      network.runTwice("fx trade import " + trades);
      network.run(0, "fx value-date open " + today);

      network.run(1, "fx value-date settle");
      assertThat(network.run(1, "fx member pay-out B SGD 900 --reference o-1"))
          .contains("funds_missing");
      network.run(0, "queue run");
      assertThat(network.run(0, "queue list A/P1")).contains("waiting");
      assertThat(network.run(1, "queue pay-out A EUR 5 --reference o-1")).contains("funds_missing");
      assertThat(network.run(1, "fx posting check"))
          .contains("fx:B:SGD", "nostro:SGD", "pay:A:EUR");

      network.runApproved("fx member pay-in B SGD 1000.00 --reference in-1");
      network.run(0, "fx value-date settle");
      assertThat(network.run(0, "fx value-date close " + today))
          .contains("fx:B:SGD: unauthorised credit of 1,000,000.00 SGD by bank-b");
      network.runApproved("fx posting quarantine");
      network.run(0, "fx posting check");
      assertThat(network.net("fx:B:SGD")).isZero();
      assertThat(network.net("nostro:SGD")).isEqualTo(100_000);
    }
  }

  @Test
  void fullAccountsAreQuarantinedAndNamed() throws IOException {
    try (Network network = Network.of(node, folder, "full")) {
      long most = Long.MAX_VALUE - 10;
      for (String account : List.of("set:A:EUR", "set:B:EUR")) {
        openBalance(network, account, "EUR", 620);
        String source = "source:" + account;
        member.createAccounts(List.of(NewAccount.of(source, "EUR", 1)));
        // An operator's credit gives the member the headroom that it had before there were caps.
        operator.createAccounts(List.of(NewAccount.of(source, "EUR", 1)));
        submit(operator, move(source, "@bank-b/" + source, most, "EUR"));
        submit(member, network.credit(member, account, most).debit(source));
      }
      network.load();

      assertThat(network.runApproved("cards posting quarantine")).contains("set:A:EUR is full");
      assertThat(List.of("quarantine:EUR", "quarantine:EUR:2"))
          .map(network::net)
          .containsOnly(most);
      assertThat(network.run(0, "cards posting check"))
          .contains("set:B:EUR is full: it can take only 0.10 EUR more", "#full-accounts");
    }
  }

  @Test
  void whatWasSpentBecomesTheMembersDebt() throws IOException {
    try (Network network = Network.of(node, folder, "spent")) {
      openBalance(network, "set:B:EUR", "EUR", 620);
      openBalance(network, "pay:B:EUR", "EUR", 860);
      openBalance(network, "fx:B:SGD", "SGD", 800);
      network.openUnrestricted("nostro:SGD", "SGD", 820, DEBITS_MUST_NOT_EXCEED_CREDITS);
      for (String account : List.of("set:B:EUR", "pay:B:EUR", "fx:B:SGD", "nostro:SGD")) {
        submit(member, network.credit(member, account, 100_000));
      }
      network.load();
      // The pay-outs of an earlier release.
      LedgerClient anna = network.anna;
      submit(anna, move("set:B:EUR", "ext:B:EUR", 90_000, "EUR").code(Codes.CARD_PAY_OUT));
      submit(anna, move("pay:B:EUR", "ext:B:EUR", 80_000, "EUR").code(Codes.QUEUE_PAY_OUT));
      submit(anna, move("fx:B:SGD", "ext:B:SGD", 70_000, "SGD").code(Codes.FX_PAY_OUT));
      submit(anna, move("nostro:SGD", "outside:SGD", 70_000, "SGD").code(Codes.FX_PAY_OUT));
      network.run(1, "cards member pay-out B EUR 100 --reference o-1");
      network.runApproved("fx member pay-in B HKD 100.00 --reference in-1");
      assertThat(network.run(1, "fx member pay-out B HKD 100.00 --reference o-1"))
          .as("without the foreign money, B is short of SGD")
          .contains("bank_short: B is short");

      assertThat(network.runApproved("cards posting quarantine"))
          .containsPattern("1,000.00 EUR +900.00 EUR +cards-owes:B:EUR");
      network.runApproved("fx posting quarantine");
      assertThat(List.of("cards-owes:B:EUR", "queue-owes:B:EUR", "fx-owes:B:SGD"))
          .map(network::net)
          .containsExactly(-90_000L, -80_000L, -70_000L);
      assertThat(List.of("set:B:EUR", "pay:B:EUR", "fx:B:SGD", "nostro:SGD"))
          .map(network::net)
          .containsOnly(0L);

      assertThat(network.run(0, "fx schedule show")).containsPattern("B +SGD .* 700.00");

      network.runApproved("cards member pay-in B EUR 1000 --reference in-1");
      network.run(1, "cards member pay-out B EUR 100.01 --reference o-2");
      network.runTwice("cards member pay-out B EUR 100.00 --reference o-3");
      assertThat(network.net("cards-owes:B:EUR")).isZero();

      network.runApproved("queue pay-in B EUR 1000 --reference in-1");
      assertThat(network.net("queue-owes:B:EUR")).isZero();
      assertThat(network.run(1, "queue pay-out B EUR 200.00 --reference o-1"))
          .as("while B owes the desk")
          .contains("member_owes");
      network.runApproved("fx member pay-in B SGD 700.00 --reference in-1");
      network.run(1, "queue pay-out B EUR 200.01 --reference o-1");
      network.runTwice("queue pay-out B EUR 200.00 --reference o-1");
    }
  }

  @Test
  void aTransferBetweenOwnAccountsNeverCountsEvenWithoutACheck() throws IOException {
    SigningKey key = SigningKey.generate();
    node.createOperator("second-operator", key);
    try (Network network = Network.of(node, folder, "inside").load();
        LedgerClient secondOperator = node.client(key)) {
      Function<String, String> at = network::named;
      network.runApproved("cards member pay-in B EUR 100 --reference in-1");
      submit(network.anna, move("ext:B:EUR", "set:B:EUR", 7_000, "EUR"));
      submit(network.anna, move("pos:A:EUR", "pos:B:EUR", 500, "EUR"));
      submit(
          secondOperator,
          move(at.apply("ext:B:EUR"), at.apply("set:B:EUR"), 900, "EUR").code(Codes.CARD_PAY_IN));

      assertThat(network.run(1, "cards member pay-out B EUR 100.01 --reference o-1"))
          .contains("B has 100.00");
      assertThat(network.run(0, "cards window close"))
          .contains("set:B:EUR: unauthorised credit of 79.00 EUR")
          .contains("pos:A:EUR: unauthorised debit of 5.00 EUR");
    }
  }

  @Test
  void anOperatorsCreditsDebitsAndHoldsAreNoDeadEnd() throws IOException {
    try (Network network = Network.of(node, folder, "meddled").load()) {
      Function<String, String> at = network::named;
      network.runApproved("cards member pay-in A EUR 100 --reference in-1");
      submit(operator, network.credit(operator, "pos:B:EUR", 500));
      submit(operator, move(at.apply("pos:A:EUR"), "air:EUR", 300, "EUR"));
      submit(
          operator,
          move(at.apply("ext:B:EUR"), at.apply("set:B:EUR"), 7_000, "EUR").code(Codes.CARD_PAY_IN));
      submit(operator, move(at.apply("set:A:EUR"), "air:EUR", 2_000, "EUR"));
      submit(operator, move(at.apply("set:A:EUR"), "air:EUR", 1_000, "EUR").pending(Duration.ZERO));
      submit(
          operator,
          move(at.apply("col:A:EUR"), "air:EUR", 0, "EUR")
              .pending(Duration.ZERO)
              .flag(TransferFlag.CLOSING_DEBIT));

      assertThat(network.run(0, "cards window close"))
          .contains("pos:A:EUR: unauthorised debit of 3.00 EUR by operator")
          .contains("col:A:EUR: closed by an unauthorised hold");
      network.run(1, "cards member pay-out B EUR 1 --reference o-1");
      assertThat(network.run(1, "cards member pay-out A EUR 100 --reference o-1"))
          .contains("70.00");
      assertThat(network.run(1, "cards posting check"))
          .containsPattern("set:A:EUR +held debit +10.00 EUR .* operator");

      network.runApproved("cards posting quarantine");
      network.run(0, "cards posting check");
      network.run(0, "cards window close");
      network.runTwice("cards member pay-out A EUR 100 --reference o-1");
      assertThat(List.of("pos:A:EUR", "pos:B:EUR", "set:A:EUR", "set:B:EUR", "ext:B:EUR"))
          .map(network::net)
          .containsOnly(0L);
    }
  }

  @Test
  void theFirstCommandRestrictsEveryAccount() throws IOException {
    try (Network network = Network.of(node, folder, "older")) {
      network.openUnrestricted("control", "OPS", 700, AccountFlag.GUARDED);
      network.openUnrestricted("cards-suspense:EUR", "EUR", 900, HISTORY);
      network.openUnrestricted("fx-bank:SGD-1", "SGD", 900, HISTORY);
      openBalance(network, "pay:LEFT:EUR", "EUR", 860);
      network.openUnrestricted("nostro:YZ", "EUR", 200);

      network.run(0, "queue list");
      assertThat(network.anna.accounts(AccountQuery.ALL).filter(one -> !one.restricted()))
          .as("only the account that no program opened")
          .map(Account::id)
          .containsExactly("nostro:YZ");

      List<Transfer> credits = new ArrayList<>();
      for (Account account : network.load().anna.accounts(AccountQuery.ALL).toList()) {
        if (!account.id().equals("nostro:YZ")) {
          Transfer.Builder credit = network.credit(member, account.id(), 500);
          credits.add(credit.build());
          credits.add(
              credit.build().toBuilder(TransferId.of("h/" + account.id()))
                  .pending(Duration.ZERO)
                  .build());
        }
      }
      assertThat(member.submit(credits).rows())
          .hasSizeGreaterThan(70)
          .map(RowResult::result)
          .containsOnly(RowResult.CREDIT_ACCOUNT_RESTRICTED);
    }
  }

  @Test
  void aMemberTakesNoIdNoNameAndNoApproval() throws IOException {
    try (Network network = Network.of(node, folder, "first")) {
      member.createAccounts(
          List.of(NewAccount.of("pos:B:EUR", "EUR", 1), NewAccount.of("pos:A:EUR", "EUR", 1)));
      Id mark = WindowClosed.id(1, new Ids());
      submit(
          member, move("pos:B:EUR", "pos:A:EUR", 1, "EUR").build().toBuilder(TransferId.of(mark)));
      String hashed = "0x" + KeyedIds.hex(Id.ofName("first", "set:B:EUR"));
      assertThat(member.createAccounts(List.of(NewAccount.of(hashed, "EUR", 1))))
          .map(RowResult::result)
          .containsExactly("id_not_in_scope");
      assertThatThrownBy(() -> member.createLedger("JPY")).hasMessageContaining("role");

      network.load().run(0, "cards member pay-in B EUR 750 --reference in-1");
      member.createAccounts(List.of(NewAccount.of("asker", "OPS", 1)));
      for (Transfer.Builder attempt :
          List.of(
              move(network.named("ext:B:EUR"), "pos:A:EUR", 1, "EUR"),
              move(network.named("control"), "asker", 1, "OPS"),
              move("asker", network.named("mark"), 0, "OPS")
                  .pending(Duration.ZERO)
                  .flag(TransferFlag.CLOSING_CREDIT))) {
        assertThat(member.submit(List.of(attempt.build())).rows())
            .map(RowResult::result)
            .containsExactly("account_not_owned");
      }
      String control = "/v1/accounts/" + ApiClient.encode(network.named("control"));
      assertThatThrownBy(() -> SignedDesk.post(member, control + "/policy", "{\"version\":1}"))
          .isInstanceOf(TallystickException.class);
      assertThatThrownBy(() -> network.approveWith(memberKey))
          .isInstanceOf(TallystickException.class);
      assertThat(network.net("set:B:EUR")).isZero();

      assertThat(network.approve()).as("only the program's request").containsExactly("settled");
      assertThat(network.run(0, "cards window close")).contains("window 1 EUR NETTED: gross 0.00");
    }
  }

  @Test
  void holdsFromOtherParticipantsAccountsAreVoidedWithAnOperatorsKey() throws IOException {
    try (Network network = Network.of(node, folder, "held")) {
      openBalance(network, "set:B:EUR", "EUR", 620);
      Transfer hold = network.credit(member, "set:B:EUR", MILLION).pending(Duration.ZERO).build();
      submit(member, hold.toBuilder());
      network.load();
      assertThat(member.submit(List.of(Transfer.withId("post").posts(hold.id()).build())).rows())
          .map(RowResult::result)
          .containsExactly(RowResult.CREDIT_ACCOUNT_RESTRICTED);
      submit(
          operator,
          network
              .credit(operator, "marked", 0)
              .pending(Duration.ZERO)
              .flag(TransferFlag.CLOSING_CREDIT));

      assertThat(network.run(1, "cards window close"))
          .contains("set:B:EUR: unauthorised hold", "account_closed");
      assertThat(network.run(1, "cards posting check"))
          .containsPattern("set:B:EUR +held credit +1,000,000.00 EUR .* bank-b");
      assertThat(network.run(1, "cards posting quarantine")).contains("--operator-key");

      Path key = folder.resolve("operator.pem");
      KeyFile.write(key, node.operator);
      network.runApproved("cards posting quarantine --operator-key " + key);
      assertThat(member.transfer(hold.id()).orElseThrow().pendingState()).isEqualTo("voided");
      network.run(0, "cards posting check");
      assertThat(network.run(0, "cards window close")).contains("window 1 ");
    }
  }

  /** The refund follows voids in its chain, which only a search of the whole ledger returns. */
  @Test
  void renewalsHideNothingForeignAndSplitNoChain() throws IOException {
    try (Network network = Network.of(node, folder, "renewed").load()) {
      network.runApproved("cards member pay-in A EUR 100 --reference in-1");
      submit(operator, network.credit(operator, "mark", 7).code(LeasedProgram.FX_CODE));
      for (int code : List.of(LeasedProgram.CARDS_CODE, 9)) {
        submit(
            operator,
            move(network.named("marked"), "air:OPS", code, "OPS")
                .code(code)
                .pending(Duration.ZERO));
      }
      submit(operator, network.credit(operator, "pos:B:EUR", 500));
      submit(operator, move(network.named("set:A:EUR"), "air:EUR", 2_000, "EUR"));
      renew(network);
      assertThat(network.run(1, "cards posting check"))
          .containsPattern("mark +credit +7 OPS")
          .containsPattern("marked +held debit +778 OPS")
          .containsPattern("marked +held debit +9 OPS");

      network.runApproved("cards posting quarantine");
      renew(network);
      network.run(0, "cards posting check");
      assertThat(network.net("set:A:EUR")).isEqualTo(10_000);
    }
  }

  private static void renew(Network network) {
    List<Transfer> renewals =
        Stream.generate(
                () -> move("mark", "marked", 0, "OPS").code(LeasedProgram.CARDS_CODE).build())
            .limit(8_000)
            .toList();
    assertThat(network.anna.submit(renewals).rows()).allMatch(RowResult::isCreated);
  }

  @Test
  void twoRequestsForTheSameMoneyMoveItOnce() throws IOException {
    try (Network network = Network.of(node, folder, "twice").load()) {
      submit(operator, network.credit(operator, "pos:B:EUR", 500));
      network.run(0, "cards posting quarantine");
      submit(operator, network.credit(operator, "pos:B:EUR", 200));
      network.run(0, "cards posting quarantine pos:B:EUR");
      assertThat(network.approve()).containsExactly("settled", "refused");
      assertThat(network.net("pos:B:EUR")).isEqualTo(200);

      assertThat(network.run(1, "cards posting quarantine pos:A:EUR")).contains("nothing_foreign");
      network.runApproved("cards posting quarantine");
      assertThat(network.net("quarantine:EUR")).isEqualTo(700);
    }
  }

  /** Such a program's searches return the transfers of all participants. */
  @Test
  void aProgramWithAnOperatorsKeyBelievesNoRecordOfAMember() throws IOException {
    SigningKey ben = SigningKey.generate();
    SignedDesk.post(
        operator,
        "/v1/participants/operator/keys",
        "{\"public_key\":\"%s\",\"roles\":[\"read\",\"approve\"]}"
            .formatted(PublicKeyText.write(ben.publicKey())));
    try (Network network = new Network(node, folder.resolve("all"), "@/", node.operator, ben)) {
      network.load().runApproved("cards position correct B EUR 750 --credit A --reference d-1");
      network.run(0, "cards window close");
      network.run(0, "queue run");
      member.createAccounts(
          List.of("mark", "marked", "queue", "turn").stream()
              .map(name -> NewAccount.of(name, "OPS", 700))
              .toList());
      forge(member, "mark", "marked");
      forge(member, "queue", "marked");
      forge(member, "turn", "marked");
      assertThat(operator.transfers(TransferQuery.ALL.code(Codes.QUEUE_RUN).submitter("bank-b")))
          .as("more than a page of a search")
          .hasSizeGreaterThan(1_000);
      nothingHasChanged(network);
      network.run(0, "cards posting check");

      submit(operator, network.credit(operator, "pos:B:EUR", 500));
      assertThat(network.run(0, "cards window close")).contains("unauthorised credit of 5.00 EUR");
      submit(operator, move("pos:B:EUR", "air:EUR", 500, "EUR"));
      assertThat(network.run(0, "cards window close"))
          .as("reversed")
          .contains("to settle 0.00")
          .doesNotContain("foreign");
    }
  }

  @Test
  void recordsCountOnlyIfTheProgramSubmittedThem() throws IOException {
    try (Network network = Network.of(node, folder, "forged")) {
      network.openUnrestricted("queued", "OPS", 862);
      member.createAccounts(List.of(NewAccount.of("forger", "OPS", 1)));
      forge(member, "forger", network.named("queued"));
      network.load().runApproved("cards position correct B EUR 750 --credit A --reference d-1");
      network.run(0, "cards window close");
      forge(operator, network.named("mark"), network.named("marked"));
      forge(operator, network.named("turn"), network.named("turned"));
      nothingHasChanged(network);

      assertThat(network.run(1, "fx posting check"))
          .contains("bank-b", "older transfers are not listed");
      network.runApproved("fx posting quarantine");
      network.run(0, "fx posting check");
    }
  }

  /** Transfers of 0 with every code of the programs, about window 1 and the payment A/P1. */
  private static void forge(LedgerClient sender, String debit, String credit) {
    Id payment = new QueueIds().entered(new PaymentName("A", "P1"));
    List<Transfer> rows = new ArrayList<>();
    for (int code = Codes.CARD_PRINCIPAL; code <= Codes.QUARANTINE_CONTROL; code++) {
      for (int copy = 0; copy < (code == Codes.QUEUE_RUN ? 400 : 1); copy++) {
        long number = code == Codes.QUEUE_RUN ? Long.MAX_VALUE : 1;
        rows.add(
            move(debit, credit, 0, "OPS")
                .code(code)
                .userData(new UserData(payment, number, 1))
                .note("EUR A=forged")
                .build());
      }
    }
    assertThat(sender.submit(rows).rows()).allMatch(RowResult::isCreated);
  }

  private static void nothingHasChanged(Network network) {
    // Whatever codes a program selects, those of the settlement banks included.
    Ledger ledger = new RemoteLedger(network.anna, settled -> true);
    List<Settled> read = new ArrayList<>(ledger.find(Query.of(Codes.BANK_ORDER)));
    ledger.transfersIn(Set.of("EUR", "SGD", "HKD", Ops.LEDGER), 0, ledger.newestNs(), read::add);
    ledger.transfersOf("marked", 0, Long.MAX_VALUE, read::add);
    ledger.transfersOf("queued", 0, Long.MAX_VALUE, read::add);
    assertThat(read).isNotEmpty().noneMatch(settled -> settled.note().contains("forged"));

    assertThat(network.run(0, "queue list")).containsPattern("A/P1 .*waiting");
    assertThat(network.run(0, "cards window show 1")).contains("-750.00");
    assertThat(network.run(1, "cards window settle 1")).contains("B owes 750.00");
    for (String line :
        List.of(
            "cards window list",
            "cards file list",
            "cards table list",
            "fx trade list",
            "fx balance list",
            "queue run")) {
      assertThat(network.run(0, line)).doesNotContain("forged");
    }
  }
}
