package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.ResultWriter;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.table.TableStore;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/** Clears files for tests, each like a newly started program. */
public final class Clearer {
  static final String INTERCHANGE =
      """
      sale,EUR,,,,,,2000,5,,500
      sale,USD,,,,,,3000,0,,
      refund,EUR,,,,,,1000,0,,
      cash,EUR,,,,,,0,100,,
      """;

  public static final CardKeys KEYS = CardKeys.create(new Random(30));

  private Clearer() {}

  public static void load(Ledger ledger) {
    load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            TableSamples.MEMBERS,
            TableName.BINS,
            TableSamples.BINS,
            TableName.INTERCHANGE,
            INTERCHANGE,
            TableName.SCHEME_FEES,
            "clearing,,,,acquirer,,130"));
  }

  /**
   * Puts tables into force, each given as CSV without its header. A limit that is not stated is
   * {@code none}.
   */
  public static void load(Ledger ledger, Map<TableName, String> tables) {
    Map<TableName, List<Row>> rows = rows(tables);
    if (rows.containsKey(TableName.MEMBERS) || rows.containsKey(TableName.CAPS)) {
      rows.put(TableName.CAPS, allLimits(ledger, rows));
    }
    new TableLoading(ledger).load(rows, "test");
  }

  private static List<Row> allLimits(Ledger ledger, Map<TableName, List<Row>> given) {
    Map<TableName, List<Row>> all = new HashMap<>(new Catalogue(ledger).rowsAsOf(Long.MAX_VALUE));
    all.putAll(given);
    Tables tables = Tables.of(all);
    List<Row> limits = new ArrayList<>(all.getOrDefault(TableName.CAPS, List.of()));
    for (Member member : tables.members().values()) {
      member.currencies().stream()
          .filter(currency -> tables.caps().isUnstated(member.code(), currency))
          .map(currency -> member.code() + ',' + currency + ",none")
          .forEach(row -> limits.addAll(TableSamples.rows(TableName.CAPS, row)));
    }
    return limits;
  }

  /** Puts the first tables into force like an earlier release with fewer checks. */
  public static void loadUnchecked(Ledger ledger, Map<TableName, String> tables) {
    Tables made = Tables.of(rows(tables));
    ledger.open(MemberAccounts.of(made));
    for (TableName table : TableName.values()) {
      Answers.allSettled(ledger.submit(TableStore.parts(made.text(table))).join());
      Posting change = TableStore.inForce(table, made.text(table), 1, "test");
      Answers.allSettled(ledger.submit(List.of(change)).join());
    }
  }

  private static Map<TableName, List<Row>> rows(Map<TableName, String> tables) {
    Map<TableName, List<Row>> rows = new EnumMap<>(TableName.class);
    tables.forEach((table, csv) -> rows.put(table, TableSamples.rows(table, csv)));
    return rows;
  }

  /** Clears a file and returns the text of its result. */
  public static String clear(Ledger ledger, byte[] file) {
    return clear(ledger, file, note -> {});
  }

  /** The same, passing on the marks for issuers that keep their cards on the ledger. */
  public static String clear(Ledger ledger, byte[] file, Consumer<RecordMatched> matches) {
    return clear(ledger, file, matches, record -> {});
  }

  /** The same, also passing on each record as its issuer gets it. */
  public static String clear(
      Ledger ledger,
      byte[] file,
      Consumer<RecordMatched> matches,
      Consumer<Presentment> forwarded) {
    try {
      FileClearing clearing = new FileClearing(ledger, KEYS, 3);
      FileClearing.Source source = () -> Samples.stream(file);
      FileSummary summary = clearing.check(source);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      ResultWriter writer = new ResultWriter(out, summary);
      clearing.clear(
          clearing.take(summary),
          source,
          new ClearedRecords() {
            @Override
            public void accepted(RecordTransfers chain, PublicId transfer, int window)
                throws IOException {
              forwarded.accept(chain.presentment());
              writer.accepted(
                  chain.presentment().arn(), transfer.toString(), window, chain.feeOfSender());
            }

            @Override
            public void matched(RecordTransfers chain, RecordMatched note) {
              matches.accept(note);
            }

            @Override
            public void disputed(DisputeStep step, PublicId transfer, int window, long fees)
                throws IOException {
              writer.accepted(step.record().arn(), transfer.toString(), window, fees);
            }

            @Override
            public void rejected(Rejection rejection) throws IOException {
              writer.rejected(rejection);
            }
          });
      writer.finish();
      return Samples.text(out.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
