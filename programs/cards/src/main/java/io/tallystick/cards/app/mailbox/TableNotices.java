package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableVersion;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Sends members each version of the tables that decide their fees. Members may delete what they
 * have fetched, so progress is kept in a file of the program's own. Not thread-safe.
 */
public final class TableNotices {
  /** The time up to which all versions were sent, in nanoseconds since 1970. */
  private static final String PROGRESS = ".tables";

  private final Ledger ledger;
  private final Path out;
  private final Catalogue catalogue;
  private final WindowReads reads;

  /** Up to this time, the tables were checked; 0 before the first round. */
  private long checkedNs;

  /**
   * @param out contains a folder for each member
   */
  public TableNotices(Ledger ledger, Path out) {
    this.ledger = ledger;
    this.out = out;
    this.catalogue = new Catalogue(ledger);
    this.reads = new WindowReads(ledger);
  }

  /** Sends all members the versions that were in force during a closed window. */
  public void write(int window) throws IOException {
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    for (TableVersion version : TableVersion.inForce(catalogue, reads.beganNs(window), closedNs)) {
      send(version, members(closedNs));
    }
  }

  /** Sends the new versions to all members, and the current ones to new members. */
  void run() throws IOException {
    long nowNs = ledger.newestNs();
    long sentNs = checkedNs > 0 ? checkedNs : progress(nowNs);
    Set<String> members = nowNs == sentNs ? Set.of() : members(nowNs);
    if (members.isEmpty()) {
      return;
    }
    Set<String> joined = new TreeSet<>(members);
    joined.removeAll(members(sentNs));
    long fromNs = sentNs > 0 ? sentNs : reads.beganNs(reads.latestClosed() + 1);
    boolean hasSent = false;
    for (TableVersion version : TableVersion.inForce(catalogue, fromNs, nowNs)) {
      hasSent |= send(version, version.change().timestampNs() > sentNs ? members : joined);
    }
    if (hasSent) {
      byte[] text = (nowNs + "\n").getBytes(StandardCharsets.US_ASCII);
      WholeFile.write(out.resolve(PROGRESS), stream -> stream.write(text));
    }
    checkedNs = nowNs;
  }

  /** 0 if the file is missing or damaged, or if it is ahead of a restored ledger. */
  private long progress(long nowNs) throws IOException {
    Path file = out.resolve(PROGRESS);
    String text =
        Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).strip() : "";
    long sentNs = text.matches("[1-8][0-9]{18}") ? Long.parseLong(text) : 0;
    return sentNs <= nowNs ? sentNs : 0;
  }

  private Set<String> members(long atNs) {
    return catalogue.asOf(Set.of(TableName.MEMBERS), atNs).members().keySet().stream()
        .filter(member -> !member.equals(MemberName.NETWORK))
        .collect(Collectors.toSet());
  }

  /** Returns whether there was a receiver. */
  private boolean send(TableVersion version, Set<String> members) throws IOException {
    if (members.isEmpty()) {
      return false;
    }
    byte[] text = catalogue.text(version.change()).getBytes(StandardCharsets.UTF_8);
    for (String member : members) {
      new Outboxes(out).deliverOrKeep(member, version.fileName(), stream -> stream.write(text));
    }
    return true;
  }
}
