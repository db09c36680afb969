package io.tallystick.node.launch;

import io.tallystick.api.ApiServer;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.CassandraJava;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.error.ConfigError;
import io.tallystick.node.error.NodeError;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.storage.folder.FolderAccess;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import java.nio.file.Files;
import java.nio.file.Path;

/** Refuses a start that could not serve or would be unsafe, before anything is created. */
final class StartChecks {
  private StartChecks() {}

  static void ofEveryNode(NodeOptions options, NodeConfiguration configuration) {
    DemoSettings.requireConfined(options, configuration.settings());
    requireCredentials(configuration.settings());
    NodeSystem.requireTls(options.place(), configuration);
  }

  static void ofLedgerNode(NodeOptions options, NodeSettings settings) {
    boolean startsChild =
        options.cassandra().mode() == CassandraChoice.Mode.CHILD
            && settings.cassandra().contactPoints().isEmpty();
    if (startsChild && !options.place().isAlone()) {
      throw NodeError.CASSANDRA_NOT_SHARED.error(
          "a node of a cluster requires --cassandra HOST:PORT or tallystick.cassandra.contact-points, the"
              + " same on every node, or --without-cassandra: a child Cassandra would contain only"
              + " this node's journal");
    }
    FolderAccess.require(new NodeFolder(options.data()), startsChild);
    requireStatedMode(options, settings);
    requirePort(options, settings.http());
    if (startsChild) {
      CassandraJava.onThisMachine().require();
    }
  }

  static void ofGateway(NodeOptions.Place place, NodeSettings settings) {
    boolean member = !place.peers().isEmpty();
    if (settings.gateway().ledgerUrls().isEmpty()) {
      requireUnsigned(settings.security());
      requirePeers(member);
      requireCa(settings);
    } else if (member) {
      throw NodeError.GATEWAY_PEERS_UNUSED.error(
          "a gateway with URLs of ledger nodes (--ledger-url, tallystick.gateway.ledger-urls) is not part of"
              + " their cluster: omit either --peers or the URLs");
    } else {
      RelayNode.requireNoNodeCertificate(settings.http());
    }
  }

  /**
   * Checks that requests need no signature. Ledger nodes that verify signatures accept only
   * requests that arrive unchanged.
   */
  private static void requireUnsigned(NodeSettings.Security security) {
    if (security.signed()) {
      throw NodeError.GATEWAY_URLS_MISSING.error(
          "a gateway for signed requests must forward them unchanged over HTTP: replace --peers by"
              + " the ledger nodes' URLs, --ledger-url https://HOST:PORT,… or tallystick.gateway.ledger-urls");
    }
  }

  private static void requirePeers(boolean member) {
    if (!member) {
      throw ConfigError.PEERS_MISSING.error(
          "a gateway requires ledger nodes: use --peers N=HOST:PORT,… to join their cluster, or"
              + " --ledger-url https://HOST:PORT,… to forward all requests over HTTP");
    }
  }

  /** In a cluster with TLS, a gateway reads over HTTPS. */
  private static void requireCa(NodeSettings settings) {
    if (settings.http().tls().isPresent() && settings.gateway().ca().isEmpty()) {
      throw NodeError.GATEWAY_CA_MISSING.error(
          "tallystick.gateway.ca must contain the CAs of the ledger nodes' certificates (ca.crt in their"
              + " folder; tallystick-tls.conf sets it), since the gateway connects to them over"
              + " HTTPS");
    }
  }

  private static void requirePort(NodeOptions options, NodeSettings.Http http) {
    try {
      ApiServer.requireFree(http.host(), options.port());
    } catch (TallystickException taken) {
      if (Files.exists(options.data().resolve(DataFolderLock.LOCK_FILE))) {
        // The port is usually taken by a node on this very folder, which is reported first.
        DataFolderLock.take(options.data()).close();
      }
      throw taken;
    }
  }

  /** A ledger that exists has been running in the default mode, and keeps starting in it. */
  private static void requireStatedMode(NodeOptions options, NodeSettings settings) {
    NodeFolder folder = new NodeFolder(options.data());
    if (settings.security().modeMissing()
        && DataFolders.known(folder, settings.group().name()).isEmpty()) {
      throw NodeError.SECURITY_MODE_MISSING.error(
          "a new ledger in "
              + folder.root()
              + " requires a security mode. Add to "
              + options.config().map(Path::toString).orElse("a file for --config")
              + " either tallystick.security.mode = signed, with tallystick.security.operator-key,"
              + " or tallystick.security.mode = development, in which every user of this machine"
              + " can move money");
    }
  }

  /** Only callers with credentials may reach a server that moves money. */
  private static void requireCredentials(NodeSettings settings) {
    NodeSettings.Http http = settings.http();
    boolean asksForCertificates = http.tls().flatMap(NodeSettings.Tls::clientCa).isPresent();
    if (!http.isLoopback() && !asksForCertificates && !settings.security().signed()) {
      throw NodeError.HTTP_WITHOUT_CREDENTIALS.error(
          "tallystick.http.host = \""
              + http.host()
              + "\" can be reached from other machines: require signed requests (tallystick.security.mode ="
              + " signed), or client certificates issued by the CAs in tallystick.http.tls.client-ca");
    }
  }
}
