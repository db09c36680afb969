package io.tallystick.cards.routing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A member's back office. It is written from the specification, reads only the member's folder, and
 * uses no class of the product. Amounts are minor units of EUR.
 */
final class MemberBooks {
  /** The conditions of a fee row. Each outweighs all later ones together. */
  private static final List<String> CONDITIONS =
      List.of("product", "mcc", "region", "entry", "kind", "currency");

  private final String member;
  private final Path folder;

  /** A presented record, with the time that decides its tables. */
  private record Presented(
      String arn,
      String file,
      String accepted,
      String role,
      long amount,
      Map<String, String> attributes) {}

  MemberBooks(Path out, String member) {
    this.member = member;
    this.folder = out.resolve(member);
  }

  /** The rows of the log's requests and advices, over all windows. */
  List<Map<String, String>> journal() {
    return rows(".*\\.authorisations\\.csv")
        .filter(row -> row.get("record").equals("message"))
        .filter(row -> !row.get("message").equals("reversal"))
        .toList();
  }

  /** By ARN, the sales in the clearing files that it has received as their issuer. */
  Map<String, Long> received() {
    return files(".*\\.tcf")
        .flatMap(file -> lines(file).stream())
        .map(line -> line.split("\\|", -1))
        .filter(fields -> fields[0].equals("P"))
        .collect(toMap(fields -> fields[1], fields -> Long.parseLong(fields[7])));
  }

  /** By ARN, the sales in its statements. */
  Map<String, Long> sales() {
    return presented().stream().collect(toMap(Presented::arn, Presented::amount));
  }

  /** The fees in its statements, each with what it is charged for. */
  List<String> statedFees() {
    return statements()
        .filter(row -> row.get("kind").matches("INTERCHANGE|SCHEME_FEE"))
        .map(
            row ->
                row.get("kind").equals("INTERCHANGE")
                    ? fee(row.get("arn"), cents(row.get("amount")))
                    : fee(
                        row.get("file") + ' ' + row.get("rule") + " on " + cents(row.get("base")),
                        cents(row.get("amount"))))
        .toList();
  }

  /** The same from its sales and its tables. */
  List<String> computedFees() {
    return fees().entrySet().stream().map(one -> fee(one.getKey(), one.getValue())).toList();
  }

  /** What its sales and computed fees add up to. */
  long computedNet() {
    return presented().stream()
            .mapToLong(sale -> sale.role.equals("issuer") ? -sale.amount : sale.amount)
            .sum()
        + fees().values().stream().mapToLong(Long::longValue).sum();
  }

  private static String fee(String subject, long amount) {
    return subject + ": " + amount;
  }

  private Map<String, Long> fees() {
    Map<String, Long> fees = new HashMap<>();
    Map<String, Long> bases = new HashMap<>();
    Map<String, BigDecimal> unrounded = new HashMap<>();
    for (Presented sale : presented()) {
      long interchange = interchange(sale);
      fees.put(sale.arn, sale.role.equals("issuer") ? interchange : -interchange);
      table("scheme-fees", sale.accepted).stream()
          .filter(row -> row.get("payer").equals(sale.role))
          .collect(groupingBy(row -> sale.file + ' ' + row.get("rule")))
          .forEach(
              (rule, rows) ->
                  mostSpecific(rows, sale)
                      .ifPresent(
                          row -> {
                            bases.merge(rule, sale.amount, Long::sum);
                            unrounded.merge(rule, share(row, sale), BigDecimal::add);
                          }));
    }
    unrounded.values().removeIf(sum -> rounded(sum) == 0);
    unrounded.forEach((rule, sum) -> fees.put(rule + " on " + bases.get(rule), -rounded(sum)));
    return fees;
  }

  private long interchange(Presented sale) {
    Map<String, String> row = mostSpecific(table("interchange", sale.accepted), sale).orElseThrow();
    long fee = rounded(share(row, sale)) + number(row.get("fixed"), 0);
    return Math.min(
        Math.max(fee, number(row.get("min"), 0)), number(row.get("max"), Long.MAX_VALUE));
  }

  private static BigDecimal share(Map<String, String> row, Presented sale) {
    return new BigDecimal(row.get("ppm")).movePointLeft(6).multiply(new BigDecimal(sale.amount));
  }

  private static long rounded(BigDecimal amount) {
    return amount.setScale(0, RoundingMode.HALF_EVEN).longValueExact();
  }

  private static Optional<Map<String, String>> mostSpecific(
      List<Map<String, String>> rows, Presented sale) {
    String day = sale.accepted.replaceFirst("(....)(..)(..).*", "$1-$2-$3");
    Function<Map<String, String>, String> rank =
        row ->
            CONDITIONS.stream()
                    .map(name -> row.getOrDefault(name, "").isEmpty() ? "0" : "1")
                    .collect(joining())
                + row.get("valid_from");
    return rows.stream()
        .filter(row -> row.get("valid_from").compareTo(day) <= 0)
        .filter(row -> CONDITIONS.stream().allMatch(name -> admits(row, name, sale)))
        .max(Comparator.comparing(rank));
  }

  private static boolean admits(Map<String, String> row, String condition, Presented sale) {
    String value = row.getOrDefault(condition, "");
    return value.isEmpty() || value.equals(sale.attributes.get(condition));
  }

  private List<Presented> presented() {
    return statements().filter(row -> row.get("kind").equals("SALE")).map(this::sale).toList();
  }

  private Presented sale(Map<String, String> row) {
    Map<String, String> range = range(row.get("card").split(":", -1)[1], row.get("accepted"));
    Map<String, String> attributes = new HashMap<>(row);
    attributes.put("kind", "sale");
    attributes.put(
        "region", range.get("country").equals(row.get("country")) ? "domestic" : "cross");
    if (!range.get("product").isEmpty()) {
      attributes.put("product", range.get("product"));
    }
    return new Presented(
        row.get("arn"),
        row.get("file"),
        row.get("accepted"),
        range.get("member").equals(member) ? "issuer" : "acquirer",
        Math.abs(cents(row.get("amount"))),
        attributes);
  }

  private Map<String, String> range(String digits, String accepted) {
    return table("bins", accepted).stream()
        .filter(
            row -> {
              String first = digits.substring(0, row.get("from").length());
              return row.get("from").compareTo(first) <= 0 && first.compareTo(row.get("to")) <= 0;
            })
        .max(Comparator.comparing(row -> row.get("from").length()))
        .orElseThrow();
  }

  /** The last version from before a time. */
  private List<Map<String, String>> table(String name, String time) {
    return files("NETWORK-.*\\." + name + "\\.csv")
        .filter(file -> file.getFileName().toString().split("-", -1)[1].compareTo(time) < 0)
        .max(Comparator.naturalOrder())
        .map(MemberBooks::rows)
        .orElse(List.of());
  }

  private Stream<Map<String, String>> statements() {
    return rows(member + "-EUR-[0-9]+\\.csv");
  }

  private Stream<Map<String, String>> rows(String names) {
    return files(names).flatMap(file -> rows(file).stream());
  }

  /** No cell of this day needs quotes. */
  private static List<Map<String, String>> rows(Path file) {
    List<String[]> lines = lines(file).stream().map(line -> line.split(",", -1)).toList();
    String[] names = lines.get(0);
    return lines.stream()
        .skip(1)
        .map(
            cells ->
                IntStream.range(0, names.length)
                    .boxed()
                    .collect(toMap(at -> names[at], at -> cells[at])))
        .toList();
  }

  private Stream<Path> files(String names) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(file -> file.getFileName().toString().matches(names)).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long cents(String decimal) {
    return new BigDecimal(decimal).movePointRight(2).longValueExact();
  }

  private static long number(String text, long ifEmpty) {
    return text.isEmpty() ? ifEmpty : Long.parseLong(text);
  }
}
