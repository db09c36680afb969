package io.tallystick.node.survivor;

import io.tallystick.batch.BatchHead;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Describes where a survivor's history came from, and what it may lack. Pure.
 *
 * @param storedHeight where its segments ended
 * @param journalHeight where the history ended with the journal; empty if none was read
 * @param notedHeight how far the survivor knew the journal to reach; 0 if unknown
 * @param log empty if the folder had none
 * @param retiredOrigin the origin of the public log, if it must not sign again
 */
record SurvivorNotes(
    long storedHeight,
    OptionalLong journalHeight,
    long notedHeight,
    Optional<SurvivingLog.Taken> log,
    BatchHead head,
    boolean anyGuarded,
    Optional<String> retiredOrigin) {

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("The folder's segments ended at height " + storedHeight + ".");
    lines.add(journal());
    lines.add(
        log.map(SurvivorNotes::of)
            .orElse("The folder has no log: what only the log contained is missing."));
    lines.add(
        "Whatever the lost nodes settled after "
            + Instant.ofEpochSecond(0, head.stampNs())
            + " is missing, and its ids are free: callers must resend their transfers, and operators repeat"
            + " revocations of keys. If a lost node had an archive, check with verify --archive whether it reaches further.");
    lines.add("Programs pay nothing out until you confirm: docs/recovery.md, Resume pay-outs.");
    if (anyGuarded && journalHeight.isEmpty()) {
      lines.add(
          "Policies of guarded accounts that were kept in Cassandra were not checked. If it is lost, those"
              + " accounts cannot be debited until an operator sets their policies again.");
    }
    retiredOrigin.ifPresent(
        origin ->
            lines.add(
                "The public log "
                    + origin
                    + " may have signed missing records, so it signs nothing more:"
                    + " begin a new origin with log key new DIR --origin NAME."));
    lines.add(
        "This node is the only member now. Start it, then the others with empty folders; never start their old folders.");
    return lines;
  }

  private String journal() {
    String read =
        journalHeight.isPresent()
            ? "Batches taken from the journal: " + (journalHeight.getAsLong() - storedHeight) + "."
            : "No journal of this history was read: batches that only a journal has are missing.";
    return notedHeight > head.height()
        ? read + " The journal once reached height " + notedHeight + "."
        : read;
  }

  private static String of(SurvivingLog.Taken log) {
    return "Batches taken from the log: "
        + log.applied()
        + "."
        + (log.unconfirmed() == 0
            ? ""
            : " The node did not know yet whether the last "
                + log.unconfirmed()
                + " had settled; they have now, even where callers got outcome_unknown.")
        + (log.replaced() == 0
            ? ""
            : " Entries left out because another leader had replaced them: "
                + log.replaced()
                + ".");
  }
}
