package io.tallystick.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogTailTest {
  /** Entries are written as term@timestamp. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the log                             | head | entries             | verdicts
          ends with the head                    | 1@20 | 1@10 1@20           | PAST PAST
          goes on, also under a later leader    | 1@20 | 1@10 1@20 1@30 2@40 | PAST PAST APPLY APPLY
          was cut at a checkpoint of the head   | 1@20 | 1@30 2@40           | APPLY APPLY
          belongs to a new epoch                | 0@20 | 1@30                | APPLY
          ends before the journal               | 1@50 | 1@10 1@20           | PAST PAST
          has a deposed leader's later entries  | 2@30 | 1@10 1@25 1@40 1@50 | PAST PAST REPLACED REPLACED
          has nothing else                      | 2@30 | 1@40                | REPLACED
          has another entry with the same stamp | 2@30 | 1@10 1@30 1@40      | PAST PAST REPLACED
          has a later term, but lacks the head  | 2@30 | 1@10 3@40           | PAST REPLACED
          """)
  void entriesAreAppliedUnlessTheHistoryShowsThatTheyWereReplaced(
      String log, String head, String entries, String verdicts) {
    LogTail tail = new LogTail(part(head, 0), part(head, 1), true);

    String found =
        Stream.of(entries.split(" ", -1))
            .map(entry -> tail.next(part(entry, 0), part(entry, 1)).name())
            .collect(Collectors.joining(" "));

    assertThat(found).as(log).isEqualTo(verdicts);
  }

  @Test
  void aLogThatMayStartAfterLostBatchesCountsOnlyIfItHasTheHead() {
    assertThat(new LogTail(1, 20, false).next(1, 30)).isEqualTo(LogTail.Verdict.REPLACED);

    LogTail withHead = new LogTail(1, 20, false);
    assertThat(withHead.next(1, 20)).isEqualTo(LogTail.Verdict.PAST);
    assertThat(withHead.next(1, 30)).isEqualTo(LogTail.Verdict.APPLY);
  }

  private static long part(String entry, int index) {
    return Long.parseLong(entry.split("@", -1)[index]);
  }
}
