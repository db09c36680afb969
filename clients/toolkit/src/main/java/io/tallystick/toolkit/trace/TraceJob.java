package io.tallystick.toolkit.trace;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Progress;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import java.time.Duration;
import java.util.List;

/**
 * Runs a {@link Tracer} against a server.
 *
 * @param retryFor for all requests but the first ones, which show whether a server is reachable
 */
public record TraceJob(LedgerClient client, Duration retryFor, Progress progress) {
  /** Code of a query that ends before its transfer settled. */
  public static final String UNTIL_TOO_EARLY = "until_too_early";

  public TraceView run(TraceQuery query) {
    PaymentReader.requireAuditor(client);
    JsonNode transfer = client.api().get("/v1/transfers/" + ApiClient.encode(query.transfer()));
    Payment origin = origin(query.transfer(), transfer);
    long finalNs = client.balances(List.of(origin.credit()), LedgerClient.NOW).timestampNs();
    long untilNs = Math.min(query.untilNs(), finalNs);
    if (untilNs < origin.timestampNs()) {
      throw ToolkitError.UNTIL_TOO_EARLY.error(
          "until precedes the transfer, which settled at "
              + Times.formatNanos(origin.timestampNs()));
    }
    return new TraceView(
        trace(origin, query.until(untilNs)),
        Ledgers.read(client.api()).ofAnswer(transfer),
        untilNs);
  }

  /** The transfer itself, or the post of a hold. */
  private static Payment origin(String id, JsonNode transfer) {
    return Payment.of(transfer)
        .or(() -> Payment.of(transfer.path("resolved_by")))
        .orElseThrow(
            () ->
                ToolkitError.TRACE_NOT_POSSIBLE
                    .as(ErrorKind.UNPROCESSABLE)
                    .error(
                        "Transfer "
                            + id
                            + " moved no money: it was refused, is for 0, is a void, or is a hold that was not posted."));
  }

  private Trace trace(Payment origin, TraceQuery query) {
    try (LedgerClient patient = client.with(options -> options.retryFor(retryFor));
        RemoteStatements statements =
            new RemoteStatements(
                patient,
                new PaymentReader(
                    patient.api(),
                    query.untilNs(),
                    query.transfersMax(),
                    read -> progress.update(() -> Quantities.count(read) + " transfers read")))) {
      return Tracer.trace(origin, query.hops(), statements);
    }
  }
}
