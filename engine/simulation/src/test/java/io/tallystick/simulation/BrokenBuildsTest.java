package io.tallystick.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.simulation.node.NodeBuild;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The simulation detects each classic mistake within a limited number of seeds. */
@ExtendWith(QuietNodes.class)
@Tag("ci")
class BrokenBuildsTest {
  private static final Logger LOG = LoggerFactory.getLogger(BrokenBuildsTest.class);

  /** Maximum number of seeds to detect a mistake. */
  private static final int SEEDS_MAX = 100;

  /** Faults that cause a change of leader while entries are being replicated. */
  private static final List<FaultKind> CHANGES_OF_LEADER =
      List.of(
          FaultKind.MESSAGE_LOSS,
          FaultKind.MESSAGE_DELAY,
          FaultKind.PARTITION,
          FaultKind.ISOLATED_NODE,
          FaultKind.ISOLATED_NODE,
          FaultKind.CRASH,
          FaultKind.CRASH_OF_ALL,
          FaultKind.SLOW_DISK);

  private static final String ORDER = "one order";
  private static final String LEADER = "one leader a term";
  private static final String COMPLETE = "a leader has everything that is settled";
  private static final String ACKNOWLEDGED = "acknowledged means there";
  private static final String ITSELF = "no node fails by itself";
  private static final String READS = "a read sees what was settled before it";

  private static SimulationResult firstFinding(SimulationPlan plan, Supplier<NodeBuild> build) {
    SimulationMemory memory = new SimulationMemory();
    for (long seed = 0; seed < SEEDS_MAX; seed++) {
      SimulationResult result = new Simulation(seed, plan, memory, build.get()).run();
      if (!result.holds()) {
        LOG.info("caught by seed {}: {}: {}", seed, result.promise(), result.what());
        return result;
      }
    }
    throw new AssertionError("not caught within " + SEEDS_MAX + " seeds");
  }

  @Test
  void acknowledgingBeforeTheFsyncIsCaught() {
    assertThat(
            firstFinding(SimulationPlan.standard(), BrokenBuilds.AcknowledgesBeforeFsync::new)
                .promise())
        .isIn(ORDER, LEADER, COMPLETE, ACKNOWLEDGED, ITSELF);
  }

  @Test
  void trustingWhatAKilledProcessWroteIsCaught() {
    assertThat(
            firstFinding(SimulationPlan.standard(), BrokenBuilds.TrustsWhatItFinds::new).promise())
        .isIn(ORDER, LEADER, COMPLETE, ACKNOWLEDGED, ITSELF);
  }

  @Test
  void forgettingAVoteInACrashIsCaught() {
    assertThat(firstFinding(powerLossesAmidElections(), BrokenBuilds.ForgetsVotes::new).promise())
        .isIn(ORDER, LEADER);
  }

  @Test
  void votingTwiceInATermIsCaught() {
    assertThat(firstFinding(leaders(), BrokenBuilds.VotesTwice::new).promise())
        .isIn(ORDER, LEADER, ITSELF);
  }

  @Test
  void applyingBeforeCommitIsCaught() {
    assertThat(
            firstFinding(SimulationPlan.standard(), BrokenBuilds.AppliesBeforeCommit::new)
                .promise())
        .isIn(ORDER, COMPLETE, READS);
  }

  @Test
  void committingAnOlderTermsEntryByCountIsCaught() {
    assertThat(firstFinding(leaders(), BrokenBuilds.CountsOlderTerms::new).promise())
        .isIn(ORDER, COMPLETE);
  }

  @Test
  void takingAChangeOfMembersForSettledAtOnceIsCaught() {
    assertThat(firstFinding(changesOfMembers(), BrokenBuilds.ChangesMembersAtOnce::new).promise())
        .isIn(ORDER, LEADER, COMPLETE, "liveness");
  }

  @Test
  void keepingASuffixThatTheLeaderReplacedIsCaught() {
    assertThat(firstFinding(leaders(), BrokenBuilds.KeepsOldSuffix::new).promise())
        .isIn(ORDER, COMPLETE, ITSELF);
  }

  @Test
  void stampingBeforeEverythingOlderIsAppliedIsCaught() {
    assertThat(
            firstFinding(SimulationPlan.standard(), BrokenBuilds.StampsBeforeApplied::new)
                .promise())
        .isIn("every settled entry is applied", ITSELF);
  }

  @Test
  void losingIdsIsCaught() {
    assertThat(firstFinding(SimulationPlan.standard(), BrokenBuilds.LosesIds::new).promise())
        .isIn("the model's results", "each id once", ITSELF);
  }

  @Test
  void takingABodyThatWasRefusedIsCaught() {
    assertThat(
            firstFinding(SimulationPlan.standard(), BrokenBuilds.LiesAboutRefusals::new).promise())
        .isEqualTo("refused means never entered");
  }

  @Test
  void orderingAProposalTwiceIsCaught() {
    assertThat(firstFinding(SimulationPlan.standard(), BrokenBuilds.ProposesTwice::new).promise())
        .isIn("every settled entry is applied", ITSELF);
  }

  @Test
  void aNodeThatNeverCatchesUpIsCaught() {
    assertThat(firstFinding(SimulationPlan.standard(), BrokenBuilds.DeafNode::new).promise())
        .isEqualTo("liveness");
  }

  /**
   * Power must be lost between a vote and the new leader's first entries for the vote to be
   * forgotten, and a different leader is elected only if most replicas forget theirs. That takes
   * several elections.
   */
  private static SimulationPlan powerLossesAmidElections() {
    SimulationPlan standard = SimulationPlan.standard();
    return new SimulationPlan(
        3 * standard.faultsMs(),
        standard.calmMs(),
        standard.healingMaxMs(),
        List.of(FaultKind.CRASH_OF_ALL, FaultKind.POWER_LOSS_IN_THE_MIDDLE));
  }

  private static SimulationPlan changesOfMembers() {
    SimulationPlan standard = SimulationPlan.standard();
    return new SimulationPlan(
        standard.faultsMs(),
        standard.calmMs(),
        standard.healingMaxMs(),
        List.of(
            FaultKind.NODE_ADDED,
            FaultKind.NODE_REMOVED,
            FaultKind.NODE_REMOVED,
            FaultKind.ISOLATED_NODE,
            FaultKind.PARTITION,
            FaultKind.MESSAGE_DELAY));
  }

  private static SimulationPlan leaders() {
    SimulationPlan standard = SimulationPlan.standard();
    return new SimulationPlan(
        standard.faultsMs(), standard.calmMs(), standard.healingMaxMs(), CHANGES_OF_LEADER);
  }
}
