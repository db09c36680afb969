package io.tallystick.storage.journal;

import static org.awaitility.Awaitility.await;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class JournalFollowerTest {
  @Test
  void aLeaderThatCannotStartAWriterIsStopped() throws Exception {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    try (JournalFollower journal =
        new JournalFollower(
            null,
            () -> true,
            new JournalReach(),
            new JournalDelays(),
            Optional.of(
                () -> {
                  throw new OutOfMemoryError("unable to create native thread");
                }),
            failure::set)) {
      journal.begin();
      await().until(() -> failure.get() != null);
    }
  }
}
