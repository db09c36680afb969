package io.tallystick.api.endpoint.submission;

import io.tallystick.settlement.Views.MemberRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the participant that a row names, to tell whether the row has settled. */
@FunctionalInterface
public interface MemberLookup {
  /** For bodies without participants and keys. */
  MemberLookup NONE = code -> CompletableFuture.completedFuture(Optional.empty());

  /**
   * Called while rows are looked up, on any thread and possibly several times for a code. Must not
   * block.
   */
  CompletionStage<Optional<MemberRow>> find(String code);
}
