package io.tallystick.cards.authorisation.link;

import static io.tallystick.cards.authorisation.link.BatcherTest.assertEnded;

import io.tallystick.base.ErrorKind;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchedCallsTest {
  @Test
  void closingEndsTheReadsThatRunAndThoseThatWaitForAThread() {
    BatchedCalls calls =
        new BatchedCalls(
            InMemoryLedger.signed(transfer -> false), Runnable::run, new RequestLimit(() -> 0));
    CompletableFuture<String> response = new CompletableFuture<>();
    List<CompletableFuture<String>> reads =
        Stream.generate(() -> calls.read(ledger -> response.join()))
            .limit(BatchedCalls.READERS + 1)
            .toList();

    calls.close();
    response.complete("late");

    reads.forEach(read -> assertEnded(read, ErrorKind.UNAVAILABLE));
    assertEnded(calls.read(ledger -> "after the stop"), ErrorKind.UNAVAILABLE);
  }
}
