package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.clearing.booking.ClearedRecords;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.ResultWriter;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.PublicId;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes the output of clearing a file: the result for its sender, and a file for each issuer with
 * the presentments of its cards, and for each other party of its disputes. Clearing the same file
 * again writes the same bytes.
 */
final class ClearedFiles implements ClearedRecords, AutoCloseable {
  private final Path out;
  private final FileHeader header;
  private final WholeFile resultFile;
  private final OutputStream resultStream;
  private final ResultWriter result;
  private final SortedMap<Key, RecordSpool> spools =
      new TreeMap<>(Comparator.comparing(Key::type).thenComparing(Key::member));
  private final Map<Key, FileWriter> writers = new HashMap<>();
  private final SortedMap<String, Long> rejects = new TreeMap<>();
  private final boolean repeated;
  private long accepted;
  private boolean finished;

  /** The files for other members, in the order of their delivery. */
  private enum Type {
    MATCHES(
        "matches.csv", "arn,kind,reversal,amount,currency,match,network_id,authorised,advised\n"),
    /** The sales that are both refunded and charged back. */
    REFUNDED("refunded.csv", "arn,case,chargeback,refunded,currency\n"),
    /** The sales that have cleared without an approval during a suspension. */
    SUSPENDED("suspended.csv", "arn,amount,currency,issuer,basis\n"),
    PRESENTMENTS("tcf", ""),
    DISPUTES("disputes", "");

    final String ending;
    final String columns;

    Type(String ending, String columns) {
      this.ending = ending;
      this.columns = columns;
    }
  }

  private record Key(Type type, String member) {}

  /**
   * Starts the files.
   *
   * @param out contains a folder for each member
   * @param isNew whether the ledger lacked the file, as after a recovery that has left its result
   */
  ClearedFiles(Path out, FileSummary summary, boolean isNew) throws IOException {
    this.out = out;
    this.header = summary.header();
    Path file = MemberFolders.of(out, header.member()).resolve(name("result"));
    // Written last, so an interrupted clearing has none.
    this.repeated = !isNew && Files.exists(file);
    this.resultFile = new WholeFile(file);
    this.resultStream = resultFile.open();
    this.result = new ResultWriter(resultStream, summary);
  }

  private String name(String ending) {
    return header.member() + '-' + header.sequence() + '.' + ending;
  }

  @Override
  public void accepted(RecordTransfers chain, PublicId transfer, int window) throws IOException {
    accepted++;
    result.accepted(chain.presentment().arn(), transfer.toReference(), window, chain.feeOfSender());

    SealedCard card = chain.presentment().card();
    writer(new Key(Type.PRESENTMENTS, chain.issuer()))
        .add(chain.presentment(), card.issuerToken().isEmpty() ? card.token() : card.issuerToken());
  }

  @Override
  public void matched(RecordTransfers chain, RecordMatched note) throws IOException {
    Presentment record = chain.presentment();
    addRow(
        new Key(Type.MATCHES, chain.issuer()),
        record.arn(),
        WireNames.of(record.kind()),
        record.reversal() ? "R" : "",
        Long.toString(record.amount()),
        record.currency(),
        WireNames.of(note.match()),
        note.networkId() == 0 ? "," : note.networkId() + "," + note.authorised(),
        note.isAdvised() ? "yes" : "");
  }

  @Override
  public void disputed(DisputeStep step, PublicId transfer, int window, long fees)
      throws IOException {
    accepted++;
    result.accepted(step.record().arn(), transfer.toReference(), window, fees);
    writer(new Key(Type.DISPUTES, step.otherParty())).add(step.record());
    if (step.stage() == Stage.CHARGEBACK && step.refunded() > 0) {
      markRefunded(step, step.refunded());
    }
  }

  @Override
  public void unbooked(DisputeStep step, RecordMatched note) throws IOException {
    addRow(
        new Key(Type.MATCHES, step.issuer()),
        note.arn(),
        step.stage().wireName(),
        "",
        Long.toString(note.amount()),
        step.record().currency(),
        WireNames.of(note.match()),
        ",",
        "");
  }

  @Override
  public void exempted(RecordTransfers sale, SaleExempted exemption) throws IOException {
    Presentment record = sale.presentment();
    for (String party : List.of(sale.issuer(), sale.acquirer())) {
      addRow(
          new Key(Type.SUSPENDED, party),
          record.arn(),
          Long.toString(record.amount()),
          record.currency(),
          sale.issuer(),
          WireNames.of(exemption.basis()));
    }
  }

  @Override
  public void refundedInDispute(Presentment refund, DisputeStep step) throws IOException {
    markRefunded(step, refund.amount());
  }

  private void markRefunded(DisputeStep step, long amount) throws IOException {
    for (String party : List.of(step.issuer(), step.acquirer())) {
      addRow(
          new Key(Type.REFUNDED, party),
          step.record().arn(),
          step.record().reference(),
          step.chargeback() + "," + amount,
          step.record().currency());
    }
  }

  private void addRow(Key key, String... cells) throws IOException {
    stream(key).write((String.join(",", cells) + '\n').getBytes(StandardCharsets.US_ASCII));
  }

  private FileWriter writer(Key key) throws IOException {
    if (!writers.containsKey(key)) {
      writers.put(key, new FileWriter(stream(key), header));
    }
    return writers.get(key);
  }

  private OutputStream stream(Key key) throws IOException {
    if (!spools.containsKey(key)) {
      spools.put(key, new RecordSpool(out));
      spools.get(key).out().write(key.type().columns.getBytes(StandardCharsets.US_ASCII));
    }
    return spools.get(key).out();
  }

  @Override
  public void rejected(Rejection rejection) throws IOException {
    rejects.merge(rejection.code(), 1L, Long::sum);
    result.rejected(rejection);
  }

  /** Publishes all files under their names, the result last. */
  ClearedFile finish(Outboxes.Delivery delivery) throws IOException {
    for (FileWriter writer : writers.values()) {
      writer.close();
    }
    for (Key key : spools.keySet()) {
      delivery.deliver(key.member(), name(key.type().ending), spools.get(key)::copyTo);
    }
    result.finish();
    resultStream.close();
    resultFile.finish();
    finished = true;
    return new ClearedFile(header.member(), header.sequence(), accepted, rejects, "", repeated);
  }

  @Override
  public void close() {
    spools.values().forEach(ClearedFiles::discard);
    if (!finished) {
      discard(resultStream);
      discard(resultFile::drop);
    }
  }

  /** Ignores failures, since the original failure, such as a full disk, is reported. */
  private static void discard(Closeable unfinished) {
    try {
      unfinished.close();
    } catch (IOException full) {
      // The next run replaces what is left.
    }
  }
}
