package io.tallystick.node.cluster;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.node.store.EpochFiles;
import io.tallystick.node.store.GroupIdentity;
import io.tallystick.node.store.NodeFolder;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's epoch with those of its peers. Two old folders that return after a rebuild
 * would be a majority of the old epoch and settle a second history, so a node that meets a later
 * epoch stops for good.
 */
final class EpochWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EpochWatch.class);
  private static final long CHECK_MS = 1_000;

  private final GroupIdentity own;
  private final EpochFiles files;
  private final Supplier<List<MemberMessage.IAm>> peers;
  private final ReplicaService service;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("epochs"));

  /**
   * @param peers queries the other nodes; omits those that do not respond
   */
  EpochWatch(
      GroupIdentity own,
      NodeFolder folder,
      Supplier<List<MemberMessage.IAm>> peers,
      ReplicaService service) {
    this.own = own;
    this.files = new EpochFiles(folder);
    this.peers = peers;
    this.service = service;
  }

  /**
   * Checks before this replica votes, and from then on in the background.
   *
   * @param superseded receives a later finding
   * @throws TallystickException DAMAGED, {@code history_newer_epoch}
   */
  void start(Consumer<TallystickException> superseded) {
    check();
    timer.scheduleWithFixedDelay(
        () -> {
          try {
            check();
          } catch (TallystickException finding) {
            superseded.accept(finding);
            timer.shutdown();
          } catch (RuntimeException problem) {
            LOG.warn("comparing epochs failed; retrying", problem);
          }
        },
        CHECK_MS,
        CHECK_MS,
        TimeUnit.MILLISECONDS);
  }

  private void check() {
    for (MemberMessage.IAm peer : peers.get()) {
      long epoch =
          peer.founding()
              .map(Founding::identity)
              .filter(theirs -> theirs.id().equals(own.id()))
              .map(GroupIdentity::epoch)
              .orElse(own.epoch());
      if (epoch > own.epoch()) {
        files.markSuperseded(own);
        throw files.superseded(own);
      }
      if (service.markOutdated(peer.from(), epoch < own.epoch())) {
        LOG.warn(
            "node {} has a folder of the earlier epoch {}: start it with an empty one",
            peer.from(),
            epoch);
      }
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
