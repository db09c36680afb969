package io.tallystick.cards.scheme.event.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Notes as releases have stored them. */
class SettlementEventsTest {
  private static Posting row(int code, int flags, String note) {
    return Posting.of(Id.ZERO, code, new Movement("pos:A:EUR", "pos:B:EUR", 1_250_00, "EUR"))
        .with(new UserData(Id.ZERO, 7, flags))
        .with(note);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # flags ; note                                             ; text
      1   ; EUR 1 gross 1,650.00, to settle 750.00, saved 54.5 % ; Of 1,650.00 EUR gross, 750.00 EUR is left
      1   ; JPY 1 gross 0, to settle 0, saved 0.0 %              ; Of 0 JPY gross
      1   ; EUR 1 gross 165000 to settle 75000 saved 54.5 %      ; Window 7 is netted in EUR: gross 165000
      2   ; EUR 2 until 2026-12-22T14:00:00Z                     ; Debtors pay in until 2026-12-22T14:00:00Z.
      2   ; EUR 2 until the operator settles                     ; Debtors pay in until the operator settles.
      3   ; EUR 3 held by desk: anna: A owes 7.50 and has 0.00   ; Held by desk: anna: A owes 7.50
      3   ; EUR 3 the ledger refused the settlement: exceeds_credits ; The ledger refused
      3   ; KWD 4 draw 1,200.500 of A by a by b                  ; Moves 1,200.500 KWD of the collateral of A
      3   ; EUR 4 draw 20000 of A by anna                        ; Window 7 is held in EUR: draw 20000
      259 ; EUR 4 cover by anna                                  ; window 7, without a maximum in EUR, when
      259 ; EUR 4 cover by limit 1.00: anna                      ; without a maximum
      259 ; EUR 4 limit 1,600.00: cover by anna                  ; window 7, up to 1,600.00 EUR, when
      259 ; EUR 5 limit 1,600.00: draw 2.00 of A by anna         ; Moves 2.00 EUR
      4   ; EUR 5 settled by schedule                            ; Window 7 is settled by schedule.
      5   ; EUR 4 carried by Anna | by Bert                      ; no creditor is paid until then. Requested by Anna | by Bert.
      """)
  void aStatePrintsBackWhatWasStored(int flags, String note, String text) {
    StateChange state = StateChange.of(row(Code.WINDOW_STATE, flags, note));
    Ids ids = new Ids();

    assertThat(state.note()).isEqualTo(note);
    assertThat(state.posting(ids).data()).isEqualTo(new UserData(ids.digest(note), 7, flags));
    assertThat(state.text()).contains(text);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 225, 231, 300})
  void aReasonThatIsCutOffKeepsTheLimitOfItsCover(int nameLength) {
    StateChange held =
        StateChange.netted(7, "EUR", new StateCause.Netted(0, 0))
            .cover(600_00, "anna")
            .next(WindowState.HELD, new StateCause.Held("n".repeat(nameLength), "A owes 7.50"));

    assertThat(held.reason()).hasSizeLessThanOrEqualTo(240);
    assertThat(StateChange.of(held.posting(new Ids()))).isEqualTo(held);
    assertThat(held.coverMax()).hasValue(600_00);
  }

  @ParameterizedTest
  @ValueSource(ints = {700, 705, 707, 720, 721, 730, 747, 760, 762, 763})
  void anEmptyNoteIsNoEvent(int code) {
    assertThat(CardEvents.read(row(code, 0, ""))).isEmpty();
  }
}
