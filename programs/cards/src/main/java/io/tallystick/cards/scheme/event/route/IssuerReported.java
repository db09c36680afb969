package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one acceptor has seen of an issuer since its previous report. Pages run in other processes,
 * and read it from the ledger.
 *
 * @param acceptor a number that the acceptor chose at its start
 * @param links those that are signed on now
 * @param answers approvals and declines; the latencies are theirs
 * @param address where the acceptor listens; may be empty
 */
public record IssuerReported(
    String issuer,
    int acceptor,
    int links,
    int answers,
    int declines,
    int timeOuts,
    int medianMs,
    int p99Ms,
    String address)
    implements Event {
  /** The {@code user_data_128} of all reports. */
  public static final Id TAG = new Ids().of("issuer-report");

  /** A change of an issuer's links is reported sooner. */
  public static final Duration EVERY = Duration.ofMinutes(1);

  private static final String WORD = "issuer";

  public static Optional<IssuerReported> read(TransferRow row) {
    return Fields.read(
        row,
        WORD,
        in ->
            new IssuerReported(
                in.text(),
                in.signed(),
                in.count(),
                in.count(),
                in.count(),
                in.count(),
                in.count(),
                in.count(),
                in.hasMore() ? in.text() : ""));
  }

  public Posting posting(Instant time) {
    Id id = new Ids().of("issuer-report/" + issuer + '/' + acceptor + '/' + time.toEpochMilli());
    return RouteAccounts.mark(RouteAccounts.STEPS, id, new UserData(TAG, 0, 0), this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(
        WORD,
        issuer,
        acceptor,
        links,
        answers,
        declines,
        timeOuts,
        medianMs,
        p99Ms,
        address.isEmpty() ? List.of() : address);
  }

  @Override
  public String text() {
    return "%s at one acceptor: links %d, answers %d, declines %d, time-outs %d, p99 latency %d ms"
        .formatted(issuer, links, answers, declines, timeOuts, p99Ms);
  }
}
