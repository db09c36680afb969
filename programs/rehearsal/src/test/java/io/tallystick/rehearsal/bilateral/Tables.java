package io.tallystick.rehearsal.bilateral;

import io.tallystick.rehearsal.Dice;
import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the reference data of a desk. */
final class Tables {
  static final String NOSTRO_BIC = "NOSTDEFF";

  /** Minor units. Some shortfalls are larger. */
  static final long CLAIM_TOLERANCE = 1_000;

  private Tables() {}

  /** Returns their folder. */
  static Path write(World world, Site site) {
    Dice dice = world.newDice("tables " + site.name);
    String runsAt = site.runsAt.stream().map(Object::toString).collect(Collectors.joining("/"));
    List<String> others = Market.others(site.name);
    Map<String, Stream<String>> tables = new TreeMap<>();
    tables.put("own-bank member", Stream.of(site.name));
    tables.put(
        "members member,name,aggregate_limit_usd,bic",
        Market.BANKS.stream()
            .map(
                bank ->
                    "%s,Bank %1$s,%d,%s"
                        .formatted(bank, site.limitsUsd.getOrDefault(bank, 0L), Market.bic(bank))));
    tables.put(
        "currencies currency,cut_off,zone,instalments,runs_at",
        each(one -> "%s,%s,%s,,%s".formatted(one, one.cutOff, one.zone, runsAt)));
    tables.put(
        "rates currency,usd_rate,haircut_ppm,valid_from",
        Stream.of("EUR,1.25,30000,2027-01-01", "JPY,0.008,50000,2027-01-01"));
    tables.put(
        "netting member,currency,cut_off,zone",
        others.stream()
            .flatMap(
                bank ->
                    site.relations.get(bank).netting.entrySet().stream()
                        .map(one -> "%s,%s,%s,UTC".formatted(bank, one.getKey(), one.getValue()))));
    tables.put(
        "nostros nostro,currency,use,bic,account,own_bic,zone,from,opening_balance,credit_line,claim_tolerance,shared",
        each(one -> nostro(site, one, dice.anyOf(List.of(0L, 500_000L, 90_000_000L)))));
    tables.put(
        "settlement-instructions member,currency,bic,account",
        others.stream()
            .flatMap(
                bank ->
                    each(
                        one ->
                            "%s,%s,%s,%s"
                                .formatted(
                                    bank, one, Market.bic(bank), Market.account(bank, one)))));
    Path folder = World.io(() -> Files.createDirectory(world.newFile("-tables")));
    tables.forEach(
        (head, rows) -> {
          String[] words = head.split(" ", 2);
          String text = Stream.concat(Stream.of(words[1]), rows).collect(Collectors.joining("\n"));
          if (words[0].matches("members|netting|nostros")) {
            world.log("%s has the table %s", site.name, text);
          }
          World.io(() -> Files.writeString(folder.resolve(words[0] + ".csv"), text));
        });
    return folder;
  }

  private static String nostro(Site site, Currency currency, long creditLine) {
    return "%s-1,%1$s,fx,%s,%s,%s,UTC,%s,0,%s,%s,no"
        .formatted(
            currency,
            NOSTRO_BIC,
            Market.account(site.name, currency),
            Market.bic(site.name),
            Market.FIRST_DAY,
            currency.decimal(creditLine),
            currency.decimal(CLAIM_TOLERANCE));
  }

  private static Stream<String> each(Function<Currency, String> row) {
    return Stream.of(Currency.values()).map(row);
  }
}
