package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A acquires, and B issues. */
class LeavingAcquirersTest {
  private static String leave(Ledger ledger, String member) {
    String members = TableSamples.MEMBERS.replaceFirst("(?m)^" + member + ",.*", "$0,left");
    try {
      new CardBank()
          .load(
              ledger,
              Map.of(TableName.MEMBERS, TableSamples.rows(TableName.MEMBERS, members)),
              "anna",
              new ImportApprovals(ledger));
      return "left";
    } catch (TallystickException refused) {
      return refused.code() + ": " + refused.getMessage();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
      a 0100 80 -> 00; b 0120 5 38=X -> 00                   ! A ! 2 in all, such as
      a 0100 80 -> 00; b 0100 5 raises=a -> 00               ! A ! 1 in all
      a 0100 80 -> 00; present 1 50 id=a more -> matched     ! A ! 1 in all
      a 0100 80 -> 00; present 1 50 id=a -> matched          ! A ! left
      a 0100 80 -> 00; r 0400 80 of=a -> 00                  ! A ! left
      a 0100 80 -> 00; pass P8D; b 0100 0 -> 00              ! A ! left
      a 0100 80 -> 00                                        ! B ! left
      """)
  void aKeptCardsHoldKeepsItsAcquirer(String script, String member, String result)
      throws IOException {
    try (Issuing scheme = new Issuing()) {
      scheme.play(script);
      assertThat(leave(scheme.ledger, member)).contains(result);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
      approved a 80                                          ! member_has_holds
      approved a 80; r 0400 80 of=a -> 00; issuer 0420 -> 00 ! left
      approved a 80 3=260000; pass P99D; pay-in 1            ! its original credits: 1 in all, such as
      approved a 80 3=260000; clear refund:80:id=1 -> ok     ! left
      """)
  void soDoesAReservation(String lines, String result, @TempDir Path folder) {
    CreditScript script = new CreditScript(folder);
    script.play(lines);
    assertThat(leave(script.ledger, "A")).contains(result);
  }
}
