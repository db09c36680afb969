package io.tallystick.load.driver;

import io.tallystick.base.TallystickException;
import io.tallystick.baseline.ComparisonOptions;
import io.tallystick.baseline.Kind;
import io.tallystick.config.tls.ClientTls;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Command-line options of the load driver. */
public final class DriverOptions {
  /** The first unguarded account; all numbers have ten digits. */
  public static final long FIRST_ACCOUNT = 1_000_000_000L;

  /** The command of saved runs, before the scenario's name. */
  static final String KIND = "load ";

  private static final int SECONDS = 60;
  private static final int SECONDS_OF_STEP = 10;
  private static final double P99_MS_OF_BULK = 100;
  private static final double P99_MS_OF_SINGLES = 10;
  private static final double FIRST_RATE_OF_BULK = 40_000;
  private static final double FIRST_RATE_OF_SINGLES = 1_000;

  @Option(
      names = "--url",
      paramLabel = "URL",
      split = "\\s*,\\s*(?=https?://)",
      splitSynopsisLabel = ",",
      description =
          "Server to test, or several nodes separated by commas, which share the load (default: a"
              + " temporary node, which is removed with its data at the end).")
  public List<URI> urls = new ArrayList<>();

  @Option(
      names = "--scenario",
      defaultValue = "bulk-uniform",
      converter = ScenarioConverter.class,
      paramLabel = "NAME|FILE",
      description =
          "bulk-uniform, bulk-zipf, bulk-hot-pair, bulk-million-accounts,"
              + " bulk-ten-million-accounts, bulk-two-phase, bulk-escrow, bulk-linked, bulk-pvp,"
              + " json-single,"
              + " json-single-signed, json-bulk, client-single, client-combining,"
              + " guarded-single, read-mix, three-nodes, production-single, production-combining,"
              + " or a file"
              + " with the extension .conf (default: ${DEFAULT-VALUE}).")
  public Scenario scenario;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Measured seconds (default: 60; of each step of --find-capacity: 10).")
  public Integer seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Seconds of load before measuring (default: ${DEFAULT-VALUE}).")
  public int warmUpSeconds;

  @Option(
      names = "--connections",
      paramLabel = "N",
      description =
          "Connections, each with one request in flight (default: 4 in bulk, else 64; at most 1,000); with"
              + " the Java client, calls in flight (1,024 if it combines them).")
  public Integer connections;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Open model: transfers due per second on a fixed schedule; latency is measured from the"
              + " time at which a request was due. Without this option, the model is closed: each"
              + " connection sends a request after the previous response.")
  public Double rate;

  @Option(
      names = "--find-capacity",
      description =
          "Increase the rate of the open model in steps, starting at --rate, until p99 exceeds"
              + " --p99-ms; then narrow it down and report the bottleneck.")
  public boolean findCapacity;

  @Option(
      names = "--p99-ms",
      paramLabel = "MS",
      description = "Maximum p99 for --find-capacity (default: 100 in bulk, else 10).")
  public Double p99MsMax;

  @Option(
      names = "--rows",
      paramLabel = "N",
      description = "Transfers per request, 1 … 8190 (default: 8190 in bulk, else 1).")
  public Integer rows;

  @Option(
      names = "--accounts",
      paramLabel = "N",
      description = "Number of accounts (default: the scenario's).")
  public Long accounts;

  @Option(
      names = "--ids",
      paramLabel = "ORDER",
      defaultValue = "random",
      description = "random or ordered transfer ids (default: ${DEFAULT-VALUE}).")
  public Ids ids;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Seed of ids, accounts and amounts (default: random). Generators that load one ledger need different seeds.")
  public Long seed;

  @Option(
      names = "--ledger",
      paramLabel = "CODE",
      defaultValue = "EUR",
      description = "Ledger (${DEFAULT-VALUE}).")
  public String ledger;

  @Option(names = "--no-setup", description = "Use the existing ledger and accounts; create none.")
  public boolean noSetup;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key that signs every request. The accounts belong to its participant. Only an"
              + " operator's key can create a missing ledger.")
  public Path key;

  @Option(
      names = "--participant",
      paramLabel = "CODE",
      description =
          "The participant that owns the key; omit it for an operator's key. Required for binary records,"
              + " which contain that participant's account ids.")
  public String participant = "";

  @Option(
      names = "--tls",
      paramLabel = "DIR",
      description =
          "A folder for https with the trusted ca.crt, and optionally tls.crt and tls.key as client"
              + " certificate (default: the CAs of the JDK).")
  public Path tls;

  @Mixin public ComparisonOptions comparison = new ComparisonOptions();

  @Option(
      names = "--drain",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "Seconds to wait at the end for the journal to catch up (${DEFAULT-VALUE}).")
  public int drainSeconds;

  @Option(
      names = "--grace",
      paramLabel = "SECONDS",
      defaultValue = "30",
      description =
          "Seconds to wait for responses after the measured time, and for each request of the setup"
              + " (default: ${DEFAULT-VALUE}).")
  public int graceSeconds;

  @Option(
      names = "--server-pid",
      paramLabel = "PID",
      description =
          "Server process to measure (default: the one that listens on the first URL's port on this"
              + " machine).")
  public Long serverPid;

  @Option(names = "--json", description = "Write the figures to standard output as JSON.")
  public boolean json;

  @Option(names = "--report", paramLabel = "FILE", description = "Write an HTML page with charts.")
  public Path report;

  @Mixin TemporaryNodeOptions temporary = new TemporaryNodeOptions();

  @Option(
      names = "--by-certificate",
      description =
          "Authenticate by client certificate instead of signatures. Temporary nodes then use TLS;"
              + " with --url, the certificate is the one in --tls.")
  public boolean byCertificate;

  @Option(names = "--quiet", description = "Do not print progress every second.")
  public boolean quiet;

  public enum Ids {
    random,
    ordered
  }

  static final class ScenarioConverter implements ITypeConverter<Scenario> {
    @Override
    public Scenario convert(String value) {
      try {
        return ScenarioFile.read(value);
      } catch (TallystickException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  boolean bulk() {
    return rows() > 1;
  }

  int rows() {
    return rows == null ? scenario.rows() : rows;
  }

  long accounts() {
    return accounts == null ? scenario.accounts() : accounts;
  }

  int connections() {
    if (connections != null) {
      return connections;
    }
    return combines() ? 1_024 : bulk() ? 4 : 64;
  }

  boolean combines() {
    return scenario.encoding() == Scenario.Encoding.COMBINING_CLIENT;
  }

  int seconds() {
    return seconds == null ? (findCapacity ? SECONDS_OF_STEP : SECONDS) : seconds;
  }

  double p99MsMax() {
    return p99MsMax == null ? (bulk() ? P99_MS_OF_BULK : P99_MS_OF_SINGLES) : p99MsMax;
  }

  /** The first rate of a search, transfers due each second. */
  double firstRate() {
    return rate == null ? (bulk() ? FIRST_RATE_OF_BULK : FIRST_RATE_OF_SINGLES) : rate;
  }

  /** Requests due each second in the open model, including reads. */
  double requestsPerSecond() {
    return rate / rows() * 100 / (100 - scenario.readPercent());
  }

  /** Whether every request is signed. */
  boolean signed() {
    return !byCertificate && (temporary.signed || scenario.signed() || key != null);
  }

  /** Whether the nodes that a run without {@code --url} starts use TLS. */
  boolean startsWithTls() {
    return scenario.tls() || byCertificate;
  }

  /** Number of nodes that a run without {@code --url} starts. */
  int nodes() {
    return temporary.nodes == null ? scenario.nodes() : temporary.nodes;
  }

  boolean open() {
    return rate != null;
  }

  /** Whether the run starts its own nodes. */
  boolean startsNodes() {
    return urls.isEmpty();
  }

  boolean isSecure() {
    return "https".equals(urls.get(0).getScheme());
  }

  /** TLS settings for {@code --url}; null without TLS. */
  SSLContext certificates() {
    return isSecure()
        ? ClientTls.of(Optional.ofNullable(tls), Optional.empty(), Optional.empty())
        : null;
  }

  /** Identifies comparable runs. */
  Kind kind() {
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("connections", Integer.toString(connections()));
    parameters.put("rows", Integer.toString(rows()));
    parameters.put("accounts", Long.toString(accounts()));
    parameters.put("ids", ids.name());
    parameters.put("seconds", Integer.toString(seconds()));
    parameters.put("warm-up", Integer.toString(warmUpSeconds));
    parameters.put("signed", Boolean.toString(signed()));
    if (byCertificate) {
      parameters.put("by-certificate", "true");
    }
    if (open()) {
      parameters.put("rate", Double.toString(rate));
    }
    if (findCapacity) {
      parameters.put("find-capacity", "p99 " + p99MsMax() + " ms");
    }
    if (startsNodes()) {
      parameters.put("nodes", nodes() + (temporary.withoutCassandra ? " without Cassandra" : ""));
    }
    if (urls.size() > 1) {
      parameters.put("urls", Integer.toString(urls.size()));
    }
    if (temporary.spread) {
      parameters.put("spread", "true");
    }
    return new Kind(KIND + scenario.name(), parameters);
  }

  /** An error message for an option out of range, or null. */
  String problem() {
    return new OptionRules(this).problem();
  }
}
