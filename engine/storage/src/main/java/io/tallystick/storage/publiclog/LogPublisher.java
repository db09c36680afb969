package io.tallystick.storage.publiclog;

import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.leader.Duty;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.publiclog.ForkGuard.Evidence;
import io.tallystick.storage.publiclog.StoredTree.Head;
import io.tallystick.storage.publiclog.WitnessCall.Answer;
import io.tallystick.transparency.log.Tile;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import io.tallystick.transparency.receipt.TrustPolicy.Witness;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the log. The leader signs a checkpoint every second in which the log has grown, and the
 * other nodes serve it. A checkpoint only covers records that a rebuild would restore, so no leader
 * ever has to revoke another one's checkpoint.
 */
public final class LogPublisher implements PublicLog, Duty, AutoCloseable {
  static final String CHECKPOINT_FILE = "checkpoint";

  private static final Logger LOG = LoggerFactory.getLogger(LogPublisher.class);
  private static final long INTERVAL_MS = 1_000;

  private final List<NoteKey> keys;
  private final List<VerifierKey> verifiers;
  private final boolean hasPublicTiles;
  private final StoredTree tree;
  private final LogHistory history;
  private final ForkGuard guard;
  private final DurableFile file;
  private final FormerLog former;
  private final Witnesses witnesses;
  private final LogLink others;
  private final InstantSource clock;

  /** The only thread that makes decisions. */
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          work -> {
            Thread thread = new Thread(work, "public-log");
            thread.setDaemon(true);
            return thread;
          });

  private boolean leading;
  private volatile SignedCheckpoint newest;

  /** Whether the guard has received the last checkpoints of this node and of the witnesses. */
  private boolean inquired;

  /**
   * Settings of a published log.
   *
   * @param keys for signing, all with the origin as their name
   * @param witnesses with their URLs
   * @param hasPublicTiles whether tiles can be read without credentials
   */
  public record Terms(List<NoteKey> keys, List<Witness> witnesses, boolean hasPublicTiles) {}

  /**
   * @param folder for its own files
   * @param others the other ledger nodes
   */
  public LogPublisher(
      Terms terms, Path folder, LogHistory history, LogLink others, InstantSource clock) {
    this.keys = List.copyOf(terms.keys());
    this.hasPublicTiles = terms.hasPublicTiles();
    this.verifiers = keys.stream().map(NoteKey::verifier).toList();
    this.tree = new StoredTree(history.store());
    this.history = history;
    this.guard = new ForkGuard(folder, origin(), tree, history);
    this.file = new DurableFile(folder.resolve(CHECKPOINT_FILE));
    this.former = new FormerLog(folder, origin());
    this.witnesses = new Witnesses(terms.witnesses(), verifiers, tree, clock);
    this.others = others;
    this.clock = clock;
    file.read()
        .map(SignedNote::read)
        .map(SignedCheckpoint::of)
        .ifPresent(last -> resume(last, folder));
    timer.scheduleWithFixedDelay(
        () -> orLog(this::tick), INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    others.onReceived(this::receive);
  }

  private void resume(SignedCheckpoint last, Path folder) {
    if (last.text().origin().equals(origin())) {
      newest = last;
      witnesses.observe(last);
    } else {
      Optional<Fork> fork = Fork.file(folder, last.text().origin()).read().map(Fork::read);
      former.keep(last, fork.filter(found -> found.appliesTo(tree, history.epoch())), tree);
      LOG.info("the public log begins as {}{}", origin(), former.state());
    }
  }

  private String origin() {
    return keys.get(0).verifier().name();
  }

  private void inTurn(Runnable work) {
    try {
      timer.execute(() -> orLog(work));
    } catch (RejectedExecutionException closed) {
      LOG.debug("the public log is closed");
    }
  }

  private static void orLog(Runnable work) {
    try {
      work.run();
    } catch (TallystickException problem) {
      LOG.warn("the public log was not brought up to date: {}", problem.getMessage());
    } catch (RuntimeException problem) {
      LOG.error("the public log was not brought up to date", problem);
    }
  }

  @Override
  public void begin() {
    inTurn(
        () -> {
          leading = true;
          inquired = false;
          tick();
        });
  }

  @Override
  public void end() {
    inTurn(() -> leading = false);
  }

  private void tick() {
    former.review(tree);
    guard.review();
    if (!leading) {
      witnesses.clearProblems();
    } else if (guard.fork().isEmpty()) {
      lead();
    }
    // Followers send it too: the next leader may have been down when the fork was found.
    guard
        .fork()
        .ifPresent(
            fork -> {
              inquired = false;
              others.send(fork.bytes());
            });
  }

  private void lead() {
    if (!inquired) {
      // An older copy of this folder has forgotten checkpoints that witnesses remember.
      witnesses.inquire().forEach(guard::submit);
      if (newest != null) {
        guard.submit(new Evidence("the log", newest));
      }
      inquired = true;
    }
    if (guard.allowsSigning()) {
      advance();
      if (newest != null) {
        others.send(bytes(newest));
      }
    }
  }

  private static byte[] bytes(SignedCheckpoint checkpoint) {
    return checkpoint.note().write().getBytes(StandardCharsets.UTF_8);
  }

  /** Signs a checkpoint if there are new records, and otherwise completes the newest one. */
  private void advance() {
    long height = history.safeHeight().getAsLong();
    SignedCheckpoint last = newest;
    Head head = height == 0 ? null : tree.at(height);
    if (head != null && (last == null || head.size() > last.text().size())) {
      publish(sign(new CheckpointText(origin(), head.size(), head.root())));
    } else if (last != null && !verifiers.stream().allMatch(last::hasSignatureOf)) {
      SignedCheckpoint withNewKeys = sign(last.text());
      show(withNewKeys, withNewKeys.with(last.note().signatures()));
    } else if (last != null && witnesses.isRepeatDue(last.text())) {
      publish(last);
    }
  }

  private SignedCheckpoint sign(CheckpointText text) {
    long now = clock.instant().getEpochSecond();
    SignedNote note =
        new SignedNote(text.write(), keys.stream().map(key -> key.sign(text, now)).toList());
    SignedCheckpoint signed = new SignedCheckpoint(note, text);
    // Store it before a witness receives it: from then on, the log is committed to it.
    file.write(bytes(signed));
    return signed;
  }

  /** Publishes a checkpoint with the signatures that witnesses return within a second. */
  private void publish(SignedCheckpoint signed) {
    SignedCheckpoint witnessed = signed;
    for (Answer answer : witnesses.ask(signed, late -> addLate(signed, late), timer)) {
      answer.evidence().ifPresent(guard::submit);
      witnessed = witnessed.with(answer.signatures());
    }
    if (guard.allowsSigning()) {
      show(signed, witnessed);
    }
  }

  private void show(SignedCheckpoint written, SignedCheckpoint witnessed) {
    if (witnessed.note().signatures().size() > written.note().signatures().size()) {
      file.write(bytes(witnessed));
    }
    newest = witnessed;
  }

  private void addLate(SignedCheckpoint signed, Answer late) {
    orLog(
        () -> {
          SignedCheckpoint now = newest;
          if (leading) {
            late.evidence().ifPresent(guard::submit);
            if (guard.allowsSigning() && now != null && now.text().equals(signed.text())) {
              show(now, now.with(late.signatures()));
            }
          }
        });
  }

  private void receive(byte[] message) {
    inTurn(
        () -> {
          if (Fork.isIn(message)) {
            guard.adopt(Fork.read(message));
          } else {
            adopt(SignedCheckpoint.of(SignedNote.read(message)));
          }
        });
  }

  /** Adopts the leader's checkpoint. */
  private void adopt(SignedCheckpoint received) {
    SignedCheckpoint last = newest;
    boolean isNewer =
        last == null
            || received.text().size() > last.text().size()
            || (received.text().equals(last.text())
                && received.note().signatures().size() > last.note().signatures().size());
    if (!leading && isNewer && received.isSignedBy(verifiers)) {
      file.write(bytes(received));
      newest = received;
      witnesses.observe(received);
    }
  }

  @Override
  public Optional<String> checkpoint() {
    return Optional.ofNullable(newest).map(signed -> signed.note().write());
  }

  @Override
  public Optional<String> former() {
    return former.text();
  }

  @Override
  public String keys() {
    return keys.stream().map(key -> key.verifier() + "\n").collect(Collectors.joining());
  }

  @Override
  public Status status() {
    SignedCheckpoint now = newest;
    List<WitnessState> states = witnesses.states();
    Optional<Fork> fork = guard.fork();
    return new Status(
        fork.map(Fork::state).orElseGet(() -> describe(now, states)),
        now == null ? 0 : now.text().size(),
        fork.isPresent(),
        states);
  }

  private String describe(SignedCheckpoint now, List<WitnessState> states) {
    return (now == null
            ? "nothing signed yet"
            : "signed " + now.text().size() + " records as " + origin())
        + former.state()
        + states.stream()
            .filter(WitnessState::disputes)
            .map(
                one ->
                    "; %s: %s claims a fork without proof"
                        .formatted(StorageError.WITNESS_DISPUTES.code(), one.name()))
            .collect(Collectors.joining());
  }

  @Override
  public boolean hasPublicTiles() {
    return hasPublicTiles;
  }

  @Override
  public Optional<byte[]> hashes(Tile tile) {
    return isPublished(tile) ? Optional.of(tree.hashes(tile)) : Optional.empty();
  }

  @Override
  public Optional<byte[]> records(Tile tile) {
    return isPublished(tile) ? Optional.of(tree.entries(tile)) : Optional.empty();
  }

  /** A follower may lack records that the leader has already signed. */
  private boolean isPublished(Tile tile) {
    SignedCheckpoint now = newest;
    return now != null && tile.isWithin(Math.min(now.text().size(), tree.size()));
  }

  @Override
  public void close() throws InterruptedException {
    // An interrupt would close the file that the thread is using, so its turn may finish first.
    timer.shutdown();
    if (!timer.awaitTermination(2 * INTERVAL_MS, TimeUnit.MILLISECONDS)) {
      timer.shutdownNow();
      timer.awaitTermination(INTERVAL_MS, TimeUnit.MILLISECONDS);
    }
  }
}
