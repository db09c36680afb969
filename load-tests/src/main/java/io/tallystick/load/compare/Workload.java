package io.tallystick.load.compare;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Workloads, defined by the number of transfers per request and the number of accounts. */
enum Workload {
  BATCHED_UNIFORM("bulk-uniform", 8_190, 10_000),
  BATCHED_HOT("bulk-hot-pair", 8_190, 2),
  SINGLE_UNIFORM("json-single", 1, 10_000),
  SINGLE_HOT("json-single", 1, 2),
  /** Three servers, of which two must have a transfer on disk; TLS with client certificates. */
  PRODUCTION_SINGLE("production-single", 1, 10_000);

  private final String scenario;
  private final int rows;
  private final int accounts;

  Workload(String scenario, int rows, int accounts) {
    this.scenario = scenario;
    this.rows = rows;
    this.accounts = accounts;
  }

  /** Its name on the command line, such as {@code batched-uniform}. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String title() {
    return String.format(
        Locale.ROOT,
        "%s, %s%s",
        batched() ? String.format(Locale.ROOT, "%,d a request", rows) : "one a request",
        hot() ? "one hot pair" : String.format(Locale.ROOT, "%,d accounts", accounts),
        replicated() ? ", three servers, TLS" : "");
  }

  /** The load driver's scenario. */
  String scenario() {
    return scenario;
  }

  /** Transfers per request or transaction. */
  int rows() {
    return rows;
  }

  /** Number of accounts, each used with equal probability. */
  int accounts() {
    return accounts;
  }

  boolean batched() {
    return rows > 1;
  }

  boolean replicated() {
    return this == PRODUCTION_SINGLE;
  }

  boolean hot() {
    return accounts == 2;
  }

  static Optional<Workload> of(String word) {
    return Arrays.stream(values()).filter(workload -> workload.word().equals(word)).findFirst();
  }
}
