package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A session that trusts its venue's CA. */
@Tag("ci")
@Isolated
class VenueAuthorityTest extends DeskAtVenue {
  @TempDir static Path authority;
  private static List<Path> issued;

  @BeforeAll
  static void issueCertificates() {
    issued = FixBank.certificates(authority, 2);
  }

  @Test
  void theVenueRenewsItsCertificateWithoutAChangeOfTheTable() throws Exception {
    prepare(
        "NonStopSession=Y",
        "reset_on_logon=every ca=" + authority.resolve("ca.crt"),
        issued.get(0),
        "");
    startServer();
    until(venue.session()::isLoggedOn);

    venue.close();
    venue = new StockVenue(folder, issued.get(1), port, "NonStopSession=Y");
    until(venue.session()::isLoggedOn);
    venue.send(FixBank.report("r1", 1, 20, "B"));
    untilCaptured(1);
  }

  @ParameterizedTest
  @CsvSource({
    "ca=OWN sni=fix.venue.example, matching fix.venue.example",
    "ca=public, certification path"
  })
  void anotherNameOrIssuerGetsNoLogon(String cells, String reason) throws Exception {
    prepare(
        "NonStopSession=Y",
        cells.replace("OWN", authority.resolve("ca.crt").toString()),
        issued.get(0),
        "");
    startServer();
    until(() -> log.toString().contains(reason));
    assertThat(venue.logons()).isEmpty();
  }
}
