package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.tallystick.api.ApiServer;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.CassandraJava;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import io.tallystick.config.NodeSettings;
import io.tallystick.config.error.ConfigError;
import io.tallystick.node.NodeLauncher;
import io.tallystick.node.RunningMirror;
import io.tallystick.node.RunningNode;
import io.tallystick.node.cluster.PeerProbe;
import io.tallystick.node.cluster.PeerReach;
import io.tallystick.node.crypto.HandshakeSigner;
import io.tallystick.node.error.NodeError;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.NewFiles;
import io.tallystick.pipeline.WallClock;
import io.tallystick.recovery.ArchiveRestore;
import io.tallystick.recovery.Drill;
import io.tallystick.recovery.EpochSettings;
import io.tallystick.recovery.NamedRecovery;
import io.tallystick.recovery.Ownership;
import io.tallystick.recovery.PeerAnswers;
import io.tallystick.recovery.Rebuild;
import io.tallystick.recovery.Recovery;
import io.tallystick.recovery.Surroundings;
import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.recovery.options.MirrorOptions;
import io.tallystick.recovery.options.RebuildOptions;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.options.RestoreOptions;
import io.tallystick.recovery.report.RebuildReport;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.report.RestoreReport;
import io.tallystick.recovery.verify.ArchiveVerify;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.OfflineVerify;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.storage.archive.NewArchive;
import io.tallystick.storage.folder.FolderAccess;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import io.tallystick.storage.lifecycle.StartProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Runs nodes in this process, and works on their folders. */
public final class EmbeddedLauncher implements NodeLauncher {
  private final LongSupplier wallNanos;

  /** Uses this machine's clock for timestamps. */
  public EmbeddedLauncher() {
    this(WallClock::nowNanos);
  }

  /**
   * @param wallNanos clock for timestamps, nanoseconds since 1970
   */
  public EmbeddedLauncher(LongSupplier wallNanos) {
    this.wallNanos = wallNanos;
  }

  @Override
  public RunningNode start(NodeOptions options, StartProgress progress) {
    if (options.place().role() == NodeRole.LEDGER && new NodeFolder(options.data()).isDrill()) {
      progress.step(
          "the folder is a drill's: the node runs alone on loopback, without Cassandra, archive or witnesses");
      return start(Drill.confine(options), Drill.configuration(options), progress);
    }
    if (options.place().role() == NodeRole.LEDGER) {
      DataFolders.requireNoMirror(new NodeFolder(options.data()));
    }
    NodeOptions current = withEpochSettings(options, progress);
    return start(current, NodeConfiguration.of(current.config(), current.settings()), progress);
  }

  private static NodeOptions withEpochSettings(NodeOptions options, StartProgress progress) {
    if (options.place().role() == NodeRole.GATEWAY) {
      return options;
    }
    EpochSettings epochs = EpochSettings.of(options);
    epochs.files().forEach(file -> progress.step("loading the settings of a recovery: " + file));
    return options.with(epochs.over(options.settings()));
  }

  private RunningNode start(
      NodeOptions options, NodeConfiguration configuration, StartProgress progress) {
    DemoSettings.requireConfined(options, configuration.settings());
    requireCredentials(configuration.settings());
    NodeOptions.Place place = options.place();
    NodeSystem.requireTls(place, configuration);
    if (configuration.settings().http().tls().isPresent()) {
      HandshakeSigner.install();
    }
    if (place.role() == NodeRole.GATEWAY) {
      return gateway(options, configuration, progress);
    }
    if (!place.isAlone()) {
      requireOneCassandra(options, configuration.settings().cassandra());
    }
    FolderAccess.require(
        new NodeFolder(options.data()), startsChild(options, configuration.settings().cassandra()));
    requireStatedMode(options, configuration.settings());
    requirePort(options, configuration.settings().http());
    requireJavaForChild(options, configuration.settings().cassandra());
    MeterBinder warmUp = WarmUp.run(place, configuration, progress);
    if (!place.isAlone()) {
      return ReplicaNode.start(options, configuration, wallNanos, progress, warmUp);
    }
    return LocalNode.start(
        options,
        configuration,
        wallNanos,
        progress,
        LocalNode.Cause.PROCESS_STARTED,
        ProcessParts.SINGLE_RUN.with(warmUp));
  }

  /** A gateway with URLs of ledger nodes forwards everything and is not part of the cluster. */
  private static RunningNode gateway(
      NodeOptions options, NodeConfiguration configuration, StartProgress progress) {
    NodeSettings settings = configuration.settings();
    boolean member = !options.place().peers().isEmpty();
    if (settings.gateway().ledgerUrls().isEmpty()) {
      requireUnsigned(settings.security());
      requirePeers(member);
      requireCa(settings);
      return GatewayNode.start(
          options, configuration, progress, WarmUp.run(options.place(), configuration, progress));
    }
    if (member) {
      throw NodeError.GATEWAY_PEERS_UNUSED.error(
          "a gateway with URLs of ledger nodes (--ledger-url, tallystick.gateway.ledger-urls) is not part of"
              + " their cluster: omit either --peers or the URLs");
    }
    RelayNode.requireNoNodeCertificate(settings.http());
    return RelayNode.start(
        options, configuration, progress, WarmUp.run(options.place(), configuration, progress));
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

  /** Checked before anything is created for a node that could not serve. */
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

  /** Checked before the warm-up, and before anything is created. */
  private static void requireJavaForChild(NodeOptions options, NodeSettings.Cassandra named) {
    if (startsChild(options, named)) {
      CassandraJava.onThisMachine().require();
    }
  }

  private static boolean startsChild(NodeOptions options, NodeSettings.Cassandra named) {
    return options.cassandra().mode() == CassandraChoice.Mode.CHILD
        && named.contactPoints().isEmpty();
  }

  /** A child Cassandra belongs to a single node, but the nodes of a cluster share one journal. */
  private static void requireOneCassandra(NodeOptions options, NodeSettings.Cassandra named) {
    if (startsChild(options, named)) {
      throw NodeError.CASSANDRA_NOT_SHARED.error(
          "a node of a cluster requires --cassandra HOST:PORT or tallystick.cassandra.contact-points, the"
              + " same on every node, or --without-cassandra: a child Cassandra would contain only"
              + " this node's journal");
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

  @Override
  public VerifyReport verify(VerifyOptions options, VerifyProgress progress) {
    NodeConfiguration configuration =
        configuration(options.data(), NodeOptions.Place.SINGLE, options.config());
    // It may start the child Cassandra.
    try (NewFiles created =
        NewFiles.in(options.data(), new NodeFolder(options.data()).cassandra())) {
      return new OfflineVerify(options, progress).run(configuration);
    }
  }

  private static NodeConfiguration configuration(
      Path data, NodeOptions.Place place, Optional<Path> config) {
    return NodeConfiguration.of(config, new EpochSettings(data, place, config).over(Map.of()));
  }

  @Override
  public VerifyReport verifyArchive(
      String archive, KnownBatch expected, Optional<Path> config, VerifyProgress progress) {
    return ArchiveVerify.run(archive, expected, NodeConfiguration.of(config).settings(), progress);
  }

  @Override
  public RestoreReport restore(RestoreOptions options, VerifyProgress progress) {
    return recoverFromOneSource(
        options.data(),
        options.config(),
        options.consent(),
        progress,
        recovery -> new ArchiveRestore(recovery).restore(options));
  }

  @Override
  public RecoveryReport recover(RecoverOptions options, VerifyProgress progress) {
    NodeOptions node = options.node();
    // Here --archive names a source, which may be the archive of an ended epoch.
    Map<String, String> settings = EpochSettings.of(node).over(Map.of());
    settings.putAll(node.settings());
    NodeConfiguration configuration = NodeConfiguration.of(node.config(), settings);
    Recovery recovery = new Recovery(options, around(configuration, options.consent(), progress));
    if (options.isDrill()) {
      // Whatever appears in the sources meanwhile is the live node's.
      try (NewFiles created = NewFiles.in(node.data(), node.data())) {
        return recovery.run();
      }
    }
    return Ownership.keep(node.data(), options.from(), configuration.settings(), recovery::run);
  }

  private <T> T recoverFromOneSource(
      Path data,
      Optional<Path> config,
      EpochConsent consent,
      VerifyProgress progress,
      Function<NamedRecovery, T> command) {
    NodeConfiguration configuration = configuration(data, consent.place(), config);
    return Ownership.keep(
        data,
        List.of(),
        configuration.settings(),
        () -> NamedRecovery.run(data, around(configuration, consent, progress), command));
  }

  private Surroundings around(
      NodeConfiguration configuration, EpochConsent consent, VerifyProgress progress) {
    return new Surroundings(
        configuration, () -> peers(consent.place(), configuration), wallNanos, progress);
  }

  private static PeerAnswers peers(NodeOptions.Place place, NodeConfiguration configuration) {
    if (place.isAlone()) {
      return PeerAnswers.NONE;
    }
    PeerProbe.requireOwnAddressFree(place);
    PeerReach reach = new PeerReach(NodeSystem.settings(place, configuration));
    Set<Integer> listening = PeerProbe.listening(place);
    if (listening.isEmpty()) {
      return PeerProbe.summarize(place, Map.of(), reach);
    }
    NodeSystem.requireTls(place, configuration);
    ActorSystem<Void> system = NodeSystem.start(place, configuration);
    try {
      String group = configuration.settings().group().name();
      return PeerProbe.summarize(place, PeerProbe.ask(system, place, listening, group), reach);
    } finally {
      NodeSystem.stop(system);
    }
  }

  @Override
  public RunningMirror mirror(MirrorOptions options, StartProgress progress) {
    return MirrorProcess.start(options, wallNanos, progress);
  }

  @Override
  public void allowNewArchive(Path folder) {
    Path owned = Files.exists(folder) ? folder : folder.toAbsolutePath().getParent();
    try (NewFiles created = NewFiles.in(owned, folder)) {
      NewArchive.allow(folder);
    }
  }

  @Override
  public Optional<UUID> group(Path data) {
    return GroupIdentity.read(FileAccess.standard(), new NodeFolder(data).identity())
        .map(GroupIdentity::id);
  }

  @Override
  public RebuildReport rebuildSurvivor(RebuildOptions options, VerifyProgress progress) {
    return recoverFromOneSource(
        options.data(),
        options.config(),
        options.consent(),
        progress,
        recovery -> new Rebuild(recovery).fromSurvivor(options));
  }

  @Override
  public RebuildReport rebuild(RebuildOptions options, VerifyProgress progress) {
    return recoverFromOneSource(
        options.data(),
        options.config(),
        options.consent(),
        progress,
        recovery -> new Rebuild(recovery).fromJournal(options));
  }
}
