package io.tallystick.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.persistence.journal.JournalStatus;
import org.junit.jupiter.api.Test;

class JournalReachTest {
  private final JournalReach reach = new JournalReach();

  @Test
  void theGreatestCountsOfWhatOthersSay() {
    reach.heard(JournalStatus.UNKNOWN);
    assertThat(reach.height()).isEqualTo(JournalStatus.UNKNOWN);
    reach.heard(7);
    reach.heard(5);
    reach.heard(JournalStatus.UNKNOWN);
    assertThat(reach.height()).isEqualTo(7);
  }

  @Test
  void whatThisNodesWriterFoundInTheJournalIsNotTalkedOver() {
    reach.heard(900);
    reach.written(300);
    reach.heard(900);
    assertThat(reach.height()).as("its end was lost").isEqualTo(300);
    reach.left();
    reach.heard(310);
    assertThat(reach.height()).as("another writes on").isEqualTo(310);
  }
}
