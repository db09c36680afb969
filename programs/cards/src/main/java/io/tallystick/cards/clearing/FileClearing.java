package io.tallystick.cards.clearing;

import io.tallystick.cards.card.KeptCards;
import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.dispute.DisputeChains;
import io.tallystick.cards.dispute.DisputeRules;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.fee.SchemeFees;
import io.tallystick.cards.file.FileSummary;
import io.tallystick.cards.file.FirstPass;
import io.tallystick.cards.file.Judged;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.RecordRules;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.file.SecondPass;
import io.tallystick.cards.file.SecondPass.Part;
import io.tallystick.cards.ledger.Answers;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.Clearing;
import io.tallystick.cards.presentment.Decision;
import io.tallystick.cards.presentment.FinishedFile;
import io.tallystick.cards.presentment.Original;
import io.tallystick.cards.presentment.Originals;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.cards.refund.NamedSale;
import io.tallystick.cards.refund.RefundReads;
import io.tallystick.cards.refund.RefundRules;
import io.tallystick.cards.refund.RefundTotal;
import io.tallystick.cards.refund.RefundTotals;
import io.tallystick.cards.refund.UnbackedSales;
import io.tallystick.cards.table.BinRange;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.TableName;
import io.tallystick.cards.table.Tables;
import io.tallystick.cards.token.CardKeys;
import io.tallystick.cards.token.CardTokens;
import io.tallystick.cards.window.Suspensions;
import io.tallystick.cards.window.WindowClock;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Clears files. After an interruption a file is cleared again from the beginning. Records already
 * in the ledger are recognised, so the result is the same.
 */
public final class FileClearing {
  private final Ledger ledger;
  private final CardKeys keys;
  private final int bodiesInFlightMax;
  private final Catalogue catalogue;
  private final FileIntake intake;
  private final WindowClock windows;
  private final Originals originals;
  private final RefundTotals refunded;
  private final UnbackedSales unbacked;
  private final Ids ids = new Ids();

  /** Opens a file's content from the beginning, repeatedly. */
  public interface Source {
    InputStream open() throws IOException;
  }

  public FileClearing(Ledger ledger, CardKeys keys, int bodiesInFlightMax) {
    this.ledger = ledger;
    this.keys = keys;
    this.bodiesInFlightMax = bodiesInFlightMax;
    this.catalogue = new Catalogue(ledger);
    this.intake = new FileIntake(ledger, catalogue);
    this.windows = new WindowClock(ledger);
    this.originals = new Originals(ledger);
    this.refunded = new RefundTotals(ledger);
    this.unbacked = new UnbackedSales(ledger);
  }

  /** The first pass. Refuses a file that does not match its trailer. */
  public FileSummary check(Source source) throws IOException {
    return FirstPass.read(
        source.open(), () -> catalogue.latest(Set.of(TableName.MEMBERS, TableName.BINS)).bins());
  }

  /** Clears the records of an accepted file, also after a crash. */
  public void clear(TakenFile file, Source source, ClearedRecords results) throws IOException {
    Tables tables = catalogue.asOf(file.takenNs());
    Clearing clearing =
        new Clearing(
            file, tables, Suspensions.at(ledger, tables.members().keySet(), file.takenNs()));
    SchemeFees fees =
        new SchemeFees(tables.schemeFees(), file.taken().atZone(ZoneOffset.UTC).toLocalDate());
    Collector collector = new Collector(results, fees);
    RecordRules rules =
        new RecordRules(
            new CardTokens(keys, first -> issuer(tables, first)), tables.bins(), file.taken());
    KeptCards kept = new KeptCards(ledger, tables.members().values());
    RefundRules limits = new RefundRules(file, tables);
    RefundReads reads =
        new RefundReads(
            ledger,
            file,
            limits,
            refunded,
            unbacked,
            line -> {
              try (SecondPass pass = new SecondPass(source.open(), rules, Part.PRESENTMENTS)) {
                clearSales(pass, line, clearing, file, kept);
              }
            });
    RefundSender refunds = new RefundSender(ledger, file, kept, reads, results);
    for (Part part : List.of(Part.PRESENTMENTS, Part.REVERSALS)) {
      try (SecondPass pass = new SecondPass(source.open(), rules, part)) {
        OrderedResults ordered = new OrderedResults(collector);
        ChainSender chains = new ChainSender(ledger, file, bodiesInFlightMax, ordered);
        RefundClearing sender =
            new RefundClearing(
                limits,
                refunds,
                ordered,
                chains,
                new CardClearing(ledger, file, clearing, kept, chains));
        if (part == Part.REVERSALS) {
          reverse(pass, clearing, sender);
        } else {
          clear(pass, clearing, sender);
        }
        sender.finish();
      }
    }
    if (file.hasDisputes()) {
      try (SecondPass pass = new SecondPass(source.open(), rules, Part.DISPUTES)) {
        dispute(pass, file, kept, new DisputeRules(file, tables), collector);
      }
    }
    finish(file, fees, collector.tally);
  }

  private void finish(TakenFile file, SchemeFees fees, FileTally tally) {
    new FeeSender(ledger, catalogue).send(file, fees.total());
    Answers.allSettled(ledger.submit(List.of(tally.total().posting(file, ids))).join());
    intake.finished(file);
  }

  private static String issuer(Tables tables, String first) {
    return tables.bins().find(first).map(BinRange::member).orElse(null);
  }

  /** Accepts a checked file; see {@link FileIntake#take}. */
  public TakenFile take(FileSummary summary) {
    return intake.take(summary);
  }

  /** Clears the sales after a line without a result; they are recognised when their turn comes. */
  private void clearSales(
      SecondPass pass, int line, Clearing clearing, TakenFile file, KeptCards kept)
      throws IOException {
    ChainSender chains =
        new ChainSender(ledger, file, bodiesInFlightMax, ChainSender.Results.IGNORED);
    CardClearing sender = new CardClearing(ledger, file, clearing, kept, chains);
    for (Judged next = pass.next(); next != null; next = pass.next()) {
      if (next.line() > line && next instanceof Presentment sale && sale.kind().isDebit()) {
        sender.add(clearing.judge(sale));
      }
    }
    sender.finish();
  }

  private void clear(SecondPass pass, Clearing clearing, RefundClearing sender) throws IOException {
    for (Judged next = pass.next(); next != null; next = pass.next()) {
      sender.add(
          next instanceof Rejection rejection
              ? Decision.of(rejection)
              : clearing.judge((Presentment) next));
    }
  }

  private void reverse(SecondPass pass, Clearing clearing, RefundClearing sender)
      throws IOException {
    for (List<Judged> some = some(pass); !some.isEmpty(); some = some(pass)) {
      Map<String, Original> found = originals.find(arns(some));
      for (Judged next : some) {
        sender.add(
            next instanceof Presentment reversal
                ? clearing.judgeReversal(reversal, found)
                : Decision.of((Rejection) next));
      }
    }
  }

  private void dispute(
      SecondPass pass, TakenFile file, KeptCards kept, DisputeRules rules, Collector collector)
      throws IOException {
    // Every line of a finished file has its result on the ledger, with any mark.
    boolean isFinished =
        ledger
            .find(ids.fileFinished(file.member(), file.sequence()))
            .filter(FinishedFile::hasResult)
            .isPresent();
    Function<Collection<NamedSale>, Map<NamedSale, RefundTotal>> refunds =
        isFinished ? any -> Map.of() : refunded::read;
    ReadAhead<DisputeSender> ahead = new ReadAhead<>();
    do {
      List<Judged> some = some(pass);
      Optional<DisputeSender> previous =
          some.isEmpty()
              ? ahead.take()
              : ahead.exchange(() -> new DisputeSender(ledger, refunds, kept, file, rules, some));
      if (previous.isPresent()) {
        collector.disputed(previous.get().send());
      }
    } while (!ahead.isIdle());
  }

  private static List<Judged> some(SecondPass pass) throws IOException {
    List<Judged> some = new ArrayList<>();
    while (some.size() < Originals.TOGETHER_MAX) {
      Judged next = pass.next();
      if (next == null) {
        break;
      }
      some.add(next);
    }
    return some;
  }

  private static List<String> arns(List<Judged> records) {
    return records.stream()
        .filter(Presentment.class::isInstance)
        .map(Presentment.class::cast)
        .flatMap(record -> Stream.of(record.arn(), record.reversedArn()))
        .distinct()
        .toList();
  }

  /** Counts records, adds up scheme fees and finds the window of each record. */
  private final class Collector implements ChainSender.Results {
    private final ClearedRecords results;
    private final SchemeFees fees;
    private final FileTally tally = new FileTally();

    private Collector(ClearedRecords results, SchemeFees fees) {
      this.results = results;
      this.fees = fees;
    }

    @Override
    public void settledUntil(long timestampNs) {
      if (timestampNs > 0) {
        // One request for all records of a body: it also resolves the earlier times.
        windows.windowOf(timestampNs);
      }
    }

    @Override
    public void accepted(RecordTransfers chain, Posting principal, RowResult result)
        throws IOException {
      tally.accepted(chain.presentment());
      if (!chain.presentment().reversal()) {
        fees.add(chain.transaction(), chain.principal().amount(), chain.issuer(), chain.acquirer());
      }
      results.accepted(
          chain, ledger.publicId(principal.id()), windows.windowOf(result.timestampNs()));
    }

    @Override
    public void matched(RecordTransfers chain, PresentmentNote note) throws IOException {
      results.matched(chain, note);
    }

    private void disputed(List<DisputeSender.Outcome> outcomes) throws IOException {
      settledUntil(
          outcomes.stream()
              .filter(outcome -> outcome.rejection() == null)
              .mapToLong(outcome -> outcome.booked().bookedNs())
              .max()
              .orElse(0));
      DisputeChains chains = new DisputeChains();
      for (DisputeSender.Outcome outcome : outcomes) {
        if (outcome.rejection() != null) {
          rejected(outcome.rejection());
          continue;
        }
        DisputeStep step = outcome.booked().step();
        tally.disputed();
        results.disputed(
            step,
            ledger.publicId(chains.amountId(step)),
            windows.windowOf(outcome.booked().bookedNs()),
            outcome.sale().feesOfSender(step));
      }
    }

    @Override
    public void rejected(Rejection rejection) throws IOException {
      tally.rejected();
      results.rejected(rejection);
    }
  }
}
