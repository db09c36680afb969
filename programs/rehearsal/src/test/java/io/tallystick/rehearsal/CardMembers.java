package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cards.authorisation.link.SimulatedNetwork;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.iso8583.Luhn;
import io.tallystick.program.ledger.Ledger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Issuers and acquirers: they authorise, present, refund, dispute, cheat and leave. */
final class CardMembers {
  private static final long STEP = 2_000;

  /** Far beyond all other sales and limits together. */
  private static final long FALSE_SALE = 99_900_000;

  final CardTally tally = new CardTally();

  /** The token of each card that is kept on the ledger, by its number. */
  final Map<String, String> tokens = new TreeMap<>();

  final Optional<RoutedCards> routed;

  private final World world;
  private final Dice dice;
  private final Office office;
  private final Scheme scheme;
  private final Switch link;
  private final Map<String, ClearingFiles> files = new TreeMap<>();
  private final List<Sale> approved = new ArrayList<>();
  private final List<Sale> presented = new ArrayList<>();
  private final Set<String> left = new TreeSet<>();
  private boolean hasCheated;
  private boolean isTableWaiting;

  /** Those that the latest import sets to left. It is refused if one has open authorisations. */
  private List<String> leaving = List.of();

  /** Issues a card of each member in each currency. */
  CardMembers(World world, Office office, Scheme scheme, CardKeys keys, Ledger ledger) {
    this.world = world;
    this.dice = world.newDice("card members");
    this.office = office;
    this.scheme = scheme;
    List<String> numbers = new ArrayList<>();
    StringBuilder rows = new StringBuilder("card,currency,expiry,amount,reference\n");
    for (String member : Scheme.MEMBERS) {
      files.put(member, new ClearingFiles(world, member));
      for (String currency : Program.CARDS.currencies) {
        long amount = 10_000L + dice.below(200_000);
        numbers.add(card(member, currency));
        tally.fund(card(member, currency), amount);
        rows.append("%s,%s,3912,%d,first\n".formatted(card(member, currency), currency, amount));
      }
    }
    world.write(world.folder.resolve("cards.csv"), rows.toString());
    if (office.run("cards card import cards.csv").asksForRepeat()) {
      world.ledger.approveAll();
      office.run("cards card import cards.csv");
    }
    world.ledger.approveAll();
    JsonNode loaded = office.query("cards card import cards.csv").path("cards");
    for (int at = 0; at < numbers.size(); at++) {
      tokens.put(numbers.get(at), loaded.get(at).path("token").asText());
    }
    link = new Switch(world, keys);
    SimulatedNetwork.Site site = new SimulatedNetwork.Site(world.ledger, ledger, keys, link);
    routed =
        world.hasRoutedCards()
            ? Optional.of(new RoutedCards(world, site, approved::add))
            : Optional.empty();
  }

  private static String card(String issuer, String currency) {
    return number(issuer, Program.CARDS.currencies.indexOf(currency));
  }

  private static String number(String issuer, int account) {
    String digits = Scheme.bin(issuer) + "%09d".formatted(account);
    return digits + Luhn.checkDigit(digits.getBytes(StandardCharsets.US_ASCII), 0, digits.length());
  }

  void act() {
    if (isTableWaiting) {
      importMembers();
    }
    routed.ifPresent(cards -> cards.act(this::routedSale));
    if (!world.isCalm()) {
      for (int sales = dice.below(3); sales > 0; sales--) {
        sell();
      }
      for (Sale sale : List.copyOf(presented)) {
        if (sale.isCleared && !sale.isBusy) {
          revisit(sale);
        }
      }
      if (!hasCheated && dice.chance(1)) {
        cheat();
      }
      if (left.isEmpty() && dice.chance(2)) {
        leave(List.of(dice.anyOf(Scheme.MEMBERS)));
      }
    }
    for (Sale sale : List.copyOf(approved)) {
      if (!dice.fault(60)) {
        approved.remove(sale);
        present(sale);
      }
    }
    files.values().forEach(ClearingFiles::send);
  }

  private Sale sale(String acquirer, String card, String currency, long amount) {
    return new Sale(world.nextSerial(), acquirer, card, currency, amount, world.now());
  }

  private List<String> twoMembers() {
    List<String> members = new ArrayList<>(Scheme.MEMBERS);
    dice.shuffle(members);
    return members.subList(0, 2);
  }

  /** Most sales are authorised. Some of those are reversed, and some are never presented. */
  private void sell() {
    List<String> pair = twoMembers();
    String currency = dice.chance(65) ? "EUR" : "GBP";
    long amount = STEP * (1 + dice.below(30));
    Sale sale = sale(pair.get(0), card(pair.get(1), currency), currency, amount);
    if (dice.chance(25)) {
      present(sale);
      return;
    }
    sale.networkId = link.authorise(sale);
    if (!sale.networkId.isEmpty() && dice.chance(8)) {
      link.reverse(sale);
    } else if (!sale.networkId.isEmpty() && dice.chance(92)) {
      approved.add(sale);
    }
  }

  private Sale routedSale() {
    List<String> pair = twoMembers();
    String card = number(pair.get(1), Scheme.ROUTED * 10_000_000 + dice.below(2));
    return sale(pair.get(0), card, dice.anyOf(Program.CARDS.currencies), 0);
  }

  private void present(Sale sale) {
    presented.add(sale);
    files
        .get(sale.acquirer)
        .present(
            sale,
            "sale",
            "",
            code -> {
              boolean isInTime = world.now().isBefore(sale.made.plus(Scheme.HOLD));
              // An acquirer that has left sends nothing that counts.
              boolean isPromised =
                  !sale.networkId.isEmpty() && !sale.isAdvised && !left.contains(sale.acquirer);
              Check.APPROVED_SALES_CLEAR.that(
                  code.isEmpty() || !isPromised || !isInTime, "%s was rejected: %s", sale, code);
              if (code.isEmpty()) {
                tally.clear(sale);
              }
            });
  }

  /** Refunds a sale, or takes a step of its dispute: mostly the next one, sometimes any. */
  private void revisit(Sale sale) {
    if (dice.chance(sale.stage.isEmpty() ? 3 : 8) && sale.amount != FALSE_SALE) {
      refund(sale);
    } else if (sale.stage.isEmpty() && dice.chance(sale.amount == FALSE_SALE ? 50 : 4)) {
      dispute(sale, Stage.CHARGEBACK, sale.issuer, sale.amount / (1 + dice.below(2)));
    } else if (sale.stage.isPresent() && dice.chance(45)) {
      Stage any = dice.anyOf(List.of(Stage.values()).subList(0, 5));
      Stage stage = dice.chance(70) ? sale.stage.get().next().orElse(any) : any;
      boolean isAcquirers =
          stage == Stage.REPRESENTMENT || (stage == Stage.ACCEPTANCE && dice.chance(60));
      dispute(sale, stage, isAcquirers ? sale.acquirer : sale.issuer, sale.contested);
    }
  }

  private void dispute(Sale sale, Stage stage, String sender, long amount) {
    files
        .get(sender)
        .dispute(
            sale,
            stage,
            amount,
            code -> {
              if (code.isEmpty()) {
                tally.dispute(sale, stage, sender, amount);
              }
            });
  }

  private void refund(Sale sale) {
    Sale refund = sale(sale.acquirer, sale.card, sale.currency, sale.amount / (1 + dice.below(2)));
    boolean isFinal =
        sale.stage.filter(one -> one == Stage.ACCEPTANCE || one == Stage.DECISION).isPresent();
    long rest = sale.amount - sale.refunded - (isFinal ? sale.chargedBack : 0);
    sale.isBusy = true;
    files
        .get(sale.acquirer)
        .present(
            refund,
            "refund",
            sale.arn,
            code -> {
              sale.isBusy = false;
              if (code.isEmpty()) {
                Check.CREDITED_ONCE.that(
                    refund.amount <= rest, "the cardholder has got %s back twice", sale);
                sale.refunded += refund.amount;
                tally.refund(refund);
              }
            });
  }

  /** An acquirer presents a sale on a card that does not exist, and refunds it to a real one. */
  private void cheat() {
    hasCheated = true;
    List<String> pair = twoMembers();
    present(sale(pair.get(0), number(pair.get(1), 99), "EUR", FALSE_SALE));
    Sale refund = sale(pair.get(0), card(pair.get(1), "EUR"), "EUR", FALSE_SALE / 2);
    files
        .get(pair.get(0))
        .present(
            refund,
            "refund",
            "",
            code ->
                Check.NO_BYSTANDER_LOSES.that(
                    !code.isEmpty(), "a false sale has made room for a refund to a real card"));
  }

  void leave(List<String> members) {
    List<String> staying = members.stream().filter(member -> !left.contains(member)).toList();
    if (left.addAll(staying)) {
      leaving = staying;
      scheme.cardMembers("left", left);
      importMembers();
    }
  }

  private void importMembers() {
    Office.Result result = office.run("cards table import tables/left");
    while (result.wasKilled() || result.output().contains("--again")) {
      result = office.run("cards table import tables/left%s", result.wasKilled() ? "" : " --again");
    }
    isTableWaiting = result.asksForRepeat();
    if (result.output().contains("member_has_holds")) {
      leaving.forEach(left::remove);
    }
  }

  /** Reads the results that have arrived. */
  void observe() {
    files.values().forEach(ClearingFiles::readResult);
  }

  /** Reads the network's decisions of arbitrations from the issuers' folders. */
  void readDecisions() {
    for (Sale sale : presented) {
      if (sale.stage.equals(Optional.of(Stage.ARBITRATION))) {
        Pattern decision = Pattern.compile(sale.arn + "\\|C-1\\|decision\\|.*\\|for (\\w+) by");
        World.files(world.path(Program.CARDS, "out/" + sale.issuer), ".disputes").stream()
            .flatMap(file -> decision.matcher(World.read(file)).results())
            .findFirst()
            .ifPresent(
                found -> tally.dispute(sale, Stage.DECISION, found.group(1), sale.contested));
      }
    }
  }

  /** Whether no table, record or arbitration waits. */
  boolean isIdle() {
    return !isTableWaiting
        && approved.isEmpty()
        && files.values().stream().allMatch(ClearingFiles::isIdle)
        && presented.stream().noneMatch(sale -> sale.stage.equals(Optional.of(Stage.ARBITRATION)));
  }
}
