package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.app.mailbox.Statements.Written;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.FundingTotals;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.statement.StatementHead;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.inbox.Retries;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends members their funding notices, decisions, statements and authorisations after each close,
 * and {@linkplain TableNotices new tables} at once. Members may delete what they have fetched, so
 * progress is kept in a file of the program's own. Not thread-safe.
 */
public final class WindowReports {
  /** The last window up to which all were reported, and the time of its close. */
  private static final String PROGRESS = ".reported";

  /** Number of latest windows whose missing files are written in a folder without progress. */
  private static final int WINDOWS_CHECKED = 20;

  private final Ledger ledger;
  private final Path out;
  private final Results results;
  private final Outboxes outboxes;
  private final WindowReads reads;
  private final WindowClosing closing;
  private final Catalogue catalogue;
  private final Statements statements;
  private final TableNotices tables;
  private final OpenWindows open;
  private final Retries<Integer> retries;
  private final SortedSet<Integer> pending = new TreeSet<>();

  /** The next window without notices; 0 before the first round. */
  private int next;

  /** Up to this window only missing files are written. */
  private int checkedTo;

  /** Receives the result of each window. */
  public interface Results {
    /** Statements were written; at least one. */
    void written(int window, List<Written> statements) throws IOException;

    void failed(int window, String reason);
  }

  /**
   * @param out contains a folder for each member
   */
  public WindowReports(Ledger ledger, Path out, InstantSource clock, Results results) {
    this.ledger = ledger;
    this.out = out;
    this.results = results;
    this.outboxes = new Outboxes(out);
    this.reads = new WindowReads(ledger);
    this.closing = new WindowClosing(ledger);
    this.catalogue = new Catalogue(ledger);
    this.statements = new Statements(ledger, out);
    this.tables = new TableNotices(ledger, out);
    this.open = new OpenWindows(ledger, catalogue);
    this.retries = new Retries<>(clock);
  }

  /** Writes what is due. A window whose statements fail delays no other. */
  public void run() throws IOException {
    int latest = reads.latestClosed();
    tables.run();
    if (next == 0) {
      begin(latest);
    }
    for (; next <= latest && closing.isNetted(next); next++) {
      notifyDebtors(next);
      notifyParties(next);
      pending.add(next);
    }
    for (int window : List.copyOf(pending)) {
      if (retries.isDue(window) && report(window)) {
        pending.remove(window);
        int done = pending.isEmpty() ? next - 1 : pending.first() - 1;
        byte[] progress = progress(done).getBytes(StandardCharsets.UTF_8);
        WholeFile.write(out.resolve(PROGRESS), stream -> stream.write(progress));
      }
    }
  }

  private void begin(int latest) throws IOException {
    Path file = out.resolve(PROGRESS);
    String stored = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    Matcher number = Pattern.compile("[0-9]{1,9}").matcher(stored);
    int done = number.lookingAt() ? Integer.parseInt(number.group()) : 0;
    boolean isOfThisLedger = stored.equals(progress(done));
    // Files of another ledger, or of one before its restore, are replaced.
    checkedTo = isOfThisLedger ? done : stored.isEmpty() ? latest : 0;
    next = Math.max(1, isOfThisLedger ? done : latest - WINDOWS_CHECKED + 1);
  }

  private String progress(int window) {
    return window + " " + reads.mark(window).map(Settled::timestampNs).orElse(0L) + '\n';
  }

  private void notifyDebtors(int window) throws IOException {
    Settled mark = reads.mark(window).orElseThrow();
    Tables schedule = catalogue.asOf(TableName.OF_SETTLEMENT_DAYS, mark.timestampNs());
    BankTables banks =
        new BankTables(catalogue.latest(Set.of(TableName.NOSTROS)).nostros(), List.of(), List.of());
    for (StateChange state : reads.states(window).values()) {
      if (state.state().isLast()) {
        // A notice would make its member pay twice.
        continue;
      }
      String currency = state.currency();
      FundingTotals totals = open.totals(currency);
      for (Map.Entry<String, Long> net : reads.nets(window, currency).byMember().entrySet()) {
        if (net.getValue() < 0) {
          FundingNotice notice =
              new FundingNotice(
                  net.getKey(),
                  window,
                  currency,
                  -net.getValue(),
                  totals.of(net.getKey(), state),
                  schedule.settlementDay(currency, mark.time()),
                  banks.payingFrom(currency, Nostro.Use.SETTLEMENT));
          send(window, net.getKey(), notice.fileName(), notice::writeTo);
        }
      }
    }
  }

  private void send(int window, String member, String name, WholeFile.Content content)
      throws IOException {
    if (window > checkedTo || isMissing(member, name)) {
      outboxes.deliverOrKeep(member, name, content);
    }
  }

  /** Sends both parties the arbitrations that were decided in a window. */
  private void notifyParties(int window) throws IOException {
    Settled mark = reads.mark(window).orElseThrow();
    Map<String, List<DisputeRecord>> parties = new TreeMap<>();
    for (DisputeStep step :
        new DisputeReads(ledger).decisions(reads.beganNs(window), mark.timestampNs())) {
      for (String party : List.of(step.issuer(), step.acquirer())) {
        parties.computeIfAbsent(party, any -> new ArrayList<>()).add(step.record());
      }
    }
    FileHeader header =
        new FileHeader(MemberName.NETWORK, window, mark.time().truncatedTo(ChronoUnit.SECONDS));
    String name = MemberName.NETWORK + "-window-" + window + ".disputes";
    for (Map.Entry<String, List<DisputeRecord>> party : parties.entrySet()) {
      send(window, party.getKey(), name, stream -> stream.write(file(header, party.getValue())));
    }
  }

  private static byte[] file(FileHeader header, List<DisputeRecord> records) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (FileWriter writer = new FileWriter(bytes, header)) {
      for (DisputeRecord record : records) {
        writer.add(record);
      }
    }
    return bytes.toByteArray();
  }

  private boolean report(int window) {
    try {
      List<Written> written = statements(window);
      authorisations(window);
      if (!written.isEmpty()) {
        results.written(window, written);
      }
      retries.succeeded(window);
      return true;
    } catch (IOException | RuntimeException e) {
      String reason = Failures.line(e);
      if (retries.failed(window, reason)) {
        results.failed(window, reason);
      }
      return false;
    }
  }

  private List<Written> statements(int window) throws IOException {
    try {
      return statements.write(window, head -> window > checkedTo || isMissing(head));
    } catch (IOException reportedInTheMembersTurn) {
      return new Statements(ledger, outboxes.kept()).write(window, this::isMissing);
    }
  }

  private void authorisations(int window) throws IOException {
    Predicate<String> lacksFile =
        member -> isMissing(member, AuthorisationFiles.name(member, window));
    try {
      new AuthorisationFiles(ledger, out, false)
          .write(window, member -> window > checkedTo || lacksFile.test(member));
    } catch (IOException reportedInTheMembersTurn) {
      new AuthorisationFiles(ledger, outboxes.kept(), false).write(window, lacksFile);
    }
  }

  private boolean isMissing(StatementHead head) {
    return StatementFiles.names(head).stream().anyMatch(name -> isMissing(head.member(), name));
  }

  private boolean isMissing(String member, String name) {
    try {
      return !Files.isRegularFile(
          MemberFolders.of(out, member).resolve(name), LinkOption.NOFOLLOW_LINKS);
    } catch (IOException refusedLink) {
      return true;
    }
  }
}
