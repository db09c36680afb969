package io.tallystick.program.forgotten;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.program.event.BankEntryTraced;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.event.PayOutMarked;
import io.tallystick.program.event.PayOutMarked.Kind;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.ForgottenPayOuts.Program;
import io.tallystick.program.forgotten.ForgottenState.Case;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/** Reads and writes the transfers of 0 that record forgotten pay-outs. Not thread-safe. */
final class ForgottenRecords {
  /** With the longest notes these stay below a body's limit. */
  private static final int ROWS_MAX = 500;

  private final Ledger ledger;
  private final Program program;
  private final Projection<Applied> projection;
  private ForgottenState state = new ForgottenState();
  private Optional<Restore> restore = Optional.empty();

  /** The epoch whose list this process has stored. */
  private OptionalLong listedEpoch = OptionalLong.empty();

  /** The snapshot has the records, from which the state follows. */
  private record Applied(List<Settled> rows, ForgottenState state) implements Projection.State {
    @Override
    public void apply(Settled row) {
      Optional<PayOutMarked> mark = PayOutMarked.read(row);
      if (mark.isPresent()) {
        state.apply(mark.get(), row.timestampNs());
      } else {
        BankEntryTraced traced = BankEntryTraced.of(row);
        state.apply(traced.trace(), traced.epoch(), row.timestampNs());
      }
      rows.add(row);
    }
  }

  ForgottenRecords(Ledger ledger, Program program) {
    this.ledger = ledger;
    this.program = program;
    Feed own = Feed.ofCodes(Codes.FORGOTTEN_PAY_OUT).where(this::isRecord);
    this.projection =
        new Projection<>(
            ledger,
            Projection.Definition.of(
                "forgotten-1/" + program.name(),
                own,
                () -> new Applied(new ArrayList<>(), new ForgottenState()),
                KryoFormat.ofTransfers(applied -> applied.rows().stream())));
  }

  /** As of the last {@link #read}. */
  ForgottenState state() {
    return state;
  }

  private boolean isRecord(Settled row) {
    return row.code() == Codes.FORGOTTEN_PAY_OUT
        && row.movement().debit().equals(program.record().debit());
  }

  Optional<Restore> read() {
    restore = ledger.lastRestore();
    if (restore.isPresent()) {
      state = projection.catchUp().state();
      projection.saveIfDue();
    }
    return restore;
  }

  Optional<Restore> update() {
    if (read().isPresent() && !hasList()) {
      SortedMap<Long, List<Settled>> lists = ledger.discarded();
      lists.forEach(this::storeList);
      if (lists.containsKey(epoch()) || !restore.get().isRecentAt(ledger.newestNs())) {
        listedEpoch = OptionalLong.of(epoch());
      }
    }
    return restore;
  }

  private void storeList(long epoch, List<Settled> discarded) {
    for (Settled row : discarded) {
      if (isRecord(row)) {
        PayOutMarked.read(row).ifPresent(this::storeAgain);
      }
    }
    store(epoch, program.reader().payOuts(discarded));
  }

  /** Decisions and traces are not kept: the money that they moved was discarded with them. */
  private void storeAgain(PayOutMarked mark) {
    if (mark.kind() == Kind.DISCARDED) {
      store(mark.epoch(), List.of(mark.terms()));
    }
  }

  Optional<Restore> restore() {
    return restore;
  }

  boolean hasList() {
    return restore.isEmpty() || listedEpoch.equals(OptionalLong.of(epoch()));
  }

  void store(long epoch, List<PayOutTerms> payOuts) {
    submit(
        payOuts.stream()
            .filter(terms -> !state.isStored(epoch, terms))
            .map(terms -> row(new PayOutMarked(Kind.DISCARDED, terms, epoch, 0)))
            .toList());
  }

  void submit(List<Posting> rows) {
    for (int from = 0; from < rows.size(); from += ROWS_MAX) {
      List<Posting> part = rows.subList(from, Math.min(rows.size(), from + ROWS_MAX));
      for (RowResult result : ledger.submit(part).join()) {
        if (!result.isSettled() && !result.isTakenOtherwise()) {
          throw TallystickException.of(
              ErrorKind.UNPROCESSABLE,
              result.result(),
              "the ledger refused the record of a forgotten pay-out");
        }
      }
      read();
    }
  }

  long epoch() {
    return restore.orElseThrow().epoch();
  }

  Posting row(PayOutMarked mark) {
    return mark.posting(program.name(), program.record());
  }

  Posting row(String key, BankTrace trace) {
    return new BankEntryTraced(trace, epoch()).posting(program.name(), key, program.record());
  }

  Posting next(Kind kind, PayOutTerms terms) {
    return row(
        new PayOutMarked(kind, terms, epoch(), state.find(terms).map(Case::marks).orElse(0)));
  }
}
