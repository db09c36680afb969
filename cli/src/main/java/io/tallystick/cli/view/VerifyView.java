package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.console.Remedies;
import io.tallystick.options.Console;
import io.tallystick.options.JsonText;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.toolkit.format.Progress;
import io.tallystick.toolkit.format.Quantities;
import java.io.PrintWriter;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Shows the results of a verification. */
public final class VerifyView {
  private static final long NANOS_PER_MS = 1_000_000L;
  private static final long MS_PER_SECOND = 1_000L;

  private final LongSupplier nanoTime;
  private String stage = "";
  private long stageStart;

  /**
   * @param nanoTime clock like {@link System#nanoTime()}
   */
  public VerifyView(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Runs work that verifies batches, and shows its progress. */
  public static <T> T withProgress(Console console, Function<VerifyProgress, T> work) {
    try (ProgressLine line = new ProgressLine(console, System::nanoTime)) {
      return work.apply(on(line, ""));
    }
  }

  /** Shows the progress of one verification on a line, after a prefix. */
  public static VerifyProgress on(ProgressLine line, String prefix) {
    VerifyView view = new VerifyView(System::nanoTime);
    return (stage, height, last, records) ->
        line.update(() -> prefix + view.progress(stage, height, last, records));
  }

  public String progress(String currentStage, long height, long lastHeight, long records) {
    long now = nanoTime.getAsLong();
    if (!currentStage.equals(stage)) {
      stage = currentStage;
      stageStart = now;
    }
    long elapsed = now - stageStart;
    String known = lastHeight > 0 ? Progress.bar(height, lastHeight) + "  " : "";
    return String.format(
        "%-12s %sheight %s, %s records, %s%s",
        currentStage,
        known,
        Quantities.count(height),
        Quantities.count(records),
        Quantities.rate(records, elapsed),
        Progress.remaining(height, lastHeight, elapsed));
  }

  public static void print(VerifyReport report, VerifyOptions options, PrintWriter out) {
    printCopy("local store", report, out);
    if (report.journalHeight() == VerifyReport.JOURNAL_LEFT_OUT) {
      out.println("Cassandra    skipped");
    } else if (report.isLoginRefused()) {
      out.println("Cassandra    refuses the login");
    } else if (report.journalAway()) {
      out.println("Cassandra    does not respond");
    } else {
      out.printf(
          "Cassandra    height %s, %s%n",
          Quantities.count(report.journalHeight()),
          Quantities.duration(report.journalMs() * NANOS_PER_MS));
    }
    printResult(report, options.data().toString(), out);
  }

  public static void printArchive(VerifyReport report, String address, PrintWriter out) {
    printCopy("archive", report, out);
    printResult(report, address, out);
  }

  private static void printCopy(String name, VerifyReport report, PrintWriter out) {
    out.printf(
        "%-12s height %s, %s records, %s, %s%n",
        name,
        Quantities.count(report.localHeight()),
        Quantities.count(report.records()),
        Quantities.duration(report.localMs() * NANOS_PER_MS),
        rates(report));
  }

  private static void printResult(VerifyReport report, String place, PrintWriter out) {
    if (report.localHeight() > 0) {
      out.println("head         " + report.localHeight() + ":" + report.localHash());
    }
    if (!report.ledgers().isEmpty()) {
      out.println();
      LedgerTotals.table(report.ledgers()).print(out);
    }
    report.notes().forEach(note -> out.println("note: " + note));
    out.println();
    if (report.intact() && report.isLoginRefused()) {
      out.println("The local store is intact. " + Remedies.USE_SERVICE_LOGIN);
    } else if (report.intact() && report.journalAway()) {
      out.println(
          "The local store is intact. Run the command again when Cassandra is available, or with"
              + " --without-cassandra.");
    } else if (report.intact()) {
      out.println(
          "Intact: every hash link, Merkle root and balance is correct, and debits equal credits.");
    } else {
      report.damages().forEach(damage -> out.println(text(damage)));
      out.println("NOT INTACT: " + place + " differs from what was written.");
    }
  }

  public static ObjectNode toJson(VerifyReport report) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("intact", report.intact());
    json.put("height", report.localHeight()).put("hash", report.localHash());
    json.put("records", report.records()).put("bytes", report.bytes());
    json.put("elapsed_ms", report.localMs());
    if (report.journalHeight() < 0) {
      json.putNull("journal_height");
      json.put("journal_away", report.journalAway());
    } else {
      json.put("journal_height", report.journalHeight());
      json.put("journal_elapsed_ms", report.journalMs());
    }
    for (VerifyReport.LedgerTotals row : report.ledgers()) {
      json.withArray("ledgers")
          .addObject()
          .put("id", row.number())
          .put("code", row.code())
          .put("scale", row.scale())
          .put("debits_pending", row.debitsPending())
          .put("debits_posted", row.debitsPosted())
          .put("credits_pending", row.creditsPending())
          .put("credits_posted", row.creditsPosted());
    }
    report.damages().forEach(damage -> json.withArray("damages").add(JsonText.tree(damage)));
    report.notes().forEach(json.withArray("notes")::add);
    return json;
  }

  private static String text(VerifyReport.Damage damage) {
    String bytes =
        damage.firstByte() < 0 ? "" : ", bytes " + damage.firstByte() + " to " + damage.lastByte();
    return "bad: height %s, %s%s: %s (%s)"
        .formatted(damage.height(), damage.place(), bytes, damage.message(), damage.code());
  }

  private static String rates(VerifyReport report) {
    long nanos = report.localMs() * NANOS_PER_MS;
    return Quantities.rate(report.records(), nanos)
        + ", "
        + Quantities.bytes(report.bytes() * MS_PER_SECOND / Math.max(1, report.localMs()))
        + "/s";
  }
}
