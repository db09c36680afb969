package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.tls.KeyStores;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.KeyManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class FixWarmUpTest {
  @Test
  void itsReportsAreAcknowledgedAndLeaveNothingOnTheLedgerOrInTheFolder(@TempDir Path folder)
      throws Exception {
    Path tls = FixBank.certificates(folder.resolve("tls"), 1).get(0);
    List<KeyManager> keys =
        List.of(KeyStores.presenting(tls.resolve("tls.crt"), tls.resolve("tls.key")));
    InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    ClubDesk desk =
        Clubs.open(
            ledger,
            Samples.rules("A: all 0", "B: all 0"),
            folder.resolve("desk"),
            () -> Samples.CAPTURE);
    desk.openDay(desk.today());
    long newestNs = ledger.newestNs();
    FixSettings real = new FixSettings("DESK", "127.0.0.1", keys, folder.resolve("fix"));
    try (FixWarmUp copy = new FixWarmUp(real, ledger, Clubs::open, InstantSource.system())) {
      copy.round();
    }
    assertThat(ledger.newestNs()).isEqualTo(newestNs);
    assertThat(real.folder()).doesNotExist();
  }
}
