package io.tallystick.cards.authorisation.routed;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The note is from a ledger of 0.7, and the elements are those that its acceptor sent. */
class EarlierOwedMessagesTest {
  private static final String NOTE =
      "owed|tok:41111170:4009fdc27738a2d0257f5991660026b9:3714|A|2|acquirer_reversal|300|0|0103025527|519833|567bef68726878b9cc377b9a327b8119|request|B|sale|1000|EUR|||541333|000013|0103025527|000000000013|000000|025527|0103|5411|051|T-1     |M-1            |Corner shop              Wien         AT";

  @Test
  void aReversalKeepsItsIdentity() {
    Posting row =
        Posting.of(Id.ZERO, Code.MESSAGE, Accounts.none())
            .with(new UserData(Id.ZERO, 466_209_658_519_833L, 0))
            .with(NOTE);
    MessageOwed owed = MessageOwed.read(row).orElseThrow();
    byte[] number = "4111117000013714".getBytes(StandardCharsets.US_ASCII);

    byte[] frame = IssuerMessages.owed(new OwedMessages.Owed(owed, 0, false), number, true).frame();

    ReceivedMessage sent =
        new ReceivedMessage(Arrays.copyOfRange(frame, MessageDraft.LENGTH_BYTES, frame.length));
    assertThat(Stream.of(63, 11, 39, 90, 119).map(sent::text))
        .containsExactly(
            "466209658519833", "291939", "17", "010029193701030255270000054133300000000000", "");
    assertThat(Trace.of("B", sent).candidates()).contains(Trace.of(owed));
  }
}
