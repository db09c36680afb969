package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.PATH;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.prowidesoftware.swift.model.mx.MxCamt05600108;
import com.prowidesoftware.swift.model.mx.dic.PaymentTransaction106;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.Recall;
import io.tallystick.nostro.order.Recall.State;
import io.tallystick.nostro.order.RecallCase;
import io.tallystick.nostro.order.RecallFile;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.orderbook.Recalls;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.PacsFile;
import io.tallystick.nostro.simulator.ResolutionFile;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recall of NORTH's order of 40.00, which leaves it 60.00. */
final class RecallsTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out-1");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;
  private int files;
  private int days;
  private int balance = 200;

  @BeforeEach
  void order() throws IOException {
    order(new TestBank(folder), "bank");
  }

  private void order(TestBank of, String subfolder) throws IOException {
    bank = of;
    bank.load(TestBank.mt940("1", "100,", "200,", ":61:DAYC100,NTRFNORTH/in-1"));
    program = new PayingBank(bank, folder.resolve(subfolder));
    program.payApproved(PAY_OUT);
  }

  private Placed placed() {
    return program.find(PAY_OUT);
  }

  private Recall recall() {
    return Recalls.read(bank.money).of(placed());
  }

  private PaymentOutcome request() {
    return Recalls.read(bank.money).request(placed(), "anna");
  }

  private List<Path> written() throws IOException {
    return MemberFolders.visible(program.out).stream()
        .filter(file -> file.getFileName().toString().startsWith(RecallFile.PREFIX))
        .sorted()
        .toList();
  }

  private ResolutionFile send() throws IOException {
    bank.approve(request());
    program.serve();
    return ResolutionFile.answering(written().get(written().size() - 1));
  }

  private Path file(ResolutionFile answer, String status) throws IOException {
    return answer.write(
        folder.resolve("answer-" + ++files), status, status.equals("RJCR") ? "NOAS" : "");
  }

  /** Loads each report twice, and returns the alarms of the first load. */
  private List<String> report(ResolutionFile answer, String event) throws IOException {
    Placed order = placed();
    Path file = folder.resolve("report-" + ++files);
    switch (event) {
      case "RJCT", "ACSC", "return" ->
          PacsFile.write(
              file,
              new BankAnswer(order.order(), order.name(), event.replace("return", ""), "", 0));
      case "debit", "credit" -> {
        int opening = balance;
        balance += event.equals("debit") ? -40 : 40;
        bank.passTo(++days);
        String line =
            ":61:DAY"
                + (event.equals("debit") ? "D" : "C")
                + "40,NTRF"
                + order.name().instruction();
        Files.writeString(
            file,
            TestBank.mt940On(
                TestBank.DAY.plusDays(days),
                Integer.toString(days + 1),
                opening + ",",
                balance + ",",
                line));
      }
      case "stranger" -> file = file(answer.from("NORTATWW"), "CNCL");
      case "relayed" -> file = file(answer.relaying("NORTATWW"), "CNCL");
      case "branch" -> file = file(answer.from("DEUTDEFF500"), "CNCL");
      case "unsigned" -> file = file(answer.from(""), "CNCL");
      default -> file = file(answer, event);
    }
    List<String> alarms = bank.load(file).alarms();
    bank.load(file);
    return alarms;
  }

  @Test
  void theServerWritesAnApprovedRecallOnce() throws IOException {
    assertThat(recall()).isEqualTo(Recall.NONE);
    assertThat(request()).isEqualTo(PaymentOutcome.WAITING);
    assertThat(bank.evidence()).contains("DEUTDEFF", "40.00 EUR to NORTH");
    program.serve();
    assertThat(recall()).isEqualTo(Recall.AWAITING_APPROVAL);
    assertThat(written()).isEmpty();

    // The request outlasts the order's next step.
    report(null, "debit");
    assertThat(bank.ledger.approveAll()).containsExactly("created");
    program.serve();

    Path file = written().get(0);
    MxCamt05600108 message = MxCamt05600108.parse(Files.readString(file));
    PaymentTransaction106 payment =
        message.getFIToFIPmtCxlReq().getUndrlyg().get(0).getTxInf().get(0);
    CbprRules order = new CbprRules(program.out.resolve(placed().fileName()));
    assertThat(
            List.of(
                payment.getOrgnlGrpInf().getOrgnlMsgId(),
                payment.getOrgnlGrpInf().getOrgnlMsgNmId(),
                payment.getOrgnlInstrId(),
                payment.getOrgnlEndToEndId(),
                payment.getOrgnlUETR(),
                payment.getOrgnlIntrBkSttlmAmt().getValue().toPlainString(),
                payment.getOrgnlIntrBkSttlmDt().toString()))
        .isEqualTo(
            Stream.of(
                    "MsgId",
                    "MsgDefIdr",
                    "InstrId",
                    "EndToEndId",
                    "UETR",
                    "IntrBkSttlmAmt",
                    "IntrBkSttlmDt")
                .map(order::text)
                .toList());
    assertThat(payment.getOrgnlIntrBkSttlmAmt().getCcy()).isEqualTo("EUR");
    assertThat(payment.getCase().getId()).matches("[0-9A-Z]{12}R001");
    assertThat(payment.getCxlRsnInf().get(0).getRsn().getCd()).isEqualTo("UPAY");
    assertThat(message.getAppHdr().from() + ' ' + message.getAppHdr().to())
        .isEqualTo("TALYDEFF DEUTDEFF");
    assertThat(message.getAppHdr().duplicate()).isFalse();
    assertThat(elements(message.message()))
        .as("the schema's order of elements")
        .isEqualTo(elements(Files.readString(file)));

    Files.delete(file);
    bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    bank.restart();
    new PayingBank(bank, folder.resolve("bank")).serve();
    assertThat(request()).isEqualTo(PaymentOutcome.DONE_BEFORE);
    assertThat(written()).isEmpty();
    assertThat(recall().text()).isEqualTo("sent");
  }

  private static List<String> elements(String xml) {
    return Pattern.compile("<(?:\\w+:)?(\\w+)[ >]")
        .matcher(xml)
        .results()
        .map(element -> element.group(1))
        .dropWhile(name -> !name.equals("AppHdr"))
        .toList();
  }

  @Test
  void aFailedAttemptIsRepeatedAsAPossibleDuplicate() throws IOException {
    bank.approve(request());
    Path obstacle =
        program.out.resolve("recall-NORTH-EUR-" + RecallCase.id(placed().name(), 1) + ".xml");
    Files.createDirectories(obstacle.resolve("full"));
    assertThatThrownBy(program::serve).isInstanceOf(IOException.class);
    Files.delete(obstacle.resolve("full"));
    Files.delete(obstacle);

    program.serve();
    assertThat(written()).as("its writer has a minute").isEmpty();
    bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    program.serve();

    assertThat(written()).singleElement(as(PATH)).content().contains("<PssblDplct>true");
  }

  @Test
  void aRecallDoesNotOvertakeItsOrder() throws IOException {
    PayOut second = new PayOut("NORTH", "EUR", 10_00, "out-2");
    program.approve(second);
    program.afterMove =
        () -> {
          throw new IllegalStateException("killed");
        };
    assertThatThrownBy(() -> program.pay(second)).hasMessage("killed");
    bank.approve(Recalls.read(bank.money).request(program.find(second), "anna"));

    program.serve();
    assertThat(written()).isEmpty();
    bank.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    program.serve();

    assertThat(program.out.resolve(program.find(second).fileName())).exists();
    assertThat(written()).hasSize(1);
  }

  @Test
  void aFailedOrderIsNotRecalled() throws IOException {
    request();
    report(null, "RJCT");
    bank.ledger.approveAll();
    program.serve();

    assertThat(written()).isEmpty();
    assertThat(recall()).isEqualTo(Recall.NONE);
    assertThatThrownBy(this::request)
        .hasMessageContaining("is rejected, so there is nothing to recall");
  }

  /** The alarm is that of the last report. A stranger, a relay and a branch each send CNCL. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # reports                | order    | NORTH | recall   | item  | alarm
          PDCR                     | ORDERED  |  60   | pending  |       |
          PDCR RJCR                | ORDERED  |  60   | refused  |       |
          RJCR PDCR                | ORDERED  |  60   | refused  |       |
          MODI                     | ORDERED  |  60   | sent     |       | changes nothing
          CNCL                     | REJECTED | 100   |          |       |
          branch                   | REJECTED | 100   |          |       |
          RJCR CNCL                | REJECTED | 100   |          |       |
          CNCL CNCL RJCT return    | REJECTED | 100   |          |       |
          RJCT CNCL RJCR           | REJECTED | 100   |          |       |
          CNCL debit               | REJECTED | 100   | accepted | ORDER |
          CNCL debit return credit | REJECTED | 100   |          |       |
          CNCL credit debit        | REJECTED | 100   |          |       |
          ACSC CNCL                | ACCEPTED |  60   | accepted |       |
          debit CNCL PDCR          | EXECUTED |  60   | accepted |       |
          debit CNCL RJCR          | EXECUTED |  60   | accepted |       | stays open
          debit RJCR CNCL          | EXECUTED |  60   | accepted |       |
          debit CNCL return credit | RETURNED | 100   |          |       |
          debit RJCR credit        | RETURNED | 100   |          |       |
          return CNCL debit credit | RETURNED | 100   |          |       |
          stranger                 | ORDERED  |  60   | accepted |       |
          relayed                  | ORDERED  |  60   | accepted |       |
          unsigned                 | ORDERED  |  60   | accepted |       | lacks the sender
          stranger debit credit    | RETURNED | 100   |          |       |
          """)
  void reportsLeadTo(
      String reports, OrderState state, long euros, String recall, ItemKind item, String alarm)
      throws IOException {
    ResolutionFile answer = send();
    List<String> alarms = List.of();
    for (String event : reports.split(" +", -1)) {
      alarms = report(answer, event);
    }

    assertThat(placed().state()).isEqualTo(state);
    assertThat(bank.has("NORTH")).isEqualTo(euros * 100);
    assertThat(recall().text()).isEqualTo(recall == null ? "" : recall);
    assertThat(bank.kinds()).isEqualTo(Stream.ofNullable(item).toList());
    assertThat(alarms).hasSize(alarm == null ? 0 : 1).allMatch(text -> text.contains(alarm));
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void aRepeatedRefusalDoesNotEndTheNextRecall(boolean hasCase, boolean hasNames)
      throws IOException {
    UnaryOperator<ResolutionFile> habit =
        all ->
            new ResolutionFile(
                all.sender(),
                "",
                all.receiver(),
                hasCase ? all.caseId() : "THEIR-CASE",
                hasNames ? all.instruction() : "",
                hasNames ? all.uetr() : "");
    Path refusal = file(habit.apply(send()), "RJCR");
    bank.load(refusal);
    assertThat(recall()).isEqualTo(new Recall(State.REFUSED, "refused", "NOAS"));

    ResolutionFile second = habit.apply(send());
    bank.load(refusal);
    assertThat(written()).hasSize(2);
    assertThat(recall().state()).isEqualTo(State.OPEN);

    report(second, "RJCR");
    assertThat(recall().state()).isEqualTo(State.REFUSED);
  }

  @ParameterizedTest
  @CsvSource({"CNCL, 100", "PDCR, 60", "RJCR, 60"})
  void anAnswerWithoutARecallIsAnAlarm(String status, long euros) throws IOException {
    ResolutionFile answer =
        new ResolutionFile("DEUTDEFF", "", "TALYDEFF", "PHONE-1", "", placed().name().uetr());

    assertThat(report(answer, status)).singleElement(as(STRING)).contains("has not sent");
    assertThat(bank.has("NORTH")).isEqualTo(euros * 100);
    assertThat(recall()).isEqualTo(Recall.NONE);
  }

  @Test
  void theAnswerForAnotherProgramsOrderChangesNothing() throws IOException {
    ResolutionFile ours = send();
    ResolutionFile other =
        new ResolutionFile(
            ours.sender(), "", ours.receiver(), ours.caseId(), "W0JT5B1Y6Z0FYYQA", "");

    assertThat(bank.load(file(other, "CNCL")).foreignAnswers()).isOne();
    assertThat(recall().text()).isEqualTo("sent");
  }

  @ParameterizedTest
  @ValueSource(strings = {"debit", "debit CNCL", "CNCL debit", "debit CNCL return"})
  void twoPeopleCloseARecallThatBringsNoMoney(String reports) throws IOException {
    ResolutionFile answer = send();
    for (String event : reports.split(" ", -1)) {
      report(answer, event);
    }

    bank.approve(new OrderDecisions(bank.money).confirm(placed(), "anna"));
    program.serve();
    report(answer, "CNCL");

    assertThat(recall()).isEqualTo(new Recall(State.REFUSED, "closed", "confirmed by anna"));
    assertThat(bank.has("NORTH")).isEqualTo(60_00);
    assertThat(bank.items()).isEmpty();
    send();
    bank.approve(new OrderDecisions(bank.money).confirm(placed(), "anna"));
    assertThat(recall().state()).isEqualTo(State.REFUSED);
  }

  @Test
  void aRecallOutlastsItsOrdersRecords() throws IOException {
    order(TestBank.droppingOrders(folder), "other/bank");
    ResolutionFile answer = send();
    report(answer, "debit");
    bank.ledger.pass(BankBooks.KEPT.plusDays(1));
    program.payApproved(new PayOut("NORTH", "EUR", 1_00, "out-2"));
    assertThat(program.orders().placed(TestBank.NOSTRO, 0, Long.MAX_VALUE)).hasSize(1);
    assertThat(recall().state()).isEqualTo(State.OPEN);

    report(answer, "RJCR");
    assertThat(recall().state()).isEqualTo(State.REFUSED);
  }
}
