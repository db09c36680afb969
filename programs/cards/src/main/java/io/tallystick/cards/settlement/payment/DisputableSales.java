package io.tallystick.cards.settlement.payment;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Adds up an acquirer's sales and cash within the longest deadline for a chargeback. It reads the
 * totals of its files, and single records only of a file that has none.
 */
final class DisputableSales {
  private final Ledger ledger;
  private final Ids ids = new Ids();

  DisputableSales(Ledger ledger) {
    this.ledger = ledger;
  }

  /** In minor units. It may be too high, since a file's total includes reversals of refunds. */
  long upTo(String member, String currency, Instant now) {
    OptionalInt days =
        new Catalogue(ledger).latest(Set.of(TableName.REASONS)).reasons().longestChargeback();
    if (days.isEmpty()) {
      return 0;
    }
    long fromNs = TimeUnit.DAYS.toNanos(CaseState.day(now).toEpochDay() - days.getAsInt());
    NumberedTransfers files = new NumberedTransfers(ledger, number -> ids.file(member, number));
    int first = Math.max(1, files.lastAt(fromNs).number());
    List<Integer> sequences = IntStream.rangeClosed(first, files.last().number()).boxed().toList();
    Map<Integer, Settled> ends =
        Lookups.settled(ledger, sequences, one -> ids.fileFinished(member, one));
    long sum = 0;
    for (int sequence : sequences) {
      Optional<Settled> end = Optional.ofNullable(ends.get(sequence));
      Optional<FileFinished> file =
          end.flatMap(FileFinished::read).filter(FileFinished::hasAllTotals);
      if (file.isEmpty()) {
        long takenNs = files.find(sequence).orElseThrow().timestampNs();
        long toNs =
            end.or(() -> files.find(sequence + 1))
                .map(Settled::timestampNs)
                .orElseGet(ledger::newestNs);
        sum += ofRecords(Accounts.position(member, currency), Math.max(fromNs, takenNs), toNs);
      } else if (end.orElseThrow().timestampNs() >= fromNs) {
        sum += file.get().debits(currency);
      }
    }
    return sum;
  }

  private long ofRecords(String position, long fromNs, long toNs) {
    AtomicLong sum = new AtomicLong();
    ledger.transfersOf(
        position,
        Math.min(fromNs, toNs),
        toNs,
        row -> {
          if (Kind.ofCode(row.code()).filter(Kind::isDebit).isPresent()
              && row.movement().credit().equals(position)
              && !RecordCleared.isReversal(row)) {
            sum.addAndGet(row.movement().amount());
          }
        });
    return sum.get();
  }
}
