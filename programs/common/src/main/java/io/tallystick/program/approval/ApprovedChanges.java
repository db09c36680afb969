package io.tallystick.program.approval;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.event.ImportDropped;
import io.tallystick.program.event.ImportRequested;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.event.ImportResumed;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A server's work on approved requests that have stored their arguments, in the order of their
 * approvals.
 *
 * <p>A request's end is recorded after its change, so a crash in between, or a second server,
 * repeats the change. Not thread-safe.
 */
public final class ApprovedChanges {
  /** Between two rounds. */
  public static final Duration PAUSE = Duration.ofSeconds(2);

  /** Any other failure is not the request's fault, so the next round tries it again. */
  private static final Set<ErrorKind> REFUSALS =
      Set.of(ErrorKind.INVALID, ErrorKind.NOT_FOUND, ErrorKind.CONFLICT, ErrorKind.UNPROCESSABLE);

  private final Ledger ledger;
  private final ApprovedImports imports;
  private final Map<Subject, Change> changes;
  private final Results results;

  /** All approvals up to this time have ended, or are not for this server. */
  private long readNs;

  /** Does what the requester's command would do. A repeat must have no effect. */
  public interface Change {
    /**
     * @param approvals admit only the approved request
     * @throws TallystickException if the change is refused
     */
    void make(List<String> arguments, ImportApprovals approvals) throws IOException;
  }

  /** Receives the end of each request. */
  public interface Results {
    void done(ImportRequested request);

    void dropped(ImportRequested request, String reason);
  }

  public ApprovedChanges(Ledger ledger, Map<Subject, Change> changes, Results results) {
    this.ledger = ledger;
    this.imports = new ApprovedImports(ledger);
    this.changes = changes;
    this.results = results;
  }

  public void run() throws IOException {
    long newestNs = ledger.newestNs();
    if (newestNs <= readNs) {
      return;
    }
    long fromNs = Math.max(readNs + 1, newestNs - ApprovedImports.VALID.toNanos());
    for (Settled approval : imports.approvals(fromNs)) {
      ImportRequested request = ImportRequested.of(approval);
      if (changes.containsKey(request.subject())) {
        List<String> arguments = imports.arguments(request);
        if (!arguments.isEmpty() && !imports.hasEnded(request)) {
          carryOut(request, arguments);
        }
      }
    }
    readNs = newestNs;
  }

  private void carryOut(ImportRequested request, List<String> arguments) throws IOException {
    // The first refusal may come from a process that made the same change at the same moment.
    Optional<String> refusal =
        attempt(request, arguments).isEmpty() ? Optional.empty() : attempt(request, arguments);
    if (refusal.isEmpty()) {
      record(new ImportResumed(request).posting());
      results.done(request);
    } else {
      record(ImportDropped.because(refusal.get()).posting(request));
      results.dropped(request, refusal.get());
    }
  }

  /** Returns the reason if the change is refused. */
  private Optional<String> attempt(ImportRequested request, List<String> arguments)
      throws IOException {
    try {
      changes.get(request.subject()).make(arguments, new ImportApprovals(ledger, request));
      return Optional.empty();
    } catch (TallystickException e) {
      if (!REFUSALS.contains(e.kind())) {
        throw e;
      }
      return Optional.of(e.getMessage());
    }
  }

  private void record(Posting end) {
    new ImportApprovals(ledger).settles(List.of(end));
  }
}
