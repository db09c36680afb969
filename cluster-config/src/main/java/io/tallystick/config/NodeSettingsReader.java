package io.tallystick.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings.Accounts;
import io.tallystick.config.NodeSettings.Agreement;
import io.tallystick.config.NodeSettings.Cassandra;
import io.tallystick.config.NodeSettings.Clock;
import io.tallystick.config.NodeSettings.Cluster;
import io.tallystick.config.NodeSettings.Commit;
import io.tallystick.config.NodeSettings.Forward;
import io.tallystick.config.NodeSettings.Group;
import io.tallystick.config.NodeSettings.Guarded;
import io.tallystick.config.NodeSettings.Ingress;
import io.tallystick.config.NodeSettings.Journal;
import io.tallystick.config.NodeSettings.LedgerLimit;
import io.tallystick.config.NodeSettings.Log;
import io.tallystick.config.NodeSettings.Publication;
import io.tallystick.config.NodeSettings.Store;
import java.nio.file.Path;
import java.util.List;

/** Reads the settings of a node and checks them individually and together. */
final class NodeSettingsReader {
  private static final String KEYSPACE = "[a-z][a-z0-9_]{0,47}";
  private static final int REPLICAS_MAX = 9;

  /** Enough for the data that shares one fsync, 8 MiB, and a header. */
  private static final int LOG_SEGMENT_BYTES_MIN = 9 << 20;

  private static final int SECTOR_BYTES = 512;

  private NodeSettingsReader() {}

  /**
   * Reads all settings.
   *
   * @throws TallystickException {@code configuration_invalid}, listing every wrong value
   */
  static NodeSettings read(Config root) {
    Config config = root.getConfig(NodeSettings.ROOT);
    SettingsReader read = new SettingsReader(config);
    NodeSettings settings =
        new NodeSettings(
            new Group(read.text("group.name")),
            HttpSettings.http(read),
            SecuritySettings.security(read),
            ConsoleSettings.console(read),
            new LedgerLimit(read.numberOrAuto("ledger.pendings-max", 1, 100_000_000)),
            ingress(read),
            commit(read),
            log(read),
            cluster(read),
            accounts(read),
            new Forward(
                (int) read.number("forward.bodies-in-flight-max", 1, 16_384),
                read.bytes("forward.bytes-in-flight-max", 4 << 20, 4L << 30),
                read.durationMs("forward.leader-grace", 0, 60_000)),
            HttpSettings.gateway(read),
            new Agreement(
                read.durationMs("agreement.heartbeat", 10, 10_000),
                read.durationMs("agreement.no-majority-after", 100, 3_600_000)),
            store(read),
            ArchiveSettings.archive(read),
            journal(read),
            cassandra(read),
            new Clock(read.durationMs("clock.jump-max", 1_000, 86_400_000)),
            new NodeSettings.Start(read.durationMsOrOff("start.warm-up", 60_000)));
    check(read, settings);
    read.wrong(UnknownSettings.ofClassPath().in(config, ConfigFactory.systemProperties()));
    requireNone(read.wrong());
    return settings;
  }

  static void requireNone(List<String> wrong) {
    if (!wrong.isEmpty()) {
      throw CommonError.CONFIGURATION_INVALID.error(
          "the configuration is not valid: " + String.join("; ", wrong));
    }
  }

  private static void check(SettingsReader read, NodeSettings settings) {
    read.require(
        settings.agreement().noMajorityAfterMs() > settings.log().electionTimeoutMaxMs(),
        "tallystick.agreement.no-majority-after must be longer than tallystick.log.election-timeout-max");
    read.require(
        settings.log().segmentBytes() % SECTOR_BYTES == 0,
        "tallystick.log.segment-bytes must be a multiple of "
            + SECTOR_BYTES
            + " bytes; use MiB rather than MB");
    read.require(
        settings.log().electionTimeoutMinMs() >= 3 * settings.log().heartbeatMs(),
        "tallystick.log.election-timeout-min must be at least three heartbeats");
    read.require(
        settings.log().electionTimeoutMaxMs() > settings.log().electionTimeoutMinMs(),
        "tallystick.log.election-timeout-max must be above tallystick.log.election-timeout-min");
    read.require(
        settings.cluster().followerWindowBytes() >= settings.cluster().appendBytesMax(),
        "tallystick.cluster.follower-window-bytes must hold tallystick.cluster.append-bytes-max");
    read.require(
        settings.cluster().readBarrierTimeoutMs() >= settings.log().electionTimeoutMaxMs(),
        "tallystick.cluster.read-barrier-timeout must be at least tallystick.log.election-timeout-max");
    read.require(
        settings.cluster().largeFrameBytesMax() > settings.cluster().appendBytesMax(),
        "tallystick.cluster.large-frame-bytes-max must be above tallystick.cluster.append-bytes-max");
    read.require(
        settings.ingress().proposedBytesMax() <= settings.log().cacheBytes(),
        "tallystick.ingress.proposed-bytes-max must not exceed tallystick.log.cache-bytes; otherwise entries have to be"
            + " read back from disk");
    SecuritySettings.check(read, settings);
    read.require(
        settings.group().name().matches("[A-Za-z0-9-]{1,32}"),
        "tallystick.group.name must have 1 to 32 characters of A-Z a-z 0-9 -");
  }

  private static Ingress ingress(SettingsReader read) {
    return new Ingress(
        read.powerOfTwo("ingress.slots", 16, 1 << 20),
        read.bytes("ingress.queued-bytes-max", 4 << 20, 4L << 30),
        (int) read.number("ingress.proposals-in-flight-max", 1, 64),
        read.bytes("ingress.proposed-bytes-max", 2 << 20, 256 << 20));
  }

  private static Commit commit(SettingsReader read) {
    return new Commit(
        read.powerOfTwo("commit.slots", 4, 64),
        (int) read.number("commit.reads-waiting-max", 1, 1_000_000),
        (int) read.number("commit.reads-per-slice", 1, 100_000),
        read.oneOf("commit.wait", "parking", "spinning").equals("spinning"));
  }

  private static Log log(SettingsReader read) {
    return new Log(
        read.bytes("log.segment-bytes", LOG_SEGMENT_BYTES_MIN, 1L << 30),
        read.bytes("log.cache-bytes", 4 << 20, 4L << 30),
        read.durationMs("log.heartbeat", 10, 10_000),
        read.durationMs("log.election-timeout-min", 50, 60_000),
        read.durationMs("log.election-timeout-max", 50, 60_000),
        publication(read));
  }

  private static Cluster cluster(SettingsReader read) {
    return new Cluster(
        (int) read.bytes("cluster.append-bytes-max", 64 << 10, 64 << 20),
        read.bytes("cluster.follower-window-bytes", 4 << 20, 1L << 30),
        (int) read.number("cluster.follower-window-appends", 1, 500),
        (int) read.number("cluster.promotion-lag-max", 0, 1_000_000),
        (int) read.durationMs("cluster.read-barrier-timeout", 100, 600_000),
        read.bytes("cluster.frame-bytes-max", 192 << 10, 16 << 20),
        read.bytes("cluster.large-frame-bytes-max", 1 << 20, 256 << 20),
        (int) read.number("cluster.large-frames-pooled", 1, 256),
        read.numberOrAuto("cluster.link-port", 1, 65_535));
  }

  private static Store store(SettingsReader read) {
    return new Store(
        read.powerOfTwo("store.index-entries-max", 1 << 16, 1 << 26),
        read.bytes("store.checkpoint-log-bytes", 1 << 20, 16L << 30),
        (int) read.number("store.checkpoint-pages-per-slice", 1, 1 << 20),
        read.bytes("store.free-bytes-min", 0, 1L << 40),
        (int) read.number("store.column-records", 1 << 10, 1 << 21),
        read.bytes("store.recent-bytes", 0, 4L << 30),
        read.bytes("store.hot-bytes", 0, 1L << 50));
  }

  private static Journal journal(SettingsReader read) {
    return new Journal(
        read.bytes("journal.unit-bytes", 1 << 10, 4 << 20),
        read.durationMs("journal.unit-age-max", 1, 60_000),
        read.bytes("journal.backlog-bytes-max", 16 << 20, 1L << 44),
        read.durationMs("journal.start-wait", 1, 600_000));
  }

  private static Accounts accounts(SettingsReader read) {
    Accounts accounts =
        new Accounts(
            read.flag("accounts.sharding"),
            (int) read.number("accounts.singles-in-flight-max", 1, 1 << 20),
            (int) read.number("accounts.actors-max", 1_024, 1 << 24),
            read.durationMs("accounts.door-idle", 1_000, 86_400_000),
            (int) read.number("accounts.chains-in-flight-max", 1, 8_192),
            new Guarded(
                (int) read.number("accounts.guarded.commands-waiting-max", 1, 1 << 16),
                (int) read.number("accounts.guarded.grants-max", 1, 8_192),
                (int) read.number("accounts.guarded.approvals-waiting-max", 1, 512),
                read.durationMs("accounts.guarded.idle", 1_000, 86_400_000),
                read.durationMs("accounts.guarded.look-interval", 10, 60_000)));
    read.require(
        accounts.guarded().lookIntervalMs() <= accounts.guarded().idleMs(),
        "tallystick.accounts.guarded.look-interval must not exceed tallystick.accounts.guarded.idle");
    return accounts;
  }

  private static Cassandra cassandra(SettingsReader read) {
    Cassandra cassandra =
        new Cassandra(
            read.texts("cassandra.contact-points", ".+:[0-9]{1,5}", "HOST:PORT"),
            read.text("cassandra.datacenter", "[A-Za-z0-9_-]{0,48}", "a data centre's name"),
            read.text("cassandra.keyspace", KEYSPACE, "a keyspace name in lower case"),
            read.text("cassandra.entity-keyspace", KEYSPACE, "a keyspace name in lower case"),
            read.numbers("cassandra.replicas", "[A-Za-z0-9_-]{1,48}", 1, REPLICAS_MAX));
    read.require(
        cassandra.replicas().isEmpty() || !cassandra.datacenter().isEmpty(),
        "tallystick.cassandra.datacenter must be set if tallystick.cassandra.replicas is set");
    read.require(
        cassandra.replicas().isEmpty()
            || cassandra.datacenter().isEmpty()
            || cassandra.replicas().containsKey(cassandra.datacenter()),
        "tallystick.cassandra.replicas must contain the local data centre tallystick.cassandra.datacenter = \""
            + cassandra.datacenter()
            + "\": writes wait for a majority of its replicas");
    return cassandra;
  }

  private static Publication publication(SettingsReader read) {
    String origin = read.text("log.origin", "[^ +]{0,100}", "a name without spaces and +");
    List<Path> keys = read.files("log.keys");
    read.require(
        origin.isEmpty() == keys.isEmpty(),
        "tallystick.log.origin and tallystick.log.keys must be set together: the log's name, and the files of its keys");
    return new Publication(origin, keys, read.file("log.witnesses"), read.flag("log.public-tiles"));
  }
}
