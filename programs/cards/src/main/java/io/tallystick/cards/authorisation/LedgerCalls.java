package io.tallystick.cards.authorisation;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An acceptor's access to the ledger. Calls may overtake each other, and a chain whose call has
 * failed may still settle later. Dependent stages must not block.
 */
public interface LedgerCalls {
  /** One result for each row, with the amounts that balancing rows have moved. */
  CompletableFuture<List<RowResult>> submit(List<Posting> chain);

  /** Runs a query on a thread that may wait for the ledger. */
  <T> CompletableFuture<T> read(Function<Ledger, T> query);
}
