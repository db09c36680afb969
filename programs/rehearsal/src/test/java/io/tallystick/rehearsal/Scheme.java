package io.tallystick.rehearsal;

import io.tallystick.base.Checks;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The members and tables of a run. Tariffs and rates are round numbers, so that the tally needs no
 * rounding rule. Every currency has two decimal places.
 */
final class Scheme {
  static final String NETWORK = "NETWORK";

  /** It never trades or defaults, and agrees to every cover at the table's rate. */
  static final String PROVIDER = "P";

  /** Members of both cards and desk. */
  static final List<String> MEMBERS = List.of("A", "B", "C", "D");

  static final List<String> BANKS = List.of("A", "B", "C", "D", PROVIDER);

  /** The two digits that follow the BIN in the number of a routed card. */
  static final int ROUTED = 77;

  static final int HKD_PER_SGD = 6;

  /** Of a sale, in thousandths. The acquirer pays both. */
  static final int INTERCHANGE_PERMILLE = 10;

  static final int SCHEME_FEE_PERMILLE = 1;

  /** Minor units that the loser pays. */
  static final long ARBITRATION_FEE = 2_500;

  static final Duration HOLD = Duration.ofDays(4);
  static final LocalTime DESK_CLOSES = LocalTime.of(16, 0);

  /** Minor units; the limit of every acquirer's refunds. */
  static final long STOP_AT = 500_000;

  /** At such a desk no bank has a short limit, and all pay before the close. */
  final boolean isPrefunded;

  private final World world;
  private final Dice dice;
  private final Office office;

  Scheme(World world, Office office) {
    this.world = world;
    this.dice = world.newDice("scheme");
    this.office = office;
    isPrefunded = dice.chance(25);
  }

  static String decimal(long minorUnits) {
    return BigDecimal.valueOf(minorUnits, 2).toPlainString();
  }

  static long minorUnits(String decimal) {
    return new BigDecimal(decimal).movePointRight(2).longValueExact();
  }

  /** An amount of the desk in minor units of HKD. */
  static long value(long amount, String currency) {
    return currency.equals("SGD") ? amount * HKD_PER_SGD : amount;
  }

  static List<String> members(Program program) {
    return program == Program.CARDS ? List.of("A", "B", "C", "D", NETWORK) : BANKS;
  }

  static String bin(String member) {
    return "41111" + MEMBERS.indexOf(member);
  }

  static String bic(String member) {
    return member.substring(0, 1).repeat(4) + "DEFF";
  }

  /** The member's own account, from which it pays and to which it is paid. */
  static String account(String member) {
    return "ACCOUNT" + member + "00";
  }

  /** Under every third seed, tables and files need a second person. */
  void load(List<BankAccount> accounts) {
    if (world.seed % 3 == 0) {
      world.ledger.guardImports();
    }
    cardMembers("cards", Set.of());
    cardTables();
    deskTables();
    for (Program program : List.of(Program.CARDS, Program.FX)) {
      bankTables(program, accounts);
      approved("%s table import tables/%s", program.word(), program.word());
    }
  }

  /** Runs a command of the set-up, and again once its request is approved. */
  void approved(String format, Object... arguments) {
    Office.Result result = office.run(format, arguments);
    for (int round = 0; round < 3 && !world.ledger.approveAll().isEmpty(); round++) {
      result = office.run(format, arguments);
    }
    Checks.that(result.exitCode() == 0, "the set-up failed: " + result.output());
  }

  /** Writes the table {@code members} of cards into a folder below {@code tables}. */
  void cardMembers(String folder, Set<String> left) {
    table(
        folder + "/members",
        "member,name,bic,currencies,state",
        members(Program.CARDS),
        member ->
            "%s,Bank %s,%s,EUR GBP,%s"
                .formatted(member, member, bic(member), left.contains(member) ? "left" : ""));
  }

  private void cardTables() {
    List<String> currencies = Program.CARDS.currencies;
    table("cards/bins", "from,to,member,product,country,routed", MEMBERS, this::ranges);
    String role = world.hasRoutedCards() ? "both" : "";
    table(
        "cards/links",
        "member,certificate,verified,role",
        MEMBERS,
        member -> member + ",,yes," + role);
    table(
        "cards/caps",
        "member,currency,stop_at",
        MEMBERS,
        member -> "%1$s,EUR,%2$d\n%1$s,GBP,%2$d".formatted(member, STOP_AT));
    table(
        "cards/interchange",
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max",
        "sale,,,,,,,%d,,,\nrefund,,,,,,,0,,,".formatted(INTERCHANGE_PERMILLE * 1_000));
    table(
        "cards/scheme-fees",
        "rule,kind,currency,region,payer,valid_from,ppm",
        "assessment,sale,,,acquirer,," + SCHEME_FEE_PERMILLE * 1_000);
    table(
        "cards/reasons",
        "reason,stage,days,fee,currency",
        currencies,
        currency ->
            """
            fraud,chargeback,30,0,%1$s
            fraud,representment,2,0,%1$s
            fraud,pre-arbitration,2,0,%1$s
            fraud,arbitration,2,%2$d,%1$s"""
                .formatted(currency, ARBITRATION_FEE));
    table("cards/holds", "mcc,entry,seconds,tolerance_ppm", ",," + HOLD.toSeconds() + ",200000");
    table("cards/closes", "weekdays,at,zone", "mon-fri,18:00,UTC");
    table(
        "cards/funding",
        "currency,days,at,pay_out",
        currencies,
        currency -> currency + ",1,14:00,yes");
  }

  private String ranges(String member) {
    String kept = "%1$s,%1$s,%2$s,,DE,".formatted(bin(member), member);
    String routed = "%1$s,%1$s,%2$s,,DE,yes".formatted(bin(member) + ROUTED, member);
    return world.hasRoutedCards() ? kept + '\n' + routed : kept;
  }

  private void deskTables() {
    table(
        "fx/members",
        "member,name,aggregate_limit_usd,bic",
        BANKS,
        bank -> bank + ",Bank " + bank + ",100000.00," + bic(bank));
    table(
        "fx/limits",
        "member,currency,short_limit",
        MEMBERS.stream().filter(any -> !isPrefunded && dice.chance(70)).toList(),
        bank -> bank + ",HKD,300000.00\n" + bank + ",SGD,50000.00");
    table(
        "fx/rates",
        "currency,usd_rate,haircut_ppm,valid_from",
        "SGD,0.78,10000,2026-01-01\nHKD,0.13,10000,2026-01-01");
    table(
        "fx/currencies",
        "currency,cut_off,zone,instalments,due_at",
        Program.FX.currencies,
        currency -> currency + ",15:00,UTC,1,13:00");
    table("fx/matching", "cut_off,zone", "15:00,UTC");
    table("fx/day", "opens,closes,zone", "07:00," + DESK_CLOSES + ",UTC");
  }

  private void bankTables(Program program, List<BankAccount> accounts) {
    table(
        program.word() + "/nostros",
        "nostro,currency,use,bic,account,own_bic,service,zone,from,opening_balance",
        accounts.stream().filter(one -> one.program == program && one.isListed).toList(),
        account -> String.join(",", account.nostro().texts(2)));
    table(
        program.word() + "/settlement-instructions",
        "member,currency,bic,account",
        members(program),
        member ->
            program.currencies.stream()
                .map(currency -> String.join(",", member, currency, bic(member), account(member)))
                .collect(Collectors.joining("\n")));
  }

  private <T> void table(String name, String columns, List<T> keys, Function<T, String> row) {
    table(name, columns, keys.stream().map(row).collect(Collectors.joining("\n")));
  }

  private void table(String name, String columns, String rows) {
    world.write(
        world.folder.resolve("tables/" + name + ".csv"), (columns + '\n' + rows).strip() + '\n');
  }
}
