package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Writes the steps of routed authorisations as an acceptor does. A acquires, and B issues. */
public final class RoutedSteps {
  public static final String BINS = TableSamples.BINS.replace("B,DEBIT,AT", "B,DEBIT,AT,yes");
  public static final String TOKEN =
      new CardTokens(Clearer.KEYS, any -> "")
          .seal(Samples.CARD.getBytes(StandardCharsets.US_ASCII), 0, Samples.CARD.length())
          .token();
  public static final long NETWORK_IDS = 900_000_000_000_000L;

  private final Ledger ledger;
  private final String token;

  /** Marks the range of B as routed. */
  public RoutedSteps(Ledger ledger) {
    this(ledger, TOKEN);
  }

  /** The same for another card of that range. */
  public RoutedSteps(Ledger ledger, String token) {
    this.token = token;
    this.ledger = ledger;
    Clearer.load(ledger, Map.of(TableName.BINS, BINS));
  }

  public RoutedAuthorisation read(int number) {
    return new RouteLogs(ledger)
        .read(List.of(new RouteKey(token, "A", NETWORK_IDS + number)))
        .get(0);
  }

  public StepPlan add(int number, Change change) {
    StepPlan plan = StepPlan.of(read(number), change, ledger.newestNs());
    Answers.allSettled(ledger.submit(Ops.chain(plan.rows(ledger::publicId))).join());
    return plan;
  }

  /** It holds for a day, with a tolerance of 10 %. Authorisation 1 has the RRN {@code RRN1}. */
  public StepPlan receive(int number, MessageType type, String issuer, long amount) {
    return receive(number, type, issuer, amount, "000000", "");
  }

  public StepPlan receive(
      int number,
      MessageType type,
      String issuer,
      long amount,
      String processingCode,
      String refusal) {
    RoutedMessage message =
        new RoutedMessage(
            new Id(1, number),
            type,
            issuer,
            ProcessingCode.of(processingCode).orElseThrow().kind(),
            amount,
            "EUR",
            "",
            "",
            new RoutedMessage.Origin("541333", "000001", "1221180000", "RRN" + number),
            new RoutedMessage.PointOfSale(
                processingCode, "", "", "5812", "051", "T-1", "M-1", "Cafe Central"));
    return add(number, new Change.Received(message, refusal, 86_400, 100_000));
  }

  /** Authorisation 1 gets the code {@code C1}. */
  public void approve(int number, long amount) {
    receive(number, MessageType.REQUEST, "B", amount);
    add(number, new Change.Decided(0, Change.Outcome.APPROVED, "00", "C" + number, amount, 0));
  }

  /** The issuer itself answers 91. */
  public void decline(int number, long amount) {
    receive(number, MessageType.REQUEST, "B", amount);
    add(number, Change.Decided.declined(0, "91"));
  }

  public MessageOwed timeOut(int number, long amount) {
    receive(number, MessageType.REQUEST, "B", amount);
    return add(number, Change.Decided.failed(0, Change.Outcome.TIMED_OUT)).owed().orElseThrow();
  }
}
