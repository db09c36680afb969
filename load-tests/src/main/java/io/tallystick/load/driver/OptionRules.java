package io.tallystick.load.driver;

import io.tallystick.load.http.ServerAddress;
import io.tallystick.settlement.Body;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Checks the ranges and combinations of the load driver's options. */
final class OptionRules {
  private static final int PORT_MAX = 65_535;
  private static final double RATE_MAX = 1e9;

  private final DriverOptions options;

  OptionRules(DriverOptions options) {
    this.options = options;
  }

  private static boolean isPort(int port) {
    return port >= 1 && port <= PORT_MAX;
  }

  private static boolean isInFolder(Path file) {
    return file.getParent() != null && Files.isDirectory(file.getParent());
  }

  private String serverProblem() {
    if (options.nodes() != 1 && options.nodes() != 3) {
      return "--nodes must be 1 or 3";
    }
    if (options.byCertificate
        && (options.temporary.signed
            || options.key != null
            || (!options.startsNodes() && options.tls == null))) {
      return "--by-certificate replaces --signed and --key; with --url it requires --tls";
    }
    if (options.startsNodes()) {
      return options.key == null && options.serverPid == null
          ? options.temporary.problem(options.nodes())
          : "--key and --server-pid require --url; for a temporary node use --signed";
    }
    for (URI url : options.urls) {
      boolean http = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      if (url.getHost() == null || !http || !isPort(ServerAddress.port(url))) {
        return "--url must be http://HOST:PORT or https://HOST:PORT, the port 1 … "
            + PORT_MAX
            + ", not "
            + url;
      }
      if (!url.getScheme().equals(options.urls.get(0).getScheme())) {
        return "--url must not mix http:// and https://";
      }
      if (options.urls.indexOf(url) != options.urls.lastIndexOf(url)) {
        return "--url names " + url + " twice";
      }
    }
    if (options.tls != null && !options.isSecure()) {
      return "--tls requires an address that starts with https://";
    }
    if (options.signed() && options.key == null) {
      return "--key must name the private key that signs the requests to --url";
    }
    return options.temporary.withoutCassandra || options.temporary.serve || options.nodes() != 1
        ? "--without-cassandra, --serve and several nodes are only for temporary nodes, not for --url"
        : options.temporary.problemWithUrl();
  }

  /** An error message for an option out of range, or null. */
  String problem() {
    String problem = serverProblem();
    if (problem != null) {
      return problem;
    }
    if (options.p99MsMax != null && !(options.findCapacity && options.p99MsMax > 0)) {
      return "--p99-ms must be above 0, and requires --find-capacity";
    }
    if (options.seconds() < 1 || options.warmUpSeconds < 0 || options.drainSeconds < 0) {
      return "--seconds must be 1 or more, --warm-up and --drain 0 or more";
    }
    if (options.graceSeconds < 1) {
      return "--grace must be 1 or more";
    }
    if (options.rows() < 1 || options.rows() > Body.ROWS_MAX) {
      return "--rows must be 1 … " + Body.ROWS_MAX;
    }
    if (options.scenario.shape() == Scenario.Shape.LINKED
        && options.rows() < options.scenario.chainRows()) {
      return "--rows must be "
          + options.scenario.chainRows()
          + " or more in "
          + options.scenario.name()
          + ", the length of its chains";
    }
    if (options.scenario.guarded() && options.rows() != 1) {
      return "--rows must be 1 for guarded accounts, whose actors accept single transfers only";
    }
    if (options.scenario.usesClient()
        && (options.rows() != 1
            || options.scenario.reads()
            || options.open()
            || options.findCapacity)) {
      return "the Java client sends single transfers as fast as they settle: no reads, --rows, --rate or --find-capacity";
    }
    if (options.scenario.reads() && options.signed()) {
      return "--key and --signed only sign transfers: they cannot be used for a scenario with"
          + " reads";
    }
    if (options.accounts() < 2 || options.accounts() > Scenario.ACCOUNTS_MAX) {
      return "--accounts must be 2 … 1000000000";
    }
    if (!options.participant.isEmpty() && options.accounts() > AccountIds.HASHED_MAX) {
      return "--accounts must be up to " + AccountIds.HASHED_MAX + " with --participant";
    }
    if (options.connections() < 1
        || options.connections() > (options.combines() ? 10_000 : 1_000)) {
      return "--connections must be 1 … " + (options.combines() ? 10_000 : 1_000);
    }
    if (options.report != null && !isInFolder(options.report.toAbsolutePath())) {
      return "--report requires a file in an existing folder, not " + options.report;
    }
    return options.rate != null && !(options.rate > 0 && options.rate <= RATE_MAX)
        ? String.format(Locale.ROOT, "--rate must be above 0 and up to %,.0f", RATE_MAX)
        : null;
  }
}
