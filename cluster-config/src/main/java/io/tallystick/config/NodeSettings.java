package io.tallystick.config;

import com.typesafe.config.Config;
import io.tallystick.base.TallystickException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * All settings of one node, read from {@code tallystick { … }} (tallystick.conf explains each) and
 * checked together.
 */
public record NodeSettings(
    Group group,
    Http http,
    Security security,
    Console console,
    LedgerLimit ledger,
    Ingress ingress,
    Commit commit,
    Log log,
    Cluster cluster,
    Accounts accounts,
    Forward forward,
    Gateway gateway,
    Agreement agreement,
    Store store,
    Archive archive,
    Journal journal,
    Cassandra cassandra,
    Clock clock,
    Start start) {

  /** The node's ledger group. */
  public record Group(String name) {}

  /**
   * HTTP settings; the port is an option of the command line.
   *
   * @param host interface to listen on
   * @param allowedHosts names accepted in {@code Host}, each with the node's own port or, written
   *     {@code NAME:PORT}, with that one; empty accepts every name
   * @param idleTimeoutMs connections without traffic are closed after this time
   * @param healthHost interface of the health port
   * @param healthPort port for health and metrics only, without TLS; 0: none
   * @param tls empty: plain HTTP
   */
  public record Http(
      String host,
      Set<String> allowedHosts,
      long requestTimeoutMs,
      long idleTimeoutMs,
      String healthHost,
      int healthPort,
      Optional<Tls> tls) {
    public Http {
      allowedHosts = Set.copyOf(allowedHosts);
    }

    /** Whether it is only reachable from this machine. */
    public boolean isLoopback() {
      return LOOPBACK.contains(host);
    }
  }

  /**
   * TLS for HTTP, from PEM files that are reloaded when they change.
   *
   * @param certificate the server's certificate and the intermediate ones
   * @param key its private key, PKCS #8
   * @param clientCa clients must present a certificate of one of these; empty requires none
   */
  public record Tls(Path certificate, Path key, Optional<Path> clientCa) {}

  /**
   * Authentication of requests.
   *
   * @param signed whether every request must be signed with a participant's key
   * @param modeMissing whether a new ledger requires a stated mode, and the settings state none
   * @param clientCertificates whether a client certificate with such a key replaces the signature
   * @param operatorKey public key of the first operator; empty for none
   * @param signatureAgeMaxMs maximum age of a signature's {@code created}, in milliseconds
   * @param signatureAheadMaxMs how far {@code created} may be ahead of this node's clock, in
   *     milliseconds
   * @param noncesMax maximum number of remembered nonces, over all keys
   * @param noncesPerKeyMax maximum number of remembered nonces of one key
   * @param signaturesWaitingMax maximum number of signatures waiting for verification
   */
  public record Security(
      boolean signed,
      boolean modeMissing,
      boolean clientCertificates,
      String operatorKey,
      long signatureAgeMaxMs,
      long signatureAheadMaxMs,
      int noncesMax,
      int noncesPerKeyMax,
      int signaturesWaitingMax) {}

  /**
   * The web console.
   *
   * @param title name of the system on each page; empty for none
   * @param colour of the band that shows the title, such as {@code red}
   */
  public record Console(String title, String colour) {}

  /**
   * Limits of the ledger's own state.
   *
   * @param pendingsMax empty to follow the heap
   */
  public record LedgerLimit(OptionalInt pendingsMax) {}

  /** Limits between callers and the log. */
  public record Ingress(
      int slots, long queuedBytesMax, int proposalsInFlightMax, long proposedBytesMax) {}

  /** Limits between the log and sealed batches. */
  public record Commit(int slots, int readsWaitingMax, int readsPerSlice, boolean spinning) {}

  /** The ordering log. */
  public record Log(
      long segmentBytes,
      long cacheBytes,
      long heartbeatMs,
      long electionTimeoutMinMs,
      long electionTimeoutMaxMs,
      Publication publication) {}

  /**
   * The public log (docs/build/public-log.md).
   *
   * @param origin its name; if empty, a single node creates one
   * @param keys files of the keys that sign checkpoints
   * @param witnesses a trust policy that names witnesses and their URLs; null for none
   * @param hasPublicTiles whether tiles are readable without authentication
   */
  public record Publication(
      String origin, List<Path> keys, Path witnesses, boolean hasPublicTiles) {
    public Publication {
      keys = List.copyOf(keys);
    }
  }

  /** Communication between the replicas of a group. */
  public record Cluster(
      int appendBytesMax,
      long followerWindowBytes,
      int followerWindowAppends,
      int promotionLagMax,
      int readBarrierTimeoutMs,
      long frameBytesMax,
      long largeFrameBytesMax,
      int largeFramesPooled,
      OptionalInt linkPort) {}

  /**
   * Limits of the actors of accounts.
   *
   * @param sharding whether an ordinary account has one actor in the cluster, or one on each node
   * @param singlesInFlightMax transfers in progress at the actor of an ordinary account
   * @param actorsMax such actors on this node
   * @param doorIdleMs time without use after which such an actor stops
   * @param chainsInFlightMax chains for which grants are being collected, on this node
   */
  public record Accounts(
      boolean sharding,
      int singlesInFlightMax,
      int actorsMax,
      long doorIdleMs,
      int chainsInFlightMax,
      Guarded guarded) {}

  /**
   * Limits for the actor of each guarded account.
   *
   * @param commandsWaitingMax commands waiting while it recovers, claims or writes
   * @param grantsMax grants whose outcome is not known yet
   * @param approvalsWaitingMax transfers and changes waiting for approvals
   * @param idleMs time without use after which it stops
   * @param lookIntervalMs interval between checks for expired items
   */
  public record Guarded(
      int commandsWaitingMax,
      int grantsMax,
      int approvalsWaitingMax,
      long idleMs,
      long lookIntervalMs) {}

  /** Requests forwarded to the leader. */
  public record Forward(int bodiesInFlightMax, long bytesInFlightMax, long leaderGraceMs) {}

  /**
   * How a node without a replica reaches ledger nodes over HTTP.
   *
   * @param ledgerUrls their URLs; if empty, they announce them over remoting
   * @param ca CAs of their certificates; empty if all use plain HTTP
   * @param startWaitMs how long a start waits for a ledger node before continuing without
   */
  public record Gateway(List<URI> ledgerUrls, Optional<Path> ca, long startWaitMs) {
    public Gateway {
      ledgerUrls = List.copyOf(ledgerUrls);
    }
  }

  /** The comparison of batches between replicas. */
  public record Agreement(long heartbeatMs, long noMajorityAfterMs) {}

  /**
   * Local files.
   *
   * @param hotBytes size beyond which old segment files leave for the archive; 0: none do
   */
  public record Store(
      int indexEntriesMax,
      long checkpointLogBytes,
      int checkpointPagesPerSlice,
      long freeBytesMin,
      int columnRecords,
      long recentBytes,
      long hotBytes) {}

  /**
   * The node's archive.
   *
   * @param folder empty for no archive
   * @param intervalMs longest time between packs while anything changes
   * @param verifyRequestsPerDay limit on the requests to the copy for rereading and for retries
   * @param copy {@code s3://bucket/prefix}; empty for no copy
   */
  public record Archive(
      Optional<Path> folder,
      long intervalMs,
      long verifyBytesPerSecond,
      long verifyRequestsPerDay,
      Optional<String> copy,
      S3 s3) {}

  /**
   * Access to S3. Checked only when it is used, since the environment may set it for other
   * programs.
   *
   * @param endpoint empty for that of AWS in the region
   * @param sessionToken empty unless the credentials are temporary
   * @param usesProviderChain whether the AWS SDK finds and refreshes the credentials instead
   */
  public record S3(
      String endpoint,
      String region,
      String accessKeyId,
      String secretAccessKey,
      String sessionToken,
      boolean usesProviderChain) {
    /** Without the secrets. */
    @Override
    public String toString() {
      return "S3 at " + (endpoint.isEmpty() ? "AWS" : endpoint) + " in " + region;
    }
  }

  /** Sizes of journal units and limits of the backlog. */
  public record Journal(
      long unitBytes, long unitAgeMaxMs, long backlogBytesMax, long startWaitMs) {}

  /**
   * The Cassandra for the journal, unless given on the command line.
   *
   * @param contactPoints {@code host:port}; empty if given on the command line
   * @param datacenter the local one; empty takes that of the contact points
   * @param replicas by data centre, for new keyspaces; empty: up to three in the local one
   */
  public record Cassandra(
      List<String> contactPoints,
      String datacenter,
      String keyspace,
      String entityKeyspace,
      Map<String, Integer> replicas) {
    public Cassandra {
      contactPoints = List.copyOf(contactPoints);
      replicas = Map.copyOf(replicas);
    }

    /** The replication of new keyspaces as a CQL map; empty for the default. */
    public Optional<String> replication() {
      if (replicas.isEmpty()) {
        return Optional.empty();
      }
      StringBuilder cql = new StringBuilder("{'class': 'NetworkTopologyStrategy'");
      new TreeMap<>(replicas)
          .forEach((name, count) -> cql.append(", '").append(name).append("': ").append(count));
      return Optional.of(cql.append('}').toString());
    }
  }

  /** The clock for timestamps. */
  public record Clock(long jumpMaxMs) {}

  /**
   * @param warmUpMs duration of the warm-up; 0 for none
   */
  public record Start(long warmUpMs) {}

  /** All settings with their defaults, on the class path. */
  static final String DEFAULTS_FILE = "tallystick.conf";

  /** All our settings are below this path. */
  static final String ROOT = "tallystick";

  static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "::1");

  /** The defaults, overridden by system properties. */
  public static NodeSettings defaults() {
    return NodeConfiguration.defaults().settings();
  }

  /**
   * @throws TallystickException {@code configuration_invalid}, listing every wrong value
   */
  public static NodeSettings of(Config root) {
    // The defaults refer to the environment.
    return NodeSettingsReader.read(root.resolve());
  }
}
