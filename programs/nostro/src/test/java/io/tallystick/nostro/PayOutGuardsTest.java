package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.mt940;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.NostroChanges;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.orderbook.OrderRequests.Stage;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.TableChange;
import io.tallystick.program.calendar.StatedDay;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger.Policy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Money leaves once, and only if it is there. NORTH has 100.00, the nostro account 200.00. */
final class PayOutGuardsTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out-1");
  private static final String ACCOUNT = PlainMoney.settlement("NORTH", "EUR");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;

  @BeforeEach
  void payIn() {
    bank = new TestBank(folder);
    bank.money.type("NORTH", 100_00, "EUR", "in-1");
    program = new PayingBank(bank, folder.resolve("bank"));
  }

  private static String refusal(ThrowingCallable call) {
    return catchThrowableOfType(TallystickException.class, call).code();
  }

  private OrderRequests requests() {
    return new OrderRequests(bank.money);
  }

  @Test
  void anOrderThatNoApproverSeesIsNotListedAsAwaitingApproval() throws IOException {
    program.pay(PAY_OUT);
    assertThat(listedStates()).containsExactly("awaiting_approval");

    bank.ledger.expireAll();

    assertThat(listedStates()).containsExactly("not_approved");
  }

  private List<String> listedStates() {
    return OrderLine.all(bank.money, program.orders(), List.of()).stream()
        .map(OrderLine::state)
        .toList();
  }

  @Test
  void aServerTriesAnApprovedPayOutUntilItIsFunded() throws IOException {
    program.pay(PAY_OUT);
    assertThat(requests().unpaid())
        .extracting(Unpaid::stage)
        .containsExactly(Stage.AWAITING_APPROVAL);
    bank.ledger.approveAll();
    program.payApproved(new PayOut("NORTH", "EUR", 70_00, "other"));

    program.serve();
    bank.money.type("NORTH", 1_00, "EUR", "in-2");
    program.serve();
    assertThat(program.refusals).containsExactly("funds_missing");
    assertThat(requests().unpaid()).extracting(Unpaid::stage).containsExactly(Stage.APPROVED);

    bank.money.type("NORTH", 9_00, "EUR", "in-3");
    program.serve();
    assertThat(bank.has("NORTH")).isZero();
    assertThat(requests().unpaid()).isEmpty();
    assertThat(MemberFolders.visible(program.out)).hasSize(2);
  }

  @Test
  void afterARestoreNoOrderIsPlacedOrWrittenAgainUntilItIsConfirmed() throws IOException {
    PayOut earlier = new PayOut("NORTH", "EUR", 10_00, "earlier");
    program.payApproved(earlier);
    Files.delete(MemberFolders.visible(program.out).get(0));
    program.approve(PAY_OUT);
    bank.ledger.recover(bank.ledger.newestNs(), 0);

    program.serve();
    assertThat(program.refusals).containsExactly("pay_out_undecided");
    assertThat(refusal(() -> program.pay(PAY_OUT))).isEqualTo("pay_outs_held");
    assertThat(refusal(() -> program.pay(earlier))).isEqualTo("pay_outs_held");
    assertThat(bank.has("NORTH")).isEqualTo(90_00);
    assertThat(MemberFolders.visible(program.out)).isEmpty();

    bank.ledger.confirmRestore();
    program.serve();
    assertThat(MemberFolders.visible(program.out))
        .as("the lost history may have paid it")
        .isEmpty();
    new ForgottenDecisions(bank.money, bank.tables)
        .release(program.orders().forgotten().payOuts().undecided());
    bank.ledger.approveAll();
    program.serve();
    assertThat(bank.has("NORTH")).isEqualTo(50_00);
    assertThat(MemberFolders.visible(program.out)).hasSize(1);
  }

  @Test
  void afterSevenDaysOnlyTheCommandPays() throws IOException {
    program.approve(PAY_OUT);
    bank.ledger.pass(Duration.ofDays(7).plusSeconds(1));

    program.serve();

    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(program.pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.DONE);
  }

  @Test
  void aWithdrawalWinsEvenAgainstAPayOutThatHasPassedItsChecks() throws IOException {
    program.approve(PAY_OUT);
    program.beforeMove = () -> requests().withdraw(requests().called("out-1"), "ben by night");

    assertThat(refusal(() -> program.pay(PAY_OUT))).isEqualTo("order_withdrawn");
    program.serve();

    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(program.out).isEmptyDirectory();
    assertThat(requests().unpaid()).extracting(Unpaid::stage).containsExactly(Stage.WITHDRAWN);
  }

  @Test
  void anOrderThatWasSentCannotBeWithdrawn() {
    Placed order = program.payApproved(PAY_OUT);

    assertThat(refusal(() -> requests().withdraw(order.payOut(), "ben"))).isEqualTo("order_sent");
  }

  @Test
  void ofTwoProgramsThatPayTheSameOrderOnlyOneReportsItAsNew() {
    program.approve(PAY_OUT);
    List<Paid> other = new ArrayList<>();
    program.beforeMove = () -> other.add(program.pay(PAY_OUT));

    Paid paid = program.pay(PAY_OUT);

    assertThat(other.get(0).outcome()).isEqualTo(PaymentOutcome.DONE);
    assertThat(paid.outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(paid.file().orElseThrow()).content().contains("<PssblDplct>true");
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void twoPayOutsAtOnceCannotCountOnTheSameMoneyAtTheBank() throws IOException {
    bank.money.type("SOUTH", 100_00, "EUR", "in-1");
    bank.load(mt940("1", "100,", "0,", ":61:DAYD100,NCHGNONREF"));
    // Credited without a pay-in, as by a draw of collateral.
    bank.ledger.submit(bank.money.payIn("SOUTH", 100_00, NOSTRO, "draw", "")).join();
    PayOut north = new PayOut("NORTH", "EUR", 100_00, "out-1");
    PayOut south = new PayOut("SOUTH", "EUR", 100_01, "out-1");
    program.approve(north);
    program.approve(south);
    program.beforeMove = () -> program.pay(south);

    assertThat(refusal(() -> program.pay(north))).isEqualTo("nostro_short");
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(program.payApproved(new PayOut("NORTH", "EUR", 99_99, "out-2")).state())
        .isEqualTo(OrderState.ORDERED);
  }

  @Test
  void aRepeatOfAnEndedOrderMovesNothingAndWritesNoFileEvenWithoutNostros() throws IOException {
    Placed order = program.payApproved(PAY_OUT);
    Files.delete(MemberFolders.visible(program.out).get(0));
    reject(order);
    bank.tables = TestBank.tables(List.of(), "AT-NORTH");

    Paid again = program.payOuts().pay(PAY_OUT, "anna");

    assertThat(again.outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(catchThrowableOfType(TallystickException.class, again::report))
        .hasMessage(
            "this order was rejected, so nothing was paid. To pay the member, use a new reference")
        .returns("order_rejected", TallystickException::code);
    assertThat(program.out).isEmptyDirectory();
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
  }

  private void reject(Placed order) {
    assertThat(new OrderDecisions(bank.money).reject(order, "anna"))
        .isEqualTo(PaymentOutcome.WAITING);
    assertThat(bank.ledger.approveAll()).containsExactly("created");
  }

  @Test
  void aDecisionFailsIfTheBankDebitsTheOrderBeforeItsApproval() throws IOException {
    Placed order = program.payApproved(PAY_OUT);
    new OrderDecisions(bank.money).reject(order, "anna");
    bank.load(mt940("1", "100,", "60,", ":61:DAYD40,NTRF" + order.name().instruction()));

    bank.ledger.approveAll();

    assertThat(program.find(PAY_OUT).state()).isEqualTo(OrderState.EXECUTED);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void allMoneyRepaysADebtFirstAndNothingIsPaidOutMeanwhile() throws IOException {
    Placed order = program.payApproved(PAY_OUT);
    List<Posting> reversal =
        new ArrayList<>(new Debts(bank.money).cover("NORTH", NOSTRO, 150_00, "r"));
    reversal.addAll(bank.money.takeBack("NORTH", 150_00, NOSTRO, "r", ""));
    bank.ledger.submit(Ops.chain(reversal)).join();
    assertThat(owed()).isEqualTo(90_00);

    reject(order);
    assertThat(owed()).isEqualTo(50_00);
    bank.money.type("NORTH", 20_00, "EUR", "in-2");
    program.serve();
    assertThat(owed()).isEqualTo(30_00);

    bank.money.type("NORTH", 20_00, "EUR", "in-3");
    PayOut next = new PayOut("NORTH", "EUR", 5_00, "out-2");
    assertThat(refusal(() -> program.pay(next))).isEqualTo("member_owes");
    bank.tables = TestBank.tables(List.of(), "AT-NORTH");
    assertThat(refusal(() -> program.payOuts().pay(next, "anna"))).isEqualTo("member_owes");
    assertThat(owed()).isEqualTo(10_00);
    assertThat(bank.ledger.net(ACCOUNT)).isZero();
  }

  @Test
  void aStrangersMoneyGoesBackOnceAndIsOpenAgainIfThatFails() throws IOException {
    bank.load(mt940("1", "100,", "125,", ":61:DAYC25,NTRFNONREF"));
    String item = bank.items().get(0).name();
    Counterparty payer = new Counterparty("DE02120300000000202051", "", "Bäckerei", "BYLADEM1001");
    Counterparty unknown = new Counterparty("", "", "");
    assertThat(refusal(() -> program.returns().giveBack(item, unknown, "anna")))
        .isEqualTo("payer_unknown");
    assertThat(program.returns().giveBack(item, payer, "anna").outcome())
        .isEqualTo(PaymentOutcome.WAITING);
    bank.ledger.approveAll();

    program.serve();

    assertThat(bank.items()).isEmpty();
    Paid again = program.returns().giveBack(item, payer, "anna");
    assertThat(again.outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(again.file().orElseThrow())
        .content()
        .contains("pacs.008.001.08", "<Nm>Backerei<", payer.account(), ">25.00<");
    assertThat(bank.suspense()).isZero();

    reject(program.orders().called(item + "-1").orElseThrow());

    assertThat(bank.items())
        .singleElement()
        .satisfies(open -> assertThat(open.amount()).isEqualTo(25_00));
    assertThat(bank.reconcile().unexplained()).isZero();
    assertThat(refusal(() -> program.returns().giveBack(item, payer, "anna")))
        .isEqualTo("order_rejected");
  }

  @Test
  void aReturnDoesNotCountAManualPayInAgainAsACreditInSuspense() throws IOException {
    bank.load(
        mt940(
            "1",
            "100,",
            "15,",
            ":61:DAYC100,NTRFNONREF",
            ":61:DAYC25,NTRFNONREF",
            ":61:DAYD210,NCHGNONREF"));
    String item =
        bank.items().stream().filter(one -> one.amount() == 25_00).findAny().orElseThrow().name();
    Counterparty payer = new Counterparty("DE02120300000000202051", "", "Baker", "BYLADEM1001");

    assertThat(refusal(() -> program.returns().giveBack(item, payer, "anna")))
        .isEqualTo("nostro_short");

    bank.load(mt940("2", "15,", "25,", ":61:DAYC10,NTRFNONREF"));
    assertThat(program.returns().giveBack(item, payer, "anna").outcome())
        .isEqualTo(PaymentOutcome.WAITING);
  }

  @Test
  void withoutAnyPolicyAPayOutNeedsNoApproval() {
    bank.ledger.setPolicy(Policy.NEVER_SET);

    assertThat(program.pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.DONE);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void afterTheLossOfThePolicyEveryApprovalWaitsUntilItIsSetAgain() throws IOException {
    bank.load(mt940("1", "100,", "125,", ":61:DAYC25,NTRFNONREF"));
    Counterparty payer = new Counterparty("DE02120300000000202051", "", "Baker", "BYLADEM1001");
    bank.ledger.setPolicy(Policy.LOST);

    assertThat(program.pay(PAY_OUT).outcome()).isEqualTo(PaymentOutcome.WAITING);
    assertThat(program.returns().giveBack(bank.items().get(0).name(), payer, "anna").outcome())
        .isEqualTo(PaymentOutcome.WAITING);
    assertThatThrownBy(() -> isApproved(paying("OLD"), paying("NEW")))
        .hasMessage(Ops.POLICY_MISSING);
    program.serve();
    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(program.out).doesNotExist();

    bank.ledger.setPolicy(Policy.APPROVERS);
    program.approve(PAY_OUT);
    program.serve();
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  @Test
  void aServerDatesAnOrderByTheHolidaysInForceWhenItPays() throws IOException {
    program.serve();
    program.approve(PAY_OUT);
    LocalDate today =
        LocalDate.ofInstant(Instant.ofEpochSecond(0, bank.ledger.newestNs()), NOSTRO.zone());
    program.calendars =
        program.calendars.with(
            List.of(
                new StatedDay("EUR", today, false), new StatedDay("EUR", today.plusDays(1), true)));

    program.serve();

    assertThat(MemberFolders.visible(program.out).get(0))
        .content()
        .contains("<IntrBkSttlmDt>" + today.plusDays(1) + '<');
  }

  @Test
  void anOrderThatCannotBeWrittenIsReportedAsBookedAndARepeatWritesIt() throws IOException {
    program.approve(PAY_OUT);
    Files.createDirectories(program.out.getParent());
    Files.createFile(program.out);
    assertThatThrownBy(() -> program.pay(PAY_OUT)).hasCauseInstanceOf(OrderNotWritten.class);
    Files.delete(program.out);
    program.afterMove = this::replaceOrderFolderByAFile;
    assertThatThrownBy(() -> program.pay(PAY_OUT)).hasCauseInstanceOf(OrderNotWritten.class);
    assertThatThrownBy(() -> program.pay(PAY_OUT)).hasCauseInstanceOf(OrderNotWritten.class);

    Files.delete(program.out);

    assertThat(program.pay(PAY_OUT).file().orElseThrow()).content().contains(">40.00<");
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }

  private void replaceOrderFolderByAFile() {
    try {
      Files.move(program.out, folder.resolve("unmounted"));
      Files.createFile(program.out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private long owed() {
    return -bank.ledger.net("cards-owes:NORTH:EUR");
  }

  private static Nostro row(String name, String account) {
    return new Nostro(
        name,
        "EUR",
        NOSTRO.use(),
        NOSTRO.bic(),
        account,
        NOSTRO.ownBic(),
        "",
        NOSTRO.zone(),
        NOSTRO.from(),
        NOSTRO.openingBalance());
  }

  private List<String> effects(List<Nostro> before, List<Nostro> after) {
    return effects(
        new BankTables(before, List.of(), List.of()), new BankTables(after, List.of(), List.of()));
  }

  private List<String> effects(BankTables before, BankTables after) {
    return new NostroChanges(bank.money, currency -> 2).check(before, after, "1").effects();
  }

  /** Requests the change as an import of tables does. */
  private boolean isApproved(BankTables before, BankTables after, TableChange... texts) {
    bank.ledger.guardImports();
    return new ImportApprovals(bank.ledger)
        .changeTables(
            Subject.CARD_TABLES, List.of(texts), effects(before, after), List.of(), () -> true)
        .isPresent();
  }

  private static BankTables paying(String... accounts) {
    List<Instruction> rows = new ArrayList<>();
    for (String account : accounts) {
      rows.add(new Instruction("M" + rows.size(), "EUR", "NORTATWW", "", account));
    }
    return new BankTables(List.of(NOSTRO), rows, List.of());
  }

  @Test
  void aMembersNewAccountIsApprovedBesideItsOldOneAndAdmitsNoOther() {
    assertThat(effects(paying("OLD"), paying())).isEmpty();
    assertThat(isApproved(paying("OLD"), paying("NEW"))).isFalse();
    assertThat(bank.ledger.awaitingApproval())
        .anySatisfy(row -> assertThat(row.note()).contains("M0 in EUR", ",NEW", ",OLD"));
    bank.ledger.approveAll();

    assertThat(isApproved(paying("OLD"), paying("NEW"))).isTrue();
    assertThat(isApproved(paying("OLD"), paying("OTHER"))).isFalse();
    assertThat(isApproved(paying(), paying("NEW"))).isFalse();
  }

  @Test
  void theAccountsOfManyMembersFitIntoOneRequest() {
    String[] accounts = Collections.nCopies(1_000, "9".repeat(34)).toArray(String[]::new);
    assertThat(String.join(" ", effects(paying(), paying(accounts))))
        .hasSizeLessThan(20_000)
        .contains("900 further accounts are not shown");

    String csv = "account\n" + String.join("\n", accounts);
    TableChange text = new TableChange("settlement-instructions", 1, "", csv, Set.of());
    assertThat(isApproved(paying(), paying(accounts), text)).isFalse();
    assertThat(bank.ledger.awaitingApproval()).hasSizeBetween(2, 256);
  }

  @Test
  void aChangeOfNostrosKeepsAccountsInUse() {
    List<Nostro> table = List.of(NOSTRO);
    assertThat(effects(table, table)).isEmpty();
    assertThat(effects(table, List.of())).isNotEmpty();

    program.payApproved(PAY_OUT);

    for (List<Nostro> next :
        List.of(List.<Nostro>of(), List.of(row("MAIN", "123")), List.of(row("EUR1", "456")))) {
      assertThat(refusal(() -> effects(table, next))).isEqualTo("nostro_lost");
    }
    assertThat(effects(table, List.of(row("EUR1", "37040044/123")))).isNotEmpty();
  }

  @Test
  void anOrderTakesOnlyTheCashThatItsProgramLeavesFree() {
    program.approve(PAY_OUT);
    program.reserved = 160_01;
    assertThat(refusal(() -> program.pay(PAY_OUT))).isEqualTo("nostro_short");
    program.reserved = 160_00;
    program.pay(PAY_OUT);
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
  }
}
