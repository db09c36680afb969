package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * One scenario through one route into a group.
 *
 * @param scenario of the load driver
 * @param way how requests reached the leader
 * @param repetition from 1
 * @param figures the load driver's JSON output
 */
record GatewayRun(String scenario, Way way, int repetition, JsonNode figures) {
  /** The process that clients send to. */
  enum Way {
    LEADER("the leader"),
    FOLLOWER("a follower"),
    MEMBER("a gateway with `--peers`"),
    RELAY("a gateway with `--ledger-url`");

    private final String words;

    Way(String words) {
      this.words = words;
    }

    String words() {
      return words;
    }
  }

  double settledPerSecond() {
    return figures.path("transfers_per_s").asDouble();
  }

  double p50Ms() {
    return figures.path("p50_ms").asDouble();
  }

  double p99Ms() {
    return figures.path("p99_ms").asDouble();
  }

  /** CPU time of that process per request. */
  double microsPerRequest() {
    return figures.path("server_cpu_us_per_request").asDouble();
  }
}
