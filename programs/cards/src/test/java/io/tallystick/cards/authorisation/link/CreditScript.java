package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.authorisation.routed.log.ReservationRelease;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@link RoutingScript} in which A has a limit of 1,000, and there are no fees. It adds these
 * lines. Credits count from 1, in the order of their first messages:
 *
 * <pre>
 * clear KIND:AMOUNT[:id=N|code=N|rrn=N|stray=N|usd]… -> RESULT…   A's next file
 * credits AMOUNT (reserved) | tasks AMOUNT… (of expired credits) | release N | positions OF_A OF_B
 * pay-in AMOUNT | pay-out AMOUNT -> RESULT | suspend
 * </pre>
 */
final class CreditScript {
  private static final String ACCOUNT = "routed:credits:A:EUR";
  private static final Pattern TASK = Pattern.compile("an original credit of ([0-9.]+) EUR");

  private final RoutingScript routing = new RoutingScript();
  final InMemoryLedger ledger = routing.ledger;
  private final CardsPages pages;
  private final Map<byte[], List<String>> results = new LinkedHashMap<>();
  private int arns;

  CreditScript(Path folder) {
    Clearer.load(
        ledger,
        Map.of(
            TableName.CAPS,
            "A,EUR,1000\nA,USD,0",
            TableName.INTERCHANGE,
            ",,,,,,,0,0,,",
            TableName.SCHEME_FEES,
            ""));
    routing.play("wait 1");
    pages =
        new CardsPages(
            ledger, new CardBank(), folder, () -> Instant.ofEpochSecond(0, ledger.newestNs()));
  }

  void play(String script) {
    List<String> messages = new ArrayList<>();
    for (String line : script.strip().split("\\s*[\n;]\\s*", -1)) {
      if (line.matches("(clear|credits|positions|tasks|release|pay-in|pay-out|suspend)\\b.*")) {
        send(messages);
        String[] sides = line.split(" -> ", -1);
        assertThat(operate(List.of(sides[0].split(" ", -1))))
            .as(line)
            .isEqualTo(sides.length > 1 ? sides[1] : line);
      } else {
        messages.add(line);
      }
    }
    send(messages);
  }

  private void send(List<String> messages) {
    messages.add(0, "wait 0");
    routing.play(String.join("; ", messages));
    messages.clear();
  }

  /** Returns the result, or else the line as it should read. */
  private String operate(List<String> words) {
    List<String> rest = words.subList(1, words.size());
    switch (words.get(0)) {
      case "clear" -> {
        return String.join(" ", clear(ledger, rest));
      }
      case "credits" -> {
        return "credits "
            + ledger.cardholderBalances(List.of(ACCOUNT)).get(ACCOUNT).debitsPending();
      }
      case "positions" -> {
        return "positions " + ledger.net("pos:A:EUR") + ' ' + ledger.net("pos:B:EUR");
      }
      case "tasks" -> {
        Stream<String> amounts = TASK.matcher(now()).results().map(one -> one.group(1));
        return String.join(" ", Stream.concat(Stream.of("tasks"), amounts).toList());
      }
      case "pay-out" -> {
        return payOut(payment(rest.get(0)));
      }
      case "pay-in" ->
          new CardPayments(ledger).payIn(payment(rest.get(0)), Nostro.Use.SETTLEMENT, "anna");
      case "release" -> new ReservationRelease(ledger).release(credit(rest.get(0)), "anna");
      default -> new Suspensions(ledger).suspend("A", "overdue", "anna");
    }
    assertThat(ledger.approveAll()).containsExactly("created");
    return String.join(" ", words);
  }

  private Payment payment(String amount) {
    return new Payment("A", "EUR", Long.parseLong(amount), "r" + ledger.size());
  }

  private String payOut(Payment payment) {
    try {
      new CardPayments(ledger).payOut(payment, "anna");
      return "ok";
    } catch (TallystickException refused) {
      return refused.code();
    }
  }

  /** The text of the console's page with the tasks. */
  String now() {
    return ShownPage.text(pages.all(), "now");
  }

  RoutedAuthorisation credit(String number) {
    return new RouteLogs(ledger)
        .ofCard(Issuing.token(Samples.CARD), 0).stream()
            .filter(one -> !one.message().kind().isDebit())
            .sorted((one, other) -> Long.compare(one.timestampNs(0), other.timestampNs(0)))
            .toList()
            .get(Integer.parseInt(number) - 1);
  }

  /** Clears A's next file through a view of the ledger. */
  List<String> clear(Ledger seen, List<String> records) {
    byte[] file =
        Samples.file("A", results.size() + 1, records.stream().map(this::record).toList());
    results.put(file, codes(Clearer.clear(seen, file)));
    return results.get(file);
  }

  /** The network ids that issuers get when all files are cleared again. */
  List<Long> forwardedIds() {
    List<Long> ids = new ArrayList<>();
    for (byte[] file : results.keySet()) {
      Clearer.clear(
          ledger, file, note -> {}, record -> ids.add(References.of(record.fields()).networkId()));
    }
    return ids;
  }

  private static List<String> codes(String result) {
    return result
        .lines()
        .filter(line -> line.matches("[AR]\\|.*"))
        .map(line -> line.startsWith("A") ? "ok" : line.split("\\|", -1)[4])
        .toList();
  }

  private RecordDraft record(String text) {
    List<String> words = List.of(text.split(":", -1));
    RecordDraft record = Samples.sale(++arns, words.get(1)).set(Field.KIND, words.get(0));
    for (String word : words.subList(2, words.size())) {
      String[] pair = word.split("=", -1);
      switch (pair[0]) {
        case "id" -> record.set(Field.NETWORK_ID, "" + credit(pair[1]).key().networkId());
        case "stray" -> record.set(Field.NETWORK_ID, "" + (credit(pair[1]).key().networkId() + 1));
        case "code" -> record.set(Field.AUTHORISATION, credit(pair[1]).first().authorisationCode());
        case "rrn" -> record.set(Field.RRN, credit(pair[1]).message().origin().rrn().strip());
        default -> record.set(Field.CURRENCY, "USD");
      }
    }
    return record;
  }

  /** Every file keeps its result without a further transfer, and the audit finds nothing. */
  void verifyBooks() {
    int transfers = ledger.size();
    results.forEach(
        (file, codes) -> assertThat(codes(Clearer.clear(ledger, file))).isEqualTo(codes));
    assertThat(ledger.size()).isEqualTo(transfers);
    assertThat(new Audit(ledger).unbacked()).isEmpty();
  }
}
