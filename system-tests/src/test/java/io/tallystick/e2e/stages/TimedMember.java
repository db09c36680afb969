package io.tallystick.e2e.stages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/**
 * A member that sends single transfers one after another, through each node in turn, and an
 * operator who reads {@code /metrics} before and after.
 */
final class TimedMember {
  /** Enough for every node to host about its share of their actors. */
  static final int ACCOUNTS = 60;

  private static final String STAGE = "tallystick_transfer_stage_seconds";
  private static final String REQUESTS = "tallystick_http_requests_seconds";
  private static final String SUBMISSIONS = "method=\"POST\",path=\"/v1/transfers\",status=\"2xx\"";

  private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":");

  private final SignedClient operator;
  private final SignedClient member;
  private final List<URI> nodes;
  private int sent;

  /** Creates the member and its accounts. */
  TimedMember(SignedClient operator, List<URI> nodes) throws Exception {
    this.operator = operator;
    this.nodes = nodes;
    SignedBanks banks = new SignedBanks(operator);
    member = banks.participant("bank", "submit", "read");
    banks.open(member);
    String accounts =
        IntStream.range(0, ACCOUNTS)
            .mapToObj("{\"id\":\"payer-%s\",\"ledger\":\"EUR\",\"code\":1}"::formatted)
            .collect(Collectors.joining(",", "[", "]"));
    assertThat(member.post("/v1/accounts", accounts).statusCode()).isEqualTo(200);
  }

  private HttpResponse<String> pay() throws Exception {
    String transfer = SignedBanks.transfer("t-" + sent, "payer-" + sent % ACCOUNTS, "main");
    HttpResponse<String> response =
        member.at(nodes.get(sent % nodes.size())).post("/v1/transfers", transfer);
    sent++;
    assertThat(response.body()).contains("\"result\":\"created\"");
    return response;
  }

  Means measure(int transfers) throws Exception {
    Scrape before = scrapeOnceAllAreRecorded();
    long startNanos = System.nanoTime();
    for (int i = 0; i < transfers; i++) {
      pay();
    }
    double callerMs = (System.nanoTime() - startNanos) / 1e6 / transfers;
    Scrape after = scrapeOnceAllAreRecorded();
    Map<String, Double> stageMs = new LinkedHashMap<>();
    for (String stage : Means.STAGES) {
      stageMs.put(stage, after.meanMsSince(before, STAGE, "stage=\"" + stage + "\""));
    }
    return new Means(stageMs, after.meanMsSince(before, REQUESTS, SUBMISSIONS), callerMs);
  }

  /** A node may record a request after it has sent the response. */
  private Scrape scrapeOnceAllAreRecorded() {
    return Awaitility.await()
        .until(this::scrape, all -> all.total(REQUESTS + "_count{" + SUBMISSIONS + "}") >= sent);
  }

  private Scrape scrape() throws Exception {
    List<String> lines = new ArrayList<>();
    for (URI node : nodes) {
      HttpResponse<String> metrics = operator.at(node).get("/metrics");
      assertThat(metrics.statusCode()).as(metrics.body()).isEqualTo(200);
      lines.addAll(metrics.body().lines().toList());
    }
    return new Scrape(lines);
  }

  /** The lines of all nodes' metrics. */
  private record Scrape(List<String> lines) {
    double total(String series) {
      return lines.stream()
          .filter(line -> line.startsWith(series + " "))
          .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
          .sum();
    }

    double meanMsSince(Scrape before, String timer, String labels) {
      String sum = timer + "_sum{" + labels + "}";
      String count = timer + "_count{" + labels + "}";
      double observations = total(count) - before.total(count);
      assertThat(observations).as(count).isPositive();
      return 1_000 * (total(sum) - before.total(sum)) / observations;
    }
  }

  /**
   * A transfer's response has a closed list of headers and fields, so that a time fails this check
   * whatever it is called. The documents that show the stages to operators must not do so here.
   */
  void assertSeesNoStageTimes() throws Exception {
    for (URI node : nodes) {
      HttpResponse<String> response = pay();
      assertThat(response.headers().map().keySet())
          .isSubsetOf("content-length", "content-type", "date", "tallystick-height");
      assertThat(FIELD.matcher(response.body()).results().map(field -> field.group(1)))
          .isSubsetOf("id", "result", "timestamp");
      for (String path : List.of("/metrics", "/v1/status", "/v1/activity")) {
        assertThat(member.at(node).get(path).body()).as(path).doesNotContain("stage", "log_fsync");
      }
    }
  }
}
