package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableNoticesTest {
  @TempDir Path out;

  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);

  /** Fetches and deletes a member's files. Returns their names after the time. */
  private List<String> fetch(String member) throws IOException {
    List<String> names = new ArrayList<>();
    for (Path file : MemberFolders.visible(out.resolve(member))) {
      names.add(file.getFileName().toString().replaceFirst("NETWORK-[0-9T.]{25}Z-", ""));
      Files.delete(file);
    }
    return names;
  }

  private void loadInterchange(int ppm) {
    Clearer.load(ledger, Map.of(TableName.INTERCHANGE, ",,,,,,," + ppm + ",0,,"));
  }

  @Test
  void eachMemberGetsEachVersionOnceEvenAcrossRestarts() throws IOException {
    TableNotices notices = new TableNotices(ledger, out);
    notices.run();
    Clearer.load(ledger);
    notices.run();
    assertThat(fetch("A"))
        .containsExactlyInAnyOrder("1.bins.csv", "1.interchange.csv", "1.scheme-fees.csv");
    notices.run();
    assertThat(fetch("A")).isEmpty();

    loadInterchange(1);
    loadInterchange(2);
    Clearer.load(ledger, Map.of(TableName.MEMBERS, TableSamples.MEMBERS + "D,Bank D,,EUR"));
    new TableNotices(ledger, out).run();

    assertThat(fetch("A")).containsExactlyInAnyOrder("2.interchange.csv", "3.interchange.csv");
    assertThat(fetch("D")).contains("1.bins.csv", "3.interchange.csv", "1.scheme-fees.csv");
    new TableNotices(ledger, out).run();
    assertThat(fetch("D")).isEmpty();
    assertThat(out.resolve("NETWORK")).doesNotExist();
  }

  @Test
  void aFolderWithoutProgressGetsTheVersionsOfTheOpenWindow() throws IOException {
    Clearer.load(ledger);
    loadInterchange(1);
    new WindowClosing(ledger).close("anna");
    loadInterchange(2);

    new TableNotices(ledger, out).run();
    assertThat(fetch("B"))
        .containsExactlyInAnyOrder(
            "1.bins.csv", "2.interchange.csv", "3.interchange.csv", "1.scheme-fees.csv");
    new TableNotices(ledger, out).write(1);
    assertThat(fetch("B")).contains("1.interchange.csv").doesNotContain("3.interchange.csv");
  }
}
