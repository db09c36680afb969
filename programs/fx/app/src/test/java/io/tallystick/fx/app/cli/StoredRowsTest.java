package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.formats.fix.FixBank;
import io.tallystick.fx.formats.fix.VenueOfA;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.console.ShownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rows that a new import refuses, and that earlier releases have stored. */
class StoredRowsTest extends OwnDesk {
  private static final String SESSION = "A,FEED,9001,sha256:" + "a".repeat(64) + ",base";
  private static final String TITLES = "member,comp_id,port,certificate,side_of";
  private static final String TERMS =
      "55=EUR/USD 54=1 15=EUR 32=1000 31=1.25 75=20270111 64=20270113 453=1 448=%s 447=D 452=17";

  private String refusedImport() {
    return refused("table import " + folder.resolve("tables"));
  }

  /** Puts the folder's tables in force without the rules of a new import. */
  private void store() throws IOException {
    TableImport importer = new TableImport(ledger, place(), this::now);
    DeskFolder.Loaded loaded = place().read(ledger, folder.resolve("tables"), TableFiles.PLAIN);
    assertThat(
            importer.load(importer.open(loaded), loaded, new ImportApprovals(ledger)).tablesWait())
        .isFalse();
  }

  private String tasksOnThePage() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return ShownPage.text(
        new FxPages(ledger, () -> ledger, bank, place(), this::now).all(DeskKind.OWN), "now");
  }

  private void send(String... reports) throws Exception {
    VenueOfA.send(desk(), desk().rules().fixSessions().get(0), reports);
  }

  private static String dropCopy(String kind, String counterparty) {
    return "35=8 " + kind + ' ' + TERMS.formatted(counterparty);
  }

  private Stream<String> refusals() throws IOException {
    return desk().refusedReports().open().stream().map(one -> one.leg().execId());
  }

  @Test
  void aNostroWithoutSharedIsRefusedButAStoredOneOpens() throws IOException {
    assertThat(desk().rules().banks().nostros()).allMatch(Nostro::statesShared);
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,from,shared",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,2027-01-04,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,2027-01-04,");
    assertThat(refusedImport())
        .contains("field_missing: nostros.csv: line 3, shared", "state yes if");

    store();
    Files.delete(folder.resolve("tables/nostros.csv"));
    limitOfB("5000");
    importTables();
    assertThat(desk().rules().banks().nostros())
        .map(Nostro::statesShared)
        .containsExactly(true, false);
    assertThat(tasksOnThePage())
        .contains("whether USD-1 is shared")
        .doesNotContain("whether EUR-1");
  }

  @Test
  void aMultiplierThatMayBeAThousandIsRefused() throws IOException {
    table("fix-sessions", TITLES + ",venue,multiplier", SESSION + ",EBS,1.000");
    assertThat(refusedImport()).contains("multiplier", "1.000");
  }

  @Test
  void aSessionThatConnectsOutStatesWhetherItSubscribes() throws IOException {
    table("fix-sessions", TITLES + ",venue,multiplier,host", SESSION + ",EBS,1,localhost");
    assertThat(refusedImport()).contains("line 2: The column subscribe is required");
  }

  @Test
  void aStoredSessionRunsWithATaskAndNamingItsVenueCapturesNoFillAgain() throws Exception {
    table("fix-sessions", TITLES, SESSION);
    table("venue-names", "venue,name,member", "FEED,BKBL,B");
    assertThat(refusedImport()).contains("multiplier is required", "venue is required");
    store();
    assertThat(tasksOnThePage())
        .contains("Complete the row of FIX session FEED", "multiplier is required");
    String[] reports = {
      dropCopy("150=F 17=E1", "BKBL"),
      dropCopy("150=F 17=E2", "BKCL"),
      FixBank.report("T1", 1, 2000, "B")
          .replace("31=1.1 75=20261110 64=20261112", "31=1.25 75=20270111 64=20270113")
    };
    send(reports);
    assertThat(desk().captured()).isEqualTo(2);
    assertThat(refusals()).containsExactly("E2");

    table("fix-sessions", TITLES + ",venue,multiplier", SESSION + ",EBS,1");
    table("venue-names", "venue,name,member", "FEED,BKBL,B\nEBS,BKCL,C");
    importTables();
    assertThat(tasksOnThePage()).doesNotContain("Complete the row");
    send(reports);
    assertThat(desk().captured()).as("only the refused fill is new").isEqualTo(3);
    assertThat(refusals()).isEmpty();

    send(dropCopy("150=H 17=X1 19=E1", "C"));
    RefusedReport bust = desk().refusedReports().open().get(0);
    assertThat(desk().refusedReports().namedBy(bust))
        .as("the trade that the task holds")
        .hasSize(1);
    send(dropCopy("150=H 17=X2 19=E1", "B"));
    assertThat(desk().book().trades(TradeState.CANCELLED)).hasSize(1);
  }
}
