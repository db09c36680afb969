package io.tallystick.cards.app.demo;

import io.tallystick.cards.app.drive.Schedule;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.scheme.card.CardEntry;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableFiles;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.program.currency.Money;
import io.tallystick.program.demo.Screen;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.TestCard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * One member's kept or routed cards, used at another member's merchants through a real acceptor.
 */
final class DemoCards implements AcceptorEvents {
  static final DemoNetwork.Bank ACQUIRER = DemoNetwork.BANKS.get(1);

  private static final DemoNetwork.Bank ISSUER = DemoNetwork.BANKS.get(0);
  static final int CARDS = 20_000;

  /** A second range of the issuer, since one with kept cards cannot be routed. */
  static final String ROUTED_BIN = "411112";

  /** Above the numbers of {@link DemoFiles}, whose cards are not on the ledger. */
  private static final int FIRST_NUMBER = 500_000_000;

  /** Minor units. Every card has a multiple of it, and some have nothing. */
  private static final long FUNDING_STEP = 500;

  private static final int FUNDING_STEPS = 50;
  private static final int LINKS = 32;
  private static final int RATE_MAX = 2_000;

  /** Acquirer, acceptor and issuer share one cold JVM, and an answer is due within 3 seconds. */
  private static final int ROUTED_RATE_MAX = 250;

  private static final int SECONDS_MAX = 10;

  private final Ledger ledger;
  private final DemoRun.Place place;
  private final boolean isRouted;
  private final InstantSource clock;
  private final Screen screen;
  private final List<TestCard> cards = new ArrayList<>();
  private final List<CardTraffic.Purchase> approved = new ArrayList<>();

  DemoCards(
      Ledger ledger, DemoRun.Place place, boolean isRouted, InstantSource clock, Screen screen) {
    this.ledger = ledger;
    this.place = place;
    this.isRouted = isRouted;
    this.clock = clock;
    this.screen = screen;
  }

  /** Prepares a number of cards, and returns them. The first has no funds. */
  List<TestCard> open(int count) throws IOException {
    String bin = isRouted ? ROUTED_BIN : ISSUER.bin();
    YearMonth expiry = YearMonth.from(today()).plusYears(3);
    for (int at = 0; at < count; at++) {
      cards.add(TestCard.withCheckDigit(bin + (FIRST_NUMBER + at), DemoNetwork.CURRENCY, expiry));
    }
    if (isRouted) {
      route();
    } else {
      fund();
    }
    return cards;
  }

  /** The issuer's host declines the same share of its cards as {@link #fund} leaves empty. */
  static boolean lacksFunds(String number) {
    return Long.parseLong(number.substring(0, number.length() - 1)) % FUNDING_STEPS == 0;
  }

  private void route() throws IOException {
    Path file = place.tables().resolve(TableName.BINS.fileName());
    List<Row> bins = new ArrayList<>(TableFiles.read(TableName.BINS, file));
    Map<String, String> range = new HashMap<>(Map.of("from", ROUTED_BIN, "to", ROUTED_BIN));
    range.putAll(Map.of("member", ISSUER.code(), "country", ISSUER.country(), "routed", "yes"));
    bins.add(new Row(TableName.BINS.fileName(), bins.size() + 2, range));
    List<Row> links = List.of(link(ACQUIRER, "acquirer"), link(ISSUER, "issuer"));
    new TableLoading(ledger)
        .load(Map.of(TableName.BINS, bins, TableName.LINKS, links), DemoRun.WHO);
    screen.tell("the range %s is routed to %s's host", ROUTED_BIN, ISSUER.code());
  }

  private static Row link(DemoNetwork.Bank bank, String role) {
    return new Row(TableName.LINKS.fileName(), 2, Map.of("member", bank.code(), "role", role));
  }

  private void fund() {
    new TableLoading(ledger)
        .load(Map.of(TableName.LINKS, List.of(link(ACQUIRER, "acquirer"))), DemoRun.WHO);
    CardTokens tokens = new CardTokens(place.keys(), first -> "");
    List<CardEntry> entries = new ArrayList<>();
    for (int at = 0; at < cards.size(); at++) {
      TestCard testCard = cards.get(at);
      byte[] digits = testCard.number().getBytes(StandardCharsets.US_ASCII);
      SealedCard card = tokens.seal(digits, 0, digits.length);
      long funding = at % FUNDING_STEPS * FUNDING_STEP;
      entries.add(
          new CardEntry(
              at + 1, card, false, DemoNetwork.CURRENCY, testCard.expiry(), funding, "demo"));
    }
    int opened = new CardLoading(ledger, progress -> {}).load(entries, DemoRun.WHO).opened();
    screen.tell("%,d cards of %s are open and funded", opened, ISSUER.code());
  }

  private LocalDate today() {
    return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
  }

  DemoAcceptor startAcceptor() throws IOException {
    return new DemoAcceptor(ledger, place, isRouted, clock, this);
  }

  void authorise(int requestsMax, RandomGenerator random) throws IOException {
    int rate = Math.min(isRouted ? ROUTED_RATE_MAX : RATE_MAX, requestsMax);
    Schedule schedule = new Schedule(LINKS, rate, 0, Math.min(SECONDS_MAX, requestsMax / rate));
    screen.tell("%s sends %,d ISO 8583 requests", ACQUIRER.code(), rate * schedule.seconds());
    CardTraffic traffic =
        new CardTraffic(cards, ACQUIRER.bin(), random, clock.instant(), approved::add);
    try (DemoAcceptor acceptor = startAcceptor()) {
      acceptor.drive(schedule, traffic).lines().forEach(screen);
      if (approved.isEmpty()) {
        throw CardError.CARD_DEMO_FAILED.error(
            "no purchase was approved: see the responses above. If they are 91, try again on a less busy machine");
      }
      if (isRouted) {
        int owed = acceptor.awaitDelivery();
        long authorised = approved.stream().mapToLong(CardTraffic.Purchase::authorised).sum();
        screen.tell(
            "%s has approvals for %s; %s's host holds %s, and is owed %,d reversals",
            ACQUIRER.code(),
            Money.format(authorised, DemoNetwork.CURRENCY),
            ISSUER.code(),
            Money.format(acceptor.heldByIssuer(), DemoNetwork.CURRENCY),
            owed);
      }
    }
  }

  /** Writes a presentment for each purchase that was not reversed; returns their number. */
  int present(Path file, int sequence, long firstArn) throws IOException {
    approved.removeIf(purchase -> purchase.authorised() == 0);
    try (FileWriter writer = DemoFiles.open(file, ACQUIRER, sequence, clock.instant())) {
      for (int at = 0; at < approved.size(); at++) {
        writer.add(record(approved.get(at), firstArn + at));
      }
    }
    return approved.size();
  }

  private RecordDraft record(CardTraffic.Purchase purchase, long arn) {
    return new RecordDraft()
        .set(Field.ARN, Arn.of(ACQUIRER.bin(), today(), arn))
        .set(Field.KIND, "sale")
        .set(Field.CARD, purchase.card().number())
        .set(Field.AMOUNT, Long.toString(purchase.authorised()))
        .set(Field.CURRENCY, DemoNetwork.CURRENCY)
        .set(Field.DATE, today().toString())
        .set(Field.MCC, CardTraffic.MCC)
        .set(Field.TERMINAL, CardTraffic.TERMINAL)
        .set(Field.NAME, "Corner shop")
        .set(Field.COUNTRY, ACQUIRER.country())
        .set(Field.ENTRY, "chip")
        .set(Field.NETWORK_ID, purchase.networkId());
  }

  /** Counts the marks that the issuer has received. */
  long matched(Path out, int sequence) throws IOException {
    Path marks =
        out.resolve(ISSUER.code()).resolve(ACQUIRER.code() + '-' + sequence + ".matches.csv");
    return approved.isEmpty()
        ? 0
        : Files.readAllLines(marks).stream().filter(line -> line.contains(",matched,")).count();
  }

  @Override
  public void link(String peer, String what) {}

  @Override
  public void alarm(String code, String text) {
    screen.accept("  " + text);
  }

  @Override
  public void failure(String text) {
    screen.accept("  " + text);
  }
}
