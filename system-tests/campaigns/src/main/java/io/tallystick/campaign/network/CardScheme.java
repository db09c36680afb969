package io.tallystick.campaign.network;

import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.client.Balances;
import io.tallystick.load.process.Required;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Two members, a funded card, and the acceptor's process. */
final class CardScheme implements AutoCloseable {
  private static final long FUNDING = 10_000_000_000L;
  private static final Pattern TOKEN = Pattern.compile("\"token\" *: *\"([^\"]+)\"");
  private static final Map<String, String> FILES =
      Map.of(
          "tables/members.csv", "member,currencies\nA,EUR\nB,EUR\n",
          "tables/caps.csv", "member,currency,stop_at\nA,EUR,none\nB,EUR,none\n",
          "tables/bins.csv", "from,to,member,country\n541333,541333,A,AT\n411111,411111,B,AT\n",
          "tables/interchange.csv", "kind,currency,ppm\nsale,EUR,0\n",
          "tables/links.csv", "member,certificate,verified\nA,,no\n",
          "cards.csv",
              "card,currency,expiry,amount,reference\n%s,EUR,%s,%d,first\n"
                  .formatted(Acquirer.CARD, Acquirer.EXPIRY, FUNDING));

  private final RoutedCluster cluster;
  private final Acquirer acquirer = new Acquirer();
  private final String token;
  private Optional<Process> acceptor = Optional.empty();

  CardScheme(RoutedCluster cluster) throws IOException {
    this.cluster = cluster;
    Files.createDirectories(cluster.file("tables"));
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Files.writeString(cluster.file(file.getKey()), file.getValue());
    }
    cluster.run("cards", "table", "import", "tables");
    cluster.run("policy", "set", "control", "--no-approvals");
    String imported = cluster.run("cards", "card", "import", "cards.csv", "--json");
    this.token = TOKEN.matcher(imported).results().findFirst().orElseThrow().group(1);
  }

  Acquirer acquirer() {
    return acquirer;
  }

  /** An acceptor stays with the node that last served it, so only a new one uses a given node. */
  void startAcceptor(int firstNode) {
    stopAcceptor();
    Path log = cluster.file("acceptor.log");
    Process process =
        cluster
            .commands(firstNode)
            .start(log, List.of("cards", "acceptor", "serve", "--port=" + Acquirer.PORT));
    acceptor = Optional.of(process);
    Required.that(
        Waiting.until(() -> !process.isAlive() || acquirer.connects(), NodeProcess.START_MS_MAX)
            && process.isAlive(),
        CampaignError.ACCEPTOR_NOT_READY,
        "the acceptor did not start: " + LogEnd.lastLine(log));
  }

  void stopAcceptor() {
    acceptor.ifPresent(process -> process.destroyForcibly().onExit().join());
  }

  /** Requires that all abandoned requests are reversed. */
  Map<String, Balances> balances() {
    return Map.of(token, new Balances(acquirer.held(), 0, 0, FUNDING));
  }

  @Override
  public void close() {
    stopAcceptor();
  }
}
