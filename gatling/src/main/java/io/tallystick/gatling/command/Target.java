package io.tallystick.gatling.command;

import com.typesafe.config.ConfigFactory;
import io.gatling.javaapi.core.Simulation;
import io.tallystick.client.ApiClient;
import io.tallystick.gatling.run.LedgerProtocol;
import io.tallystick.gatling.run.LedgerSimulation;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The nodes that the properties {@code url}, {@code key} and {@code tls} name. */
final class Target {
  private static final String KEY_STORE = "gatling.ssl.keyStore.";

  private final Simulation simulation;

  /** Empty if a plain simulation gives these properties a meaning of its own. */
  private final Optional<LedgerProtocol> ledger = ofProperties();

  Target(Simulation simulation) {
    this.simulation = simulation;
  }

  private static Optional<LedgerProtocol> ofProperties() {
    try {
      return Optional.of(LedgerProtocol.ofSystem());
    } catch (IllegalArgumentException notOurs) {
      return Optional.empty();
    }
  }

  /**
   * Checks servers that the user has named.
   *
   * @throws io.tallystick.gatling.ledger.NoServerException if none responds
   * @throws IllegalArgumentException if they serve different ledgers
   */
  void check(PrintWriter out) {
    if (ledger.isEmpty()) {
      return;
    }
    LedgerProtocol nodes = ledger.get();
    // This request checks the server's certificate, which a plain simulation's own requests do not.
    if (simulation instanceof LedgerSimulation || nodes.tls().isPresent()) {
      nodes.setup().reach();
    }
    nodes.nodes().checkIdentity(signer(nodes)).forEach(one -> out.println("warning: " + one));
  }

  /**
   * Hands the certificates to Gatling. A plain simulation may also call other servers, so it keeps
   * Gatling's trust, and a key store that its user has set.
   *
   * @param isOption whether {@code --tls} named them, so that they must be valid
   * @throws IllegalArgumentException if the folder is invalid
   */
  void useCertificates(boolean isOption, Path folder) throws IOException {
    String named = System.getProperty("tls", "");
    boolean isOurs = simulation instanceof LedgerSimulation;
    if (named.isBlank() || !(isOurs || isOption || Files.exists(Path.of(named, "ca.crt")))) {
      return;
    }
    Map<String, String> settings =
        ClientTls.of(Settings.ofSystem()).orElseThrow().gatlingSettings(folder);
    if (!isOurs) {
      if (ConfigFactory.load("gatling").hasPath(KEY_STORE + "file")) {
        return;
      }
      settings
          .keySet()
          .removeIf(name -> !name.startsWith(KEY_STORE) && !name.endsWith("useOpenSsl"));
    }
    settings.forEach(System::setProperty);
    // Gatling keeps the properties that it read first.
    ConfigFactory.invalidateCaches();
  }

  /** A client for the metrics of each node. */
  List<ApiClient> clients() {
    return ledger.map(nodes -> nodes.nodes().clients(signer(nodes))).orElse(List.of());
  }

  private static Optional<RequestSigner> signer(LedgerProtocol nodes) {
    return nodes.signer().or(() -> nodes.keys().map(banks -> banks.signerOf(Optional.empty())));
  }
}
