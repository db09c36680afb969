package io.tallystick.storage.publiclog;

import io.tallystick.base.TallystickException;
import io.tallystick.storage.lifecycle.NodeFutures;
import io.tallystick.transparency.note.CheckpointText;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether the log may sign, by comparing checkpoints that it has signed with the history.
 * For a single thread, except {@link #fork}.
 */
final class ForkGuard {
  private static final Logger LOG = LoggerFactory.getLogger(ForkGuard.class);

  /** Timeout for the group's settled position, s. */
  private static final long BARRIER_S_MAX = 5;

  private final String origin;
  private final DurableFile file;
  private final StoredTree tree;
  private final LogHistory history;
  private final Deque<Evidence> unexamined = new ArrayDeque<>();
  private volatile Fork fork;

  /**
   * A checkpoint with the log's own signature.
   *
   * @param holder where it was found, such as "witness w"
   */
  record Evidence(String holder, SignedCheckpoint checkpoint) {}

  ForkGuard(Path folder, String origin, StoredTree tree, LogHistory history) {
    this.origin = origin;
    this.file = Fork.file(folder, origin);
    this.tree = tree;
    this.history = history;
    this.fork = file.read().map(Fork::read).orElse(null);
    review();
    fork().ifPresent(ForkGuard::report);
  }

  /** Why signing has stopped; empty if it has not. */
  Optional<Fork> fork() {
    return Optional.ofNullable(fork);
  }

  /** Nothing is signed until this checkpoint has been compared with the history. */
  void submit(Evidence evidence) {
    unexamined.add(evidence);
  }

  /** Examines the evidence. False after a fork, and while this replica may merely lag. */
  boolean allowsSigning() {
    while (fork == null && !unexamined.isEmpty()) {
      CheckpointText signed = unexamined.element().checkpoint().text();
      if (signed.size() > tree.size() && !hasEverythingSettled()) {
        return false;
      }
      Evidence evidence = unexamined.remove();
      if (tree.differsFrom(signed)) {
        store(provenBy(evidence));
      }
    }
    return fork == null;
  }

  /** A deposed leader may not know yet that its successor has settled and signed more. */
  private boolean hasEverythingSettled() {
    try {
      NodeFutures.await(history.sealedBarrier().get(), BARRIER_S_MAX, "the settled position");
      return true;
    } catch (TallystickException unknown) {
      LOG.debug("a checkpoint is ahead of this replica, which may lag", unknown);
      return false;
    }
  }

  private Fork provenBy(Evidence evidence) {
    CheckpointText signed = evidence.checkpoint().text();
    String why =
        evidence.holder()
            + " signed "
            + StoredTree.describe(signed)
            + ", but this history has "
            + tree.describeInsteadOf(signed);
    return new Fork(
        origin,
        why,
        history.epoch(),
        FormerLog.firstLost(signed, tree),
        Optional.of(evidence.checkpoint()));
  }

  /** Adopts another node's finding, so that no later leader signs. */
  void adopt(Fork found) {
    if (fork == null && found.origin().equals(origin) && found.appliesTo(tree, history.epoch())) {
      store(found);
    }
  }

  private void store(Fork found) {
    // Signing stops even if the write fails.
    fork = found;
    report(found);
    file.write(found.bytes());
  }

  private static void report(Fork found) {
    LOG.error("{} (docs/build/public-log.md)", found.state());
  }

  /** Discards the finding if the lost records are back. */
  void review() {
    if (fork != null && !fork.appliesTo(tree, history.epoch())) {
      file.remove();
      fork = null;
      LOG.info("the history contains everything that {} has signed again", origin);
    }
  }
}
