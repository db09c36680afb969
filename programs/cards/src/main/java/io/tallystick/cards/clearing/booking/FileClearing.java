package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeRules;
import io.tallystick.cards.clearing.fee.SchemeFees;
import io.tallystick.cards.clearing.refund.RefundReads;
import io.tallystick.cards.clearing.refund.RefundRules;
import io.tallystick.cards.clearing.refund.RefundTotals;
import io.tallystick.cards.clearing.refund.UnbackedSales;
import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.file.FirstPass;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.RecordRules;
import io.tallystick.cards.scheme.file.SecondPass;
import io.tallystick.cards.scheme.file.SecondPass.Part;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.scheme.window.WindowClock;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clears files. Their records go in groups through four steps:
 *
 * <ol>
 *   <li>Parse: {@link SecondPass} validates each line.
 *   <li>Decide: {@link Clearing} gives a record its transfers, or rejects it. {@link FileRoutes}
 *       finds the issuer of a routed one.
 *   <li>Book: {@link PresentmentBooking}, {@link RefundBooking} or {@link DisputeBooking}. They
 *       also apply the rules that depend on the ledger's state.
 *   <li>Report: {@link FileReport} passes on the results in the order of the file.
 * </ol>
 *
 * <p>After an interruption a file is cleared again from the beginning. Records already in the
 * ledger are recognised, so the result is the same. Not thread-safe.
 */
public final class FileClearing {
  /** Bounds the results that wait for a refund before them. */
  private static final int WAITING_MAX = 2 * Ledger.ROWS_MAX;

  private final Ledger ledger;
  private final CardKeys keys;
  private final int bodiesInFlightMax;
  private final Catalogue catalogue;
  private final FileIntake intake;
  private final WindowClock windows;
  private final OpenWindows unsettled;
  private final KeptCards kept;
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
    this.unsettled = new OpenWindows(ledger, catalogue);
    this.kept = new KeptCards(ledger);
    this.refunded = new RefundTotals(ledger);
    this.unbacked = new UnbackedSales(ledger);
  }

  /** The first pass. Refuses a file that does not match its trailer. */
  public FileSummary check(Source source) throws IOException {
    return FirstPass.read(
        source.open(), () -> catalogue.latest(Set.of(TableName.MEMBERS, TableName.BINS)).bins());
  }

  /** Accepts a checked file; see {@link FileIntake#take}. */
  public TakenFile take(FileSummary summary) {
    return intake.take(summary);
  }

  /** Clears the records of an accepted file, also after a crash. */
  public void clear(TakenFile file, Source source, ClearedRecords results) throws IOException {
    Tables tables = catalogue.asOf(file.takenNs());
    kept.refresh(tables.members().values());
    SchemeFees fees = new SchemeFees(tables.schemeFees(), CaseState.day(file.taken()));
    FileReport report = new FileReport(ledger, windows, fees, results);
    new Run(file, tables, source, report).clear();
    FileFinished total = report.finish(file);
    new FeeSender(ledger, catalogue).send(file, fees.total());
    Answers.allSettled(ledger.submit(List.of(total.posting(ids))).join());
    intake.finished(file);
  }

  private interface Step {
    void take(List<Judged> parsed) throws IOException;
  }

  /** One run of one file. */
  private final class Run {
    private final TakenFile file;
    private final Tables tables;
    private final Source source;
    private final FileReport report;
    private final RecordRules fields;
    private final Clearing rules;
    private final SuspendedSales suspensions;
    private final CardSides sides = new CardSides(ledger, kept);
    private final CardViews views;
    private final FileRoutes routes;
    private final RefundRules limits;
    private final RefundBooking refunds;
    private final Pipeline pipeline = new Pipeline(ledger, bodiesInFlightMax);

    /** They wait for the records around them, which decide what the acquirer may refund. */
    private final List<Booking> waitingRefunds = new ArrayList<>();

    private int lastLine;

    Run(TakenFile file, Tables tables, Source source, FileReport report) {
      this.file = file;
      this.tables = tables;
      this.source = source;
      this.report = report;
      CardTokens tokens =
          new CardTokens(
              keys, first -> tables.bins().find(first).map(BinRange::member).orElse(null));
      this.fields = new RecordRules(tokens, tables.bins(), file.taken());
      Set<String> suspended = Suspensions.at(ledger, tables.members().keySet(), file.takenNs());
      this.rules = new Clearing(file, tables, suspended);
      this.suspensions =
          new SuspendedSales(
              ledger,
              unsettled,
              file,
              rules,
              new SuspensionTimes(ledger, suspended, file.takenNs()));
      this.views = new CardViews(ledger, file);
      this.routes = new FileRoutes(ledger, catalogue, file, tables.bins());
      this.limits = new RefundRules(file, tables);
      this.refunds =
          new RefundBooking(
              ledger,
              file,
              rules,
              sides,
              new RefundReads(ledger, file, limits, refunded, unbacked, this::bookLaterSales));
    }

    /** Reversals and disputes follow all presentments, since their originals may be later lines. */
    void clear() throws IOException {
      Set<Part> parts =
          parse(Part.PRESENTMENTS, PresentmentBooking.TOGETHER_MAX, parsed -> book(decide(parsed)));
      bookWaiting();
      if (parts.contains(Part.REVERSALS)) {
        parse(Part.REVERSALS, RefundBooking.TOGETHER_MAX, parsed -> book(decideReversals(parsed)));
        bookWaiting();
      }
      if (parts.contains(Part.DISPUTES)) {
        clearDisputes();
      }
      suspensions.finish();
    }

    /** Passes on the records of one part in groups. Returns all parts that the file has. */
    private Set<Part> parse(Part part, int together, Step next) throws IOException {
      try (SecondPass pass = new SecondPass(source.open(), fields, part)) {
        for (List<Judged> some = pass.next(together); !some.isEmpty(); some = pass.next(together)) {
          next.take(some);
        }
        return pass.parts();
      }
    }

    private List<Judged> decide(List<Judged> parsed) {
      return routes.judge(parsed, rules);
    }

    private List<Judged> decideReversals(List<Judged> parsed) {
      Set<String> arns =
          Judged.only(Presentment.class, parsed).stream()
              .flatMap(record -> Stream.of(record.arn(), record.reversedArn()))
              .collect(Collectors.toSet());
      Map<String, Original> found = new Originals(ledger).find(arns);
      return parsed.stream()
          .map(
              line ->
                  line instanceof Presentment record ? rules.judgeReversal(record, found) : line)
          .map(line -> line instanceof RecordTransfers transfers ? new Booking(transfers) : line)
          .toList();
    }

    private void book(List<Judged> decided) throws IOException {
      report.expect(decided);
      lastLine = decided.get(decided.size() - 1).line();
      List<Booking> unlimited = new ArrayList<>();
      for (Booking booking : Judged.only(Booking.class, decided)) {
        (RefundBooking.concerns(booking, limits) ? waitingRefunds : unlimited).add(booking);
      }
      report.add(
          pipeline.add(
              new PresentmentBooking(ledger, file, rules, suspensions, sides, views, unlimited)));
      if (report.waiting() >= WAITING_MAX) {
        bookWaiting();
      }
      while (waitingRefunds.size() >= RefundBooking.TOGETHER_MAX) {
        bookRefunds(RefundBooking.TOGETHER_MAX);
      }
    }

    private void bookWaiting() throws IOException {
      report.add(pipeline.finish());
      while (!waitingRefunds.isEmpty()) {
        bookRefunds(Math.min(waitingRefunds.size(), RefundBooking.TOGETHER_MAX));
      }
    }

    private void bookRefunds(int count) throws IOException {
      report.add(pipeline.finish());
      report.add(refunds.book(waitingRefunds.subList(0, count)));
      waitingRefunds.subList(0, count).clear();
    }

    /** Books the remaining sales ahead of their turn. They are reported when that comes. */
    private void bookLaterSales() throws IOException {
      parse(
          Part.PRESENTMENTS,
          PresentmentBooking.TOGETHER_MAX,
          parsed -> {
            List<Booking> sales =
                Judged.only(Booking.class, decide(parsed)).stream()
                    .filter(sale -> sale.line() > lastLine && sale.record().kind().isDebit())
                    .toList();
            pipeline.add(
                new PresentmentBooking(ledger, file, rules, suspensions, sides, views, sales));
          });
      pipeline.finish();
    }

    private void clearDisputes() throws IOException {
      DisputeRules steps = new DisputeRules(file, tables);
      // Every line of a finished file has its result on the ledger, with any mark.
      boolean isFinished =
          ledger
              .find(ids.fileFinished(file.member(), file.sequence()))
              .flatMap(FileFinished::read)
              .isPresent();
      parse(
          Part.DISPUTES,
          DisputeBooking.TOGETHER_MAX,
          parsed -> {
            report.expect(parsed);
            DisputeBooking group =
                new DisputeBooking(
                    ledger, file, steps, kept, Judged.only(DisputeRecord.class, parsed));
            if (!isFinished) {
              group.readRefunds(refunded);
            }
            report.add(pipeline.add(group));
          });
      report.add(pipeline.finish());
    }
  }
}
