package io.tallystick.program.approval;

import io.tallystick.program.event.ImportDropped;
import io.tallystick.program.event.ImportRequested;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.event.ImportResumed;
import io.tallystick.program.event.ImportStored;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads the approved imports, and what became of them. */
public final class ApprovedImports {
  /** Older approvals have no task, and no server carries them out. Their commands still can. */
  static final Duration VALID = Duration.ofDays(7);

  /** After this time, a server that has not carried out a request is taken to be down. */
  private static final Duration SERVERS_TIME = Duration.ofMinutes(1);

  private final Ledger ledger;

  /**
   * An approved import that needs a person.
   *
   * @param refusal why the server dropped it; empty if no server has tried it
   * @param arguments as the request has stored them; empty for a file
   */
  public record Undone(ImportRequested request, Optional<String> refusal, List<String> arguments) {}

  public ApprovedImports(Ledger ledger) {
    this.ledger = ledger;
  }

  /** A change of one trade has a button, whose user would have to sign the reminder's end too. */
  static boolean hasReminder(ImportRequested request) {
    return request.subject() != Subject.TRADE_CHANGE;
  }

  /** The recent ones, oldest first. */
  public List<Undone> undone(Instant now) {
    List<Settled> approvals = approvals(nanos(now.minus(VALID)));
    if (approvals.isEmpty()) {
      return List.of();
    }
    // A rival may have been loaded while the request still waited.
    Query ends =
        Query.of(Codes.IMPORT_APPROVAL)
            .between(nanos(now.minus(VALID.multipliedBy(2))), Long.MAX_VALUE);
    List<ImportRequested> resumed =
        ledger.find(ends).stream()
            .flatMap(row -> ImportResumed.read(row).stream())
            .map(ImportResumed::request)
            .toList();
    List<Undone> undone = new ArrayList<>();
    for (Settled approval : approvals) {
      ImportRequested request = ImportRequested.of(approval);
      if (resumed.contains(request)) {
        continue;
      }
      Optional<Settled> dropped = ledger.find(ImportDropped.id(request));
      if (dropped.isPresent()) {
        if (!isRenewed(request, dropped.get(), approvals)) {
          undone.add(
              new Undone(
                  request,
                  ImportDropped.read(dropped.get()).map(ImportDropped::reason),
                  arguments(request)));
        }
      } else if (hasReminder(request)
          && resumed.stream().noneMatch(request::isEndedBy)
          && (now.isAfter(approval.time().plus(SERVERS_TIME)) || arguments(request).isEmpty())) {
        undone.add(new Undone(request, Optional.empty(), arguments(request)));
      }
    }
    return undone;
  }

  /** The requests that wait for approval, and the approved ones that a server has yet to end. */
  public List<ImportRequested> underWay(Subject subject) {
    // Read first, so that one which is approved meanwhile is not missed.
    List<ImportRequested> all = new ArrayList<>();
    ledger.awaitingApproval().stream()
        .filter(row -> row.code() == Codes.IMPORT_REQUEST)
        .forEach(row -> all.add(ImportRequested.of(row)));
    approvals(Math.max(0, ledger.newestNs() - VALID.toNanos()))
        .forEach(row -> all.add(ImportRequested.of(row)));
    return all.stream().filter(one -> one.subject() == subject && !hasEnded(one)).toList();
  }

  private static boolean isRenewed(
      ImportRequested request, Settled dropped, List<Settled> approvals) {
    return approvals.stream()
        .filter(later -> later.timestampNs() > dropped.timestampNs())
        .map(ImportRequested::of)
        .anyMatch(request::isRenewedBy);
  }

  private static long nanos(Instant time) {
    return TimeUnit.SECONDS.toNanos(Math.max(0, time.getEpochSecond()));
  }

  /**
   * Oldest first. One person can settle a transfer with this code, but not debit {@code control}.
   */
  List<Settled> approvals(long fromNs) {
    return ledger.find(Query.of(Codes.IMPORT_REQUEST).between(fromNs, Long.MAX_VALUE)).stream()
        .filter(row -> row.movement().equals(Ops.approval(SharedAccounts.ANCHORED)))
        .toList();
  }

  boolean hasEnded(ImportRequested request) {
    List<Id> ends = List.of(new ImportResumed(request).id(), ImportDropped.id(request));
    return ends.stream().anyMatch(id -> ledger.find(id).isPresent());
  }

  /** Empty for a file, and for a request of 0.8. */
  List<String> arguments(ImportRequested request) {
    List<String> arguments = new ArrayList<>();
    for (int part = 0; ; part++) {
      Optional<ImportStored> stored =
          ledger.find(ImportStored.id(request, part)).flatMap(ImportStored::read);
      if (stored.isEmpty()) {
        return arguments;
      }
      arguments.addAll(stored.get().arguments());
    }
  }
}
