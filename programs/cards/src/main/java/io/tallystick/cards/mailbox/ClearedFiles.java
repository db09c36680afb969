package io.tallystick.cards.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.clearing.ClearedRecords;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.file.FileHeader;
import io.tallystick.cards.file.FileSummary;
import io.tallystick.cards.file.FileWriter;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.file.ResultWriter;
import io.tallystick.cards.file.SealedCard;
import io.tallystick.cards.file.Stage;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.PublicId;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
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
  private final Map<String, RecordSpool> issuers = new TreeMap<>();
  private final Map<String, RecordSpool> parties = new TreeMap<>();
  private final Map<String, RecordSpool> matches = new TreeMap<>();
  private final Map<String, RecordSpool> refunded = new TreeMap<>();
  private final SortedMap<String, Long> rejects = new TreeMap<>();
  private final boolean repeated;
  private long accepted;
  private boolean finished;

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
    writer(issuers, chain.issuer())
        .add(chain.presentment(), card.issuerToken().isEmpty() ? card.token() : card.issuerToken());
  }

  @Override
  public void matched(RecordTransfers chain, PresentmentNote note) throws IOException {
    if (!matches.containsKey(chain.issuer())) {
      matches.put(chain.issuer(), RecordSpool.ofMatches(out));
    }
    matches.get(chain.issuer()).add(chain.presentment(), note);
  }

  @Override
  public void disputed(DisputeStep step, PublicId transfer, int window, long fees)
      throws IOException {
    accepted++;
    result.accepted(step.record().arn(), transfer.toReference(), window, fees);
    writer(parties, step.otherParty()).add(step.record());
    if (step.stage() == Stage.CHARGEBACK && step.refunded() > 0) {
      markRefunded(step, step.refunded());
    }
  }

  @Override
  public void refundedInDispute(Presentment refund, DisputeStep step) throws IOException {
    markRefunded(step, refund.amount());
  }

  private void markRefunded(DisputeStep step, long amount) throws IOException {
    for (String party : List.of(step.issuer(), step.acquirer())) {
      if (!refunded.containsKey(party)) {
        refunded.put(party, RecordSpool.ofRefunded(out));
      }
      refunded.get(party).add(step, amount);
    }
  }

  private FileWriter writer(Map<String, RecordSpool> spools, String member) throws IOException {
    RecordSpool spool = spools.get(member);
    if (spool == null) {
      spool = RecordSpool.ofRecords(out, header);
      spools.put(member, spool);
    }
    return spool.writer();
  }

  @Override
  public void rejected(Rejection rejection) throws IOException {
    rejects.merge(rejection.code(), 1L, Long::sum);
    result.rejected(rejection);
  }

  /** Publishes all files under their names, the result last. */
  ClearedFile finish(Outboxes.Delivery delivery) throws IOException {
    deliver(matches, name("matches.csv"), delivery);
    deliver(refunded, name("refunded.csv"), delivery);
    deliver(issuers, name("tcf"), delivery);
    deliver(parties, name("disputes"), delivery);
    result.finish();
    resultStream.close();
    resultFile.finish();
    finished = true;
    return new ClearedFile(header.member(), header.sequence(), accepted, rejects, "", repeated);
  }

  private static void deliver(
      Map<String, RecordSpool> spools, String name, Outboxes.Delivery delivery) throws IOException {
    for (Map.Entry<String, RecordSpool> spool : spools.entrySet()) {
      spool.getValue().finish();
      delivery.deliver(spool.getKey(), name, spool.getValue()::copyTo);
    }
  }

  @Override
  public void close() {
    parties.values().forEach(ClearedFiles::discard);
    refunded.values().forEach(ClearedFiles::discard);
    matches.values().forEach(ClearedFiles::discard);
    issuers.values().forEach(ClearedFiles::discard);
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
