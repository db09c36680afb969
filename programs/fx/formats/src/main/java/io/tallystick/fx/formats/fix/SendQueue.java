package io.tallystick.fx.formats.fix;

import io.tallystick.base.DaemonThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Holds a session's outgoing messages back until its store is durable. Otherwise a bank could see a
 * sequence number that the next server uses again. Waiting messages share one fsync. Thread-safe.
 */
final class SendQueue implements AutoCloseable {
  /** At this many messages the sender waits for the disk itself. */
  private static final int WAITING_MAX = 1_000;

  private final Commit commit;
  private final BlockingQueue<Outgoing> waiting = new LinkedBlockingQueue<>();

  /** One pending flush covers all messages, so further ones are discarded. */
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          new DaemonThreads("fix-send"),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Makes everything durable that the session has stored. */
  interface Commit {
    void run() throws IOException;
  }

  /** A stored message. Exactly one of its actions runs, in the order of the messages. */
  record Outgoing(Runnable send, Consumer<IOException> fail) {}

  SendQueue(Commit commit) {
    this.commit = commit;
  }

  /** Returns without waiting for the disk, so that the desk's thread can serve other sessions. */
  void sendLater(Outgoing message) {
    waiting.add(message);
    if (waiting.size() >= WAITING_MAX) {
      flush();
    } else {
      thread.execute(this::flush);
    }
  }

  void sendNow(Outgoing message) {
    waiting.add(message);
    flush();
  }

  private synchronized void flush() {
    List<Outgoing> stored = new ArrayList<>();
    if (waiting.drainTo(stored) == 0) {
      return;
    }
    try {
      commit.run();
      stored.forEach(message -> message.send.run());
    } catch (IOException e) {
      stored.forEach(message -> message.fail.accept(e));
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
