package io.tallystick.nostro.simulator;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A file of a {@link SweptBank}, with one message.
 *
 * @param isWrong whether the bank corrects it with another file
 */
public record SentFile(Format format, BankReport report, boolean isWrong) {
  /** The type of the message. */
  public enum Format {
    MT940,
    MT950,
    CAMT053,
    MT942,
    MT910
  }

  String text(SimulatedBank bank) {
    byte[] bytes =
        format == Format.CAMT053
            ? CamtFile.bytes(bank, report, 2, /* hasReferences= */ true)
            : MtFile.bytes(bank, report, 2);
    String text = new String(bytes, StandardCharsets.UTF_8);
    return format == Format.MT950
        ? text.replace("{2:I940", "{2:I950").replaceAll(":86:[^:]*", "")
        : text;
  }

  public LocalDate firstDay() {
    return report.bookings().get(0).day();
  }

  /** The {@linkplain BankBooking#number numbers} of its entries of one day. */
  public List<Integer> entriesOn(LocalDate day) {
    return report.bookings().stream()
        .filter(one -> one.day().equals(day))
        .map(BankBooking::number)
        .toList();
  }

  /** The balance after its entries before a day, in minor units. */
  public long balanceBefore(LocalDate day) {
    return report.opening()
        + report.bookings().stream()
            .filter(one -> one.day().isBefore(day))
            .mapToLong(BankBooking::signed)
            .sum();
  }

  /** The file's visible content, whatever the order of its lines. */
  String content() {
    List<String> lines =
        report.bookings().stream()
            .map(
                one ->
                    describe(one).replaceFirst("#\\d+", "")
                        + (format == Format.CAMT053 ? one.names() : ""))
            .sorted()
            .toList();
    boolean isLast = report.page() == report.pages();
    return List.of(
            format, report.number(), report.page(), isLast, report.day(), report.opening(), lines)
        .toString();
  }

  /** Such as {@code MT940 41 1/1 d21-21 from 0: #1 +50N A1, #2 -50 A2}, in euros. */
  @Override
  public String toString() {
    return "%s %d %d/%d d%te-%te from %d%s: %s"
        .formatted(
            format,
            report.number(),
            report.page(),
            report.pages(),
            report.from(),
            report.day(),
            report.opening() / 100,
            isWrong ? " WRONG" : "",
            report.bookings().stream().map(this::describe).collect(Collectors.joining(", ")));
  }

  private String describe(BankBooking entry) {
    String payers =
        entry.payments().stream()
            .map(one -> one.party().name())
            .filter(name -> !name.isEmpty())
            .map(name -> name.substring(0, 1))
            .collect(Collectors.joining());
    return "#%d %+d%s %s"
            .formatted(entry.number(), entry.signed() / 100, payers, entry.reference())
            .strip()
        + (entry.day().equals(report.day()) ? "" : " d" + entry.day().getDayOfMonth())
        + (entry.valueDay().equals(entry.day()) ? "" : " v" + entry.valueDay().getDayOfMonth());
  }
}
