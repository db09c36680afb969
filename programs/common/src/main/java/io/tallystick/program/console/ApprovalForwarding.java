package io.tallystick.program.console;

import com.sun.net.httpserver.Headers;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Reply;
import io.tallystick.program.ledger.Ops;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Passes a tab's requests about approvals to the ledger, with the tab's own signature and no other.
 */
final class ApprovalForwarding {
  static final String PREFIX = "/v1/";

  private static final String CONTROL = "/v1/accounts/" + Ops.CONTROL;
  private static final Pattern READS =
      Pattern.compile(
          "/v1/ledgers|" + CONTROL + "(/approvals)?|/v1/(accounts|transfers)/0x[0-9a-f]{32}");
  private static final Pattern DECISIONS =
      Pattern.compile(CONTROL + "/(approvals|declines)/0x[0-9a-f]{32}");
  private static final List<String> SIGNATURE =
      List.of("Signature-Input", "Signature", "Content-Digest");

  /** Below the 15 s after which a page gives up. */
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  private final ApiClient ledger;

  ApprovalForwarding(ApiClient ledger) {
    this.ledger = ledger;
  }

  /**
   * Returns the ledger's response.
   *
   * @param body of a POST; empty for a GET
   */
  Reply send(URI target, Headers fields, Optional<byte[]> body) {
    if (!(body.isEmpty() ? READS : DECISIONS).matcher(target.getRawPath()).matches()) {
      throw ConsolePage.notFound("such page");
    }
    String query = target.getRawQuery() == null ? "" : '?' + target.getRawQuery();
    Map<String, String> passed = new HashMap<>();
    SIGNATURE.stream()
        .filter(fields::containsKey)
        .forEach(name -> passed.put(name, fields.getFirst(name)));
    body.ifPresent(bytes -> passed.put("Content-Type", "application/json"));
    return LedgerRequests.forward(ledger, target.getRawPath() + query, passed, body, TIMEOUT);
  }
}
