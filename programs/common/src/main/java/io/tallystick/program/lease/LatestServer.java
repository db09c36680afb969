package io.tallystick.program.lease;

import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeaseNote.Kind;
import io.tallystick.options.lease.LeaseNote.Server;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.event.LeaseRecorded;
import io.tallystick.program.event.LeaseRecorded.Series;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.lease.LeaseLog.Holder;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The server that holds a program's lease, or has held it last, as a command sees it. */
public final class LatestServer {
  private final Ledger ledger;
  private final LeasedProgram program;
  private final Server server;

  private LatestServer(Ledger ledger, LeasedProgram program, Server server) {
    this.ledger = ledger;
    this.program = program;
    this.server = server;
  }

  /** Only reads. Empty if no server has been active since the last recovery. */
  public static Optional<LatestServer> of(Ledger ledger, LeasedProgram program) {
    Series series = new Series(program, Restores.lastRestore(ledger.epoch()));
    Id first = series.numbered(1);
    if (ledger.find(first).isEmpty() && !ledger.isRefused(first)) {
      // The search would read the whole history.
      return Optional.empty();
    }
    return ledger
        .latest(Query.of(program.code()).with(series.key()))
        .flatMap(LeaseRecorded::read)
        .map(lease -> new LatestServer(ledger, program, lease.content().server()));
  }

  /** Whether this is its {@code --folder}, or a copy of it, under any path. */
  public boolean worksIn(Path folder) {
    // A server that may write only in its subfolders has no id.
    return FolderId.find(folder) == server.folder()
        && (server.folder() != FolderId.NONE || Files.isDirectory(folder.resolve("in")));
  }

  /** Whether a server holds the lease now. Books a probe, to compare by the ledger's clock. */
  public boolean isAnyActive() {
    LeaseLog log = new LeaseLog(ledger, program);
    Server self = LocalProcesses.self(FolderId.NONE);
    Optional<Holder> holder = log.read().filter(last -> last.note().kind() == Kind.HELD);
    return holder.isPresent()
        && log.probe(new LeaseNote(Kind.PROBE, 0, self))
            .isBefore(holder.get().time().plus(LeaseNote.DURATION));
  }

  @Override
  public String toString() {
    return server.toString();
  }
}
