package io.tallystick.nostro;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.SentFile;
import io.tallystick.nostro.simulator.SentFile.Format;
import io.tallystick.nostro.simulator.SweptBank;
import io.tallystick.nostro.simulator.Trait;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers open items from the bank's own book. It never reads members' balances, so an error that
 * raises no item stays in the ledger.
 */
final class SweptOperator {
  private static final int ANSWERS_MAX = 100;

  private final SweptBank bank;
  private final SweptAccount account;
  private final Set<Integer> assigned = new HashSet<>();
  private final Set<LocalDate> requested = new HashSet<>();
  private final Set<LocalDate> decidedForGap = new HashSet<>();

  SweptOperator(SweptBank bank, SweptAccount account) {
    this.bank = bank;
    this.account = account;
  }

  static boolean isAboutDay(OpenItem item) {
    return item.kind() == ItemKind.GAP || item.kind() == ItemKind.CONFLICT;
  }

  /** Days come first, oldest first, since their answers may end other items. */
  void answerAll() throws IOException {
    Comparator<OpenItem> order =
        Comparator.comparing((OpenItem item) -> !isAboutDay(item)).thenComparing(OpenItem::day);
    for (int answers = 0; !account.questions().isEmpty(); answers++) {
      OpenItem item = account.questions().stream().min(order).orElseThrow();
      require(answers < ANSWERS_MAX, "the questions do not end", item);
      switch (item.kind()) {
        case CONFLICT -> nameStatements(item);
        case GAP -> fillGap(item);
        case UNIDENTIFIED -> identify(item);
        case HELD_NOTICE, UNCONFIRMED, HELD_LINE -> preferStatement(item);
        default -> throw failure("unexpected item", item);
      }
    }
  }

  private void nameStatements(OpenItem item) throws IOException {
    LocalDate day = item.day();
    List<Integer> entries = bank.on(day).stream().map(BankBooking::number).toList();
    require(!entries.isEmpty(), "the bank was closed", item);
    Optional<List<String>> names =
        Stream.of(Format.CAMT053, Format.MT940)
            .flatMap(format -> covers(format, day, entries))
            .filter(cover -> continueEachOther(cover, day))
            .findFirst();
    if (names.isPresent()) {
      String name = account.itemOf(day);
      account.decide("accept " + name + ' ' + names.get(), by -> by.accept(name, names.get()));
    } else {
      requestWholeDay(item);
    }
  }

  private void requestWholeDay(OpenItem item) throws IOException {
    require(requested.add(item.day()), "the whole day's statement did not end the item", item);
    account.log("the bank sends the whole day");
    account.load(bank.wholeDay(item.day()));
  }

  /** The sets of correct statements of one format that have each of these entries exactly once. */
  private Stream<List<String>> covers(Format format, LocalDate day, List<Integer> entries) {
    if (entries.isEmpty()) {
      return Stream.of(List.of());
    }
    return account.stored().entrySet().stream()
        .filter(stored -> stored.getValue().format() == format && !stored.getValue().isWrong())
        .flatMap(
            stored -> {
              List<Integer> own = stored.getValue().entriesOn(day);
              if (!own.contains(entries.get(0)) || !entries.containsAll(own)) {
                return Stream.empty();
              }
              return covers(
                      format, day, entries.stream().filter(one -> !own.contains(one)).toList())
                  .map(rest -> Stream.concat(Stream.of(stored.getKey()), rest.stream()).toList());
            });
  }

  /**
   * Pages of several sorted statements may have each entry once, although their balances overlap.
   * They do not make up the day.
   */
  private boolean continueEachOther(List<String> names, LocalDate day) {
    LocalDate next = day.plusDays(1);
    List<SentFile> files = names.stream().map(account.stored()::get).toList();
    Stream<Long> openings = files.stream().map(file -> file.balanceBefore(day));
    Stream<Long> closings = files.stream().map(file -> file.balanceBefore(next));
    return Stream.concat(openings, Stream.of(bank.opening(next)))
        .sorted()
        .toList()
        .equals(Stream.concat(closings, Stream.of(bank.opening(day))).sorted().toList());
  }

  private void fillGap(OpenItem item) throws IOException {
    if (resend(item.day())) {
      return;
    }
    if (item.amount() != 0) {
      require(bank.has(Trait.NO_BOOKING_DATES), "no lost file explains the gap", item);
      // Only a decision reverses an undated line that was booked on the wrong day.
      if (requested.contains(item.day()) && decidedForGap.add(item.day())) {
        nameStatements(item);
      } else {
        requestWholeDay(item);
      }
      return;
    }
    Optional<BankBooking> credit =
        missing(item.day())
            .flatMap(file -> file.report().bookings().stream())
            .filter(one -> one.signed() > 0 && !assigned.contains(one.number()))
            .filter(one -> !requested.contains(one.day()))
            .findFirst();
    if (credit.isPresent()) {
      assigned.add(credit.get().number());
      assign(item, credit.get());
    } else {
      dismiss(item);
    }
  }

  /** Sends only the newest lost file, so that an earlier loss must raise its own item. */
  private boolean resend(LocalDate day) throws IOException {
    Optional<SentFile> file = missing(day).reduce((older, newer) -> newer);
    if (file.isEmpty() || bank.has(Trait.NO_RESEND)) {
      return false;
    }
    account.log("the bank resends");
    account.load(file.get());
    return true;
  }

  private Stream<SentFile> missing(LocalDate day) {
    return bank.lost().stream()
        .filter(file -> !file.firstDay().isAfter(day) && !account.imported().contains(file));
  }

  /** The amount identifies a line of an MT950, a batch, or the rest of a batch. */
  private void identify(OpenItem item) {
    require(bank.has(Trait.ALSO_MT950) || bank.has(Trait.BATCHES), "every line has a payer", item);
    BankBooking entry =
        bank.days().stream()
            .flatMap(day -> bank.on(day).stream())
            .flatMap(one -> Stream.concat(Stream.of(one), one.details().stream()))
            .filter(one -> one.signed() == item.amount())
            .findFirst()
            .orElseThrow(() -> failure("the bank has no such credit", item));
    assign(item, entry.payments().get(0));
  }

  /** Every notice is true, so one that lacks a line repeats another report. */
  private void preferStatement(OpenItem item) throws IOException {
    require(bank.has(Trait.NOTICES), "unexpected without notices", item);
    if (resend(item.day())) {
      return;
    }
    if (item.kind() == ItemKind.HELD_LINE) {
      account.decide("accept " + item.name(), by -> by.accept(item.name()));
    } else {
      dismiss(item);
    }
  }

  private void assign(OpenItem item, BankBooking credit) {
    String member = credit.party().name();
    account.decide(
        "assign %s %s %d".formatted(item.name(), member, credit.amount() / 100),
        by -> by.further().assign(item.name(), member, credit.amount()));
  }

  private void dismiss(OpenItem item) {
    account.decide(
        "dismiss " + item.name(), by -> by.dismiss(item.name(), /* isCorrected= */ false));
  }

  private static void require(boolean holds, String problem, OpenItem item) {
    if (!holds) {
      throw failure(problem, item);
    }
  }

  private static AssertionError failure(String problem, OpenItem item) {
    return new AssertionError(problem + ": " + SweptAccount.describe(item));
  }
}
