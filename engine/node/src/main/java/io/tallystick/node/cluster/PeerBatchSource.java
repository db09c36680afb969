package io.tallystick.node.cluster;

import io.tallystick.base.CommonError;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.node.error.NodeError;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads the history from other nodes in chunks. The next chunk is requested while the current one
 * is processed, so at most two are in memory. If a node is lost or restarts, the next one is used.
 * The data is not trusted: the reader must verify it.
 */
public final class PeerBatchSource implements SealedBatchSource {
  /** Requested size of a chunk; a single batch may be larger. */
  public static final int CHUNK_BYTES = 1 << 20;

  /** Timeout for a node's response, ms. */
  static final long ANSWER_MS = 10_000;

  /** Number of attempts for the same batches: half a minute if nodes refuse immediately. */
  static final int TRIES_MAX = 60;

  /** Pause before the next attempt, ms, since a starting node refuses immediately. */
  static final long PAUSE_MS = 500;

  private final MemberLink link;
  private final int self;
  private final List<Integer> peers;
  private final long lastHeight;
  private int peer;
  private String refusal = "";
  private long asked;
  private CompletableFuture<MemberMessage.Batches> next;
  private MemberMessage.Batches chunk;
  private int batch;
  private int offset;
  private long bytes;

  /**
   * Reads the batches after {@code afterHeight} up to {@code lastHeight}.
   *
   * @param peers nodes to use, in order; at least one
   */
  public PeerBatchSource(
      MemberLink link, int self, List<Integer> peers, long afterHeight, long lastHeight) {
    this.link = link;
    this.self = self;
    this.peers = List.copyOf(peers);
    this.peer = this.peers.get(0);
    this.asked = afterHeight;
    this.lastHeight = lastHeight;
  }

  @Override
  public Optional<SourcedBatch> next() {
    if (chunk == null || batch == chunk.lengths().length) {
      if (asked >= lastHeight) {
        return Optional.empty();
      }
      take();
    }
    int length = chunk.lengths()[batch];
    SourcedBatch sourced = new SourcedBatch(chunk.bytes(), offset, length, place(), offset);
    batch++;
    offset += length;
    bytes += length;
    return Optional.of(sourced);
  }

  private void take() {
    CompletableFuture<MemberMessage.Batches> awaited = next == null ? request() : next;
    for (int tries = 1; !goesOn(awaited); tries++) {
      if (tries == TRIES_MAX) {
        throw NodeError.PEER_SILENT.retry(
            "the nodes " + peers + " supplied no batch after height " + asked + ": " + refusal,
            ANSWER_MS);
      }
      peer = peers.get(tries % peers.size());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
      awaited = request();
    }
    batch = 0;
    offset = 0;
    asked += chunk.lengths().length;
    next = asked < lastHeight ? request() : null;
  }

  /** Whether a response contains the next batch; if so, it becomes the current chunk. */
  private boolean goesOn(CompletableFuture<MemberMessage.Batches> awaited) {
    try {
      MemberMessage.Batches given = awaited.get(2 * ANSWER_MS, TimeUnit.MILLISECONDS);
      if (given.lengths().length > 0 && given.firstHeight() == asked + 1) {
        chunk = given;
        return true;
      }
      refusal = "node " + given.from() + " does not have it";
    } catch (ExecutionException | TimeoutException problem) {
      refusal = problem.toString();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw CommonError.INTERRUPTED.error("interrupted while fetching batches", stop);
    }
    return false;
  }

  private CompletableFuture<MemberMessage.Batches> request() {
    long after = asked;
    return link.ask(
            peer,
            MemberMessage.Batches.class,
            number -> new MemberMessage.WantBatches(self, number, after, CHUNK_BYTES),
            ANSWER_MS)
        .toCompletableFuture();
  }

  @Override
  public String place() {
    return "node " + peer;
  }

  @Override
  public long placeOffset() {
    return offset;
  }

  public long bytes() {
    return bytes;
  }
}
