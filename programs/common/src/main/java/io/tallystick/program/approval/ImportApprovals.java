package io.tallystick.program.approval;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.ImportRequested;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.event.ImportResumed;
import io.tallystick.program.event.ImportStored;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.SharedAccounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Makes imports wait for the approvers of {@code control}, if it has any.
 *
 * <p>An import has two stages, since it may not fit into a chain. The command first requests the
 * approval of a digest. The second stage computes the digest again, finds the approval and imports.
 * For a file that is the repeated command. Any other request stores its arguments, from which
 * {@link ApprovedChanges} runs the same code. {@link RequestingLedger} handles declines and
 * expiries.
 */
public final class ImportApprovals {
  private static final String REPEAT =
      "This takes effect when the requester repeats the command after the approval.";

  private final Ledger ledger;

  /** The only request that a server may carry out; empty for a command. */
  private final Optional<ImportRequested> approved;

  /** Reads a file. */
  public interface Reader<T> {
    T read(Path file) throws IOException;
  }

  /** For a command, which requests the approvals that it lacks. */
  public ImportApprovals(Ledger ledger) {
    this.ledger = ledger;
    this.approved = Optional.empty();
  }

  /** Requests nothing, and throws {@code approval_outdated} for anything but this request. */
  ImportApprovals(Ledger ledger, ImportRequested approved) {
    this.ledger = ledger;
    this.approved = Optional.of(approved);
  }

  public boolean isRequired() {
    return isCarryingOut() || ledger.guardsImports();
  }

  /** Whether a server is carrying out a request that it has found approved. */
  public boolean isCarryingOut() {
    return approved.isPresent();
  }

  /**
   * Whether the rows of a file may be entered now. Otherwise their approval has been requested. The
   * caller must enter each row at most once, however often it is repeated.
   */
  public boolean admits(Subject subject, Supplier<ShownRows> rows) {
    if (!isRequired()) {
      return true;
    }
    ShownRows shown = rows.get();
    return resumes(subject, shown, shown.sentences());
  }

  /**
   * Imports a file, unless it has to wait for approval. An approved file is read from a private
   * copy, so that it cannot change after its digest was taken. Not for files with card numbers.
   *
   * @param show reads the rows as the import will, without booking anything
   * @return the import's result; empty while the request waits
   */
  public <T> Optional<T> importFile(
      Subject subject, Path file, Reader<ShownRows> show, Reader<T> importer) throws IOException {
    if (!isRequired()) {
      return Optional.of(importer.read(file));
    }
    try (PrivateCopy copy = new PrivateCopy(file)) {
      String sha256 = copy.fill();
      ShownRows shown = show.read(copy.path());
      List<String> lines = new ArrayList<>(shown.sentences());
      lines.add("The file has the SHA-256 " + sha256 + '.');
      return resumes(subject, shown, lines)
          ? Optional.of(importer.read(copy.path()))
          : Optional.empty();
    }
  }

  /**
   * Makes a change and returns its result, or nothing while it waits for approval.
   *
   * @param arguments from which a server can make the same call
   * @param change must have no effect if it is repeated
   */
  public <T> Optional<T> change(
      Subject subject, Supplier<ShownRows> rows, List<String> arguments, Supplier<T> change) {
    if (!isRequired()) {
      return Optional.of(change.get());
    }
    ShownRows shown = rows.get();
    ImportRequested request = requestOf(subject, shown, shown.sentences());
    return carryOut(request, headed(request, shown, shown.sentences()), arguments, change);
  }

  /**
   * Like {@link #change}, for a caller that has found approval {@linkplain #isRequired required}
   * and has stored the new texts.
   *
   * @param effects what the change means for limits and bank accounts
   */
  public <T> Optional<T> changeTables(
      Subject subject,
      List<TableChange> changes,
      List<String> effects,
      List<String> arguments,
      Supplier<T> load) {
    List<String> sentences = new ArrayList<>(effects);
    // Each table has its share, so that a long one cannot push another out of sight.
    changes.stream()
        .sorted(Comparator.comparing(TableChange::table))
        .forEach(
            change -> sentences.addAll(change.sentences(ShownRows.CHARS_MAX / changes.size())));
    SortedMap<String, Integer> numbers = new TreeMap<>();
    changes.forEach(change -> numbers.put(change.table(), change.number()));
    // The sentences contain each table's digest and the number of its change.
    ImportRequested request = ImportRequested.ofTables(subject, digest("", sentences), numbers);
    sentences.add(0, Evidence.summary(request.text()));
    return carryOut(request, sentences, arguments, load);
  }

  private static ImportRequested requestOf(Subject subject, ShownRows rows, List<String> lines) {
    return new ImportRequested(subject, digest(rows.digest(), lines), rows.summary());
  }

  /** The request's id covers only {@code lines}, so an approval that 0.8 requested still fits. */
  private static List<String> headed(ImportRequested request, ShownRows rows, List<String> lines) {
    ImportRequested counted =
        new ImportRequested(request.subject(), request.digest(), rows.countedSummary());
    List<String> all = new ArrayList<>(List.of(Evidence.summary(counted.text())));
    all.addAll(rows.warnings());
    all.addAll(lines);
    return all;
  }

  private static String digest(String contentDigest, List<String> lines) {
    return KeyedIds.hex(new KeyedIds("").digest(contentDigest + '\n' + String.join("\n", lines)));
  }

  /** Requests the import of a file. If it is approved, ends its reminder and returns true. */
  private boolean resumes(Subject subject, ShownRows rows, List<String> lines) {
    ImportRequested request = requestOf(subject, rows, lines);
    List<String> shown = headed(request, rows, lines);
    shown.add(REPEAT);
    boolean isApproved = isApproved(request, shown, List.of());
    if (isApproved) {
      settles(List.of(new ImportResumed(request).posting()));
    }
    return isApproved;
  }

  private <T> Optional<T> carryOut(
      ImportRequested request, List<String> lines, List<String> arguments, Supplier<T> change) {
    if (isCarryingOut()) {
      if (!approved.get().equals(request)) {
        throw ProgramError.APPROVAL_OUTDATED.error(
            "what it changes is no longer as the approver saw it");
      }
      return Optional.of(change.get());
    }
    if (!isApproved(request, lines, arguments)) {
      return Optional.empty();
    }
    T result = change.get();
    if (ApprovedImports.hasReminder(request)) {
      settles(List.of(new ImportResumed(request).posting()));
    }
    return Optional.of(result);
  }

  private boolean isApproved(ImportRequested request, List<String> lines, List<String> arguments) {
    Posting approval = request.posting();
    if (isGranted(approval)) {
      return true;
    }
    ledger.open(SharedAccounts.anchors());
    List<Posting> chain = new ArrayList<>(Evidence.ofLines(lines).on(List.of(approval)));
    chain.addAll(ImportStored.postings(request, arguments));
    List<Posting> linked = Ops.chain(chain);
    return !waitsWithOtherRows(linked) && settles(linked);
  }

  /**
   * A request of 0.8 has other rows, so the ledger would refuse this chain while that one waits.
   */
  private boolean waitsWithOtherRows(List<Posting> chain) {
    return ledger.requestState(chain) != RequestState.WAITING
        && ledger.awaitingApproval().stream()
            .anyMatch(row -> row.data().equals(chain.get(0).data()));
  }

  /** One person can settle another transfer under the same id, but cannot debit {@code control}. */
  private boolean isGranted(Posting approval) {
    return RequestingLedger.approval(ledger, approval.id())
        .filter(
            found ->
                found.code() == approval.code() && found.movement().equals(approval.movement()))
        .isPresent();
  }

  /** Returns false if the chain waits for approval, and throws if it is refused. */
  boolean settles(List<Posting> chain) {
    ChainResult answer = ChainResult.of(ledger.submit(chain).join());
    if (!answer.result().isSettled() && !answer.result().isWaiting()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          answer.code(),
          answer.is(Ops.NO_POLICY) ? Ops.POLICY_MISSING : "the ledger refused the request");
    }
    return answer.result().isSettled();
  }
}
