package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.log.DamagedSpot;
import io.tallystick.ordering.log.DiskLogFiles;
import io.tallystick.ordering.log.LogBeginning;
import io.tallystick.ordering.log.LogCopy;
import io.tallystick.ordering.log.SurveyedLog;
import io.tallystick.ordering.raft.HardState;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.persistence.journal.JournalPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the damaged log of a single node: sealed batches replace the damaged entries if they
 * contain all of them; otherwise the repair is refused. (A replica of a larger group would cut its
 * log and fetch the rest from the others, without a vote until it has caught up.)
 */
public final class LogHealing {

  private static final Logger LOG = LoggerFactory.getLogger(LogHealing.class);

  /** Maximum number of damaged places in a message. */
  private static final int SPOTS_TOLD_MAX = 5;

  private final NodeFolder folder;
  private final OrderingSettings ordering;
  private final GroupIdentity identity;
  private final LocalStore store;
  private final LogFolders folders;

  public LogHealing(
      NodeFolder folder, OrderingSettings ordering, GroupIdentity identity, LocalStore store) {
    this(folder, ordering, identity, store, FileAccess.standard());
  }

  /**
   * @param folders performs the changes on disk
   */
  public LogHealing(
      NodeFolder folder,
      OrderingSettings ordering,
      GroupIdentity identity,
      LocalStore store,
      FileAccess files) {
    this.folder = folder;
    this.ordering = ordering;
    this.identity = identity;
    this.store = store;
    this.folders = new LogFolders(folder, files);
  }

  /**
   * Replaces the damaged log by one that starts after the damage. The ledger is then at the start
   * of that log. The log must not be open.
   *
   * @param found why it could not be opened
   * @throws TallystickException DAMAGED, with place and remedy, if a settled batch may be lost;
   *     nothing has been changed then
   */
  public void heal(TallystickException found) {
    String healed;
    try {
      healed = writeHealed(found);
    } catch (IOException e) {
      throw StorageFailure.writing(folder.log(), e);
    }
    Path aside = folders.replace(healed);
    LOG.warn("the ordering log was repaired: {}; the damaged files are kept in {}", healed, aside);
  }

  private String writeHealed(TallystickException found) throws IOException {
    try (DiskLogFiles files = DiskLogFiles.open(folder.log());
        SurveyedLog survey = SurveyedLog.of(files, ordering.owner(), store.settledEntries())) {
      if (survey.spots().isEmpty()) {
        throw found;
      }
      requireAlone(survey);
      HealDecision.Covered covered = decide(survey);
      store.replayStored(covered.firstIndex() - 1);
      store.store().forceAll();
      long kept = copy(survey, covered);
      return told(survey, covered, kept);
    }
  }

  private void requireAlone(SurveyedLog survey) {
    Membership alone = ordering.initialMembers();
    for (Membership members : survey.memberships()) {
      if (!members.hasMembersOf(alone)) {
        throw refusal(survey, "the log contains members other than this node: " + members);
      }
    }
    if (survey.truncated()) {
      throw refusal(survey, "entries were cut off in it, which never happens in a group of one");
    }
  }

  private HealDecision.Covered decide(SurveyedLog survey) {
    HealDecision decision =
        new HealDecision(store.newestBatch(), identity.termBase(), survey.endOfDamage());
    survey.forEachWhole(decision::next);
    HealDecision.Outcome outcome = decision.outcome();
    if (outcome instanceof HealDecision.Lost lost) {
      throw refusal(survey, lost.why());
    }
    return (HealDecision.Covered) outcome;
  }

  private long copy(SurveyedLog survey, HealDecision.Covered covered) throws IOException {
    HardState newest = survey.hardState();
    long term = Math.max(newest.term(), covered.lastTerm());
    long commit =
        Math.max(covered.firstIndex() - 1, Math.min(newest.commit(), covered.lastIndex()));
    LogBeginning start =
        new LogBeginning(
            covered.firstIndex(),
            covered.previousTerm(),
            new HardState(term, term == newest.term() ? newest.vote() : null, commit),
            newestMembers(survey));
    try (DiskLogFiles target = DiskLogFiles.open(folders.begin())) {
      return LogCopy.write(survey, target, ordering.log(), ordering.owner(), start);
    }
  }

  /** The original members, with everyone who has left. */
  private Membership newestMembers(SurveyedLog survey) {
    List<Membership> known = survey.memberships();
    return known.isEmpty() ? ordering.initialMembers() : known.get(known.size() - 1);
  }

  private String told(SurveyedLog survey, HealDecision.Covered covered, long kept) {
    return places(survey.spots())
        + " replaced by the sealed batches up to height "
        + store.store().lastHeight()
        + "; the log now starts with entry "
        + covered.firstIndex()
        + " and keeps "
        + kept
        + " entries";
  }

  private TallystickException refusal(SurveyedLog survey, String why) {
    long height = store.newestBatch().map(BatchHeader::height).orElse(0L);
    String journalled =
        JournalPosition.noted(folder.journalPosition())
            .map(position -> "height " + position.height())
            .orElse("an unknown height");
    return OrderingError.ORDERING_LOG_DAMAGED.error(
        "ordering log damaged in "
            + folder.log()
            + ": "
            + places(survey.spots())
            + ". The sealed batches end at height "
            + height
            + " and do not cover the damage: "
            + why
            + ". Settled batches after height "
            + height
            + " may be lost. Do not change the data folder; run recover. The journal reaches "
            + journalled
            + " as far as this node knows");
  }

  private static String places(List<DamagedSpot> spots) {
    String told =
        spots.stream()
            .limit(SPOTS_TOLD_MAX)
            .map(DamagedSpot::toString)
            .collect(Collectors.joining("; "));
    int more = spots.size() - SPOTS_TOLD_MAX;
    return more > 0 ? told + "; and " + more + " more places" : told;
  }

  /** The damage behind a failed opening; empty if it cannot be repaired. */
  public static Optional<TallystickException> damage(Throwable problem) {
    return problem instanceof TallystickException known
            && known.is(OrderingError.ORDERING_LOG_DAMAGED)
        ? Optional.of(known)
        : Optional.empty();
  }
}
