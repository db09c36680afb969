package io.tallystick.program.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.protocol.Id;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReferenceNoteTest {
  @ParameterizedTest
  @CsvSource({"r-1, anna", "sent by wire, anna", "r-1, anna by proxy", "a by b, c by d"})
  void theReferenceIsReadWhateverItAndTheNameContain(String reference, String who) {
    Posting plain = Posting.of(Id.ZERO, Codes.CARD_PAY_IN, Ops.none("a", "b"));
    Posting row = ReferenceNote.on(plain, "pay-in", reference, who);
    Settled today = Settled.of(row, PublicId.NONE, 1);
    Settled former = Settled.of(row.with(UserData.NONE), PublicId.NONE, 1);

    assertThat(ReferenceNote.reference(today, "pay-in", any -> false)).isEqualTo(reference);
    assertThat(ReferenceNote.reference(former, "pay-in", reference::equals)).isEqualTo(reference);
  }
}
