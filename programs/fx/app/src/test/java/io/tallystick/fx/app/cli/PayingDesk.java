package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.nostro.order.RecallCase;
import io.tallystick.program.event.Event;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;

/** A bank's own desk that may pay B and C before it has received. */
abstract class PayingDesk extends OwnDesk {
  static final String FIRST = "C/USD/T1-1-C 1250";
  static final String SECOND = "C/USD/T2-1-C 500";

  @BeforeEach
  void liftLimits() throws IOException {
    limits("9000000");
  }

  void limits(String dollars) throws IOException {
    table(
        "members",
        "member,name,aggregate_limit_usd,bic",
        "A,Bank A,,AAAADEFF\nB,Bank B,%1$s,BBBBDEFF\nC,Bank C,%1$s,CCCCDEFF".formatted(dollars));
    importTables();
  }

  void twoTrades() throws IOException {
    confirmed("C", "T1", 1000);
    confirmed("C", "T2", 400);
  }

  /** A buys 400 euros from C in each of the trades G1, G2 and so on. */
  void grossTrades(int count, LocalDate valueDate) throws IOException {
    StringBuilder rows = new StringBuilder(TRADE_COLUMNS);
    for (int number = 1; number <= count; number++) {
      for (String parties : List.of("A,C,buy", "C,A,sell")) {
        rows.append(
            "G%d,%s,EUR,USD,400,500,1.25,2027-01-11,%s,,\n".formatted(number, parties, valueDate));
      }
    }
    ok("trade import " + file(rows.toString()));
  }

  /** Runs a round without any approval, and returns all orders. */
  List<String> round() throws IOException {
    ok("fixing run");
    return orders().stream().map(one -> one.payOut() + ' ' + one.order().amount() / 100).toList();
  }

  /** All that the approvers are shown. */
  String requests() {
    return ledger.awaitingApproval().stream()
        .map(row -> FxEvents.read(row).map(Event::text).orElse(row.note()))
        .collect(Collectors.joining(" "));
  }

  /** Imports the nostro bank's camt.029 for the first order, and returns the output. */
  String answerRecall(String status) throws IOException {
    String answer =
        "<Document><RsltnOfInvstgtn><Assgnmt><Id>1</Id><Assgnr><Agt><FinInstnId><BICFI>NOSTDEFFXXX</BICFI></FinInstnId></Agt></Assgnr></Assgnmt>"
            + "<RslvdCase><Id>%s</Id></RslvdCase><Sts><Conf>%s</Conf></Sts></RsltnOfInvstgtn></Document>";
    return ok(
        "bank import " + file(answer.formatted(RecallCase.id(orders().get(0).name(), 1), status)));
  }
}
