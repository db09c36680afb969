package io.tallystick.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.event.LeaseRecorded;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Patience;
import io.tallystick.system.Ran;
import io.tallystick.system.TcpProxy;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tutorial's card scheme on one node, whose lease is renewed as fast as the node allows. */
final class RenewedScheme implements AutoCloseable {
  /** Of one program. */
  static final int RENEWALS_A_DAY = 7_200;

  private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.1 \\d{3}");

  /** With the longest host name. */
  private static final LeaseRecorded RENEWAL =
      new LeaseRecorded(
          LeasedProgram.CARDS_CODE,
          new LeaseNote(
              LeaseNote.Kind.HELD, 1, new LeaseNote.Server("h".repeat(64), 4_194_304, -1, -1)));

  final TestNode node;

  /** That the node has answered for {@link #run}. */
  final AtomicLong requests = new AtomicLong();

  /** Of those responses. */
  final AtomicLong responseBytes = new AtomicLong();

  private final Path folder;
  private final TcpProxy proxy;
  private final LedgerClient client;
  private final Ledger ledger;
  private final Launcher launcher;
  private long renewals;
  private int files;

  RenewedScheme(Path folder) throws IOException {
    this.folder = folder;
    int port = FreePorts.next();
    proxy = new TcpProxy(new InetSocketAddress("127.0.0.1", port));
    proxy.onResponse(
        part -> {
          requests.addAndGet(RESPONSE.matcher(part).results().count());
          responseBytes.addAndGet(part.length());
        });
    proxy.listen();
    String authority = "127.0.0.1:" + proxy.address().getPort();
    node =
        TestNode.in(folder.resolve("ledger"))
            .port(port)
            .set("http.allowed-hosts.0", "127.0.0.1")
            .set("http.allowed-hosts.1", authority)
            .embed();
    client = node.ledger();
    ledger = new RemoteLedger(client, Code::isOurs);
    launcher =
        Launcher.in(folder)
            .at(URI.create("http://" + authority))
            .with("TALLYSTICK_CARDS_PASSWORD", "secret")
            .with("TALLYSTICK_SNAPSHOTS", folder.resolve("snapshots").toString());
    run("cards table import", Launcher.ROOT.resolve("examples/cards/tables"));
    ledger.open(SharedAccounts.anchors());
  }

  Ran run(String line, Object... more) {
    return Patience.command(() -> launcher.inThisJvm(line, more)).ok();
  }

  /** Each has a batch of its own. */
  void renew(int count) {
    LeaseRecorded.Series series = new LeaseRecorded.Series(LeasedProgram.CARDS, 0);
    for (int done = 0; done < count; done++) {
      assertThat(ledger.submit(List.of(RENEWAL.numbered(series, ++renewals))).join())
          .allMatch(RowResult::isCreated);
    }
  }

  /** Clears a file of A with these sales. */
  void clear(String... amounts) {
    files++;
    Path file = folder.resolve("a-" + files + ".tcf");
    run("cards file sample A/" + files + ' ' + String.join(" ", amounts), "--out", file);
    run("cards file import", file);
  }

  /** Of the history on the node. Its Raft log and its checkpoints do not grow. */
  long storedBytes() throws IOException {
    List<String> growing = List.of("segments", "index", "columns");
    try (Stream<Path> all = Files.walk(node.data())) {
      return all.filter(
              file -> growing.contains(node.data().relativize(file).getName(0).toString()))
          .filter(Files::isRegularFile)
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  @Override
  public void close() throws IOException {
    client.close();
    proxy.close();
    node.close();
  }
}
