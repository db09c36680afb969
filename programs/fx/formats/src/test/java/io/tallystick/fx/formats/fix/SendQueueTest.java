package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class SendQueueTest {
  private final List<String> events = new CopyOnWriteArrayList<>();

  private SendQueue.Outgoing message(String name) {
    return new SendQueue.Outgoing(() -> events.add(name), failure -> events.add(name + " failed"));
  }

  @Test
  void messagesThatArriveDuringAnFsyncWaitForTheNextAndShareIt() {
    Semaphore disk = new Semaphore(0);
    try (SendQueue queue =
        new SendQueue(
            () -> {
              disk.acquireUninterruptibly();
              events.add("fsync");
            })) {
      queue.sendLater(message("1"));
      await().until(disk::hasQueuedThreads);
      queue.sendLater(message("2"));
      queue.sendLater(message("3"));
      disk.release(10);
      await().until(() -> events.contains("3"));
      queue.sendNow(message("logout"));
      assertThat(events).containsExactly("fsync", "1", "fsync", "2", "3", "fsync", "logout");
    }
  }

  @Test
  void nothingIsSentAfterAFailedCommit() {
    try (SendQueue queue =
        new SendQueue(
            () -> {
              throw new IOException("disk full");
            })) {
      queue.sendLater(message("1"));
      queue.sendNow(message("2"));
      assertThat(events).containsExactly("1 failed", "2 failed");
    }
  }
}
