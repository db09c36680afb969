package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.TestLedger;
import io.tallystick.account.cluster.TransferBundle.Item;
import io.tallystick.account.cluster.TransferBundle.Moving;
import io.tallystick.account.cluster.TransferBundle.Transfer;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Outcome;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class BundleCodecTest {
  private static final Address NODE = new Address("akka", "t", "a", 1);

  private final BundleSerializer serializer = new BundleSerializer();

  @Test
  void theBytesOfAnAnnouncedHandoffNeverChange() {
    byte[] bytes =
        serializer.toBinary(new TransferBundle(NODE, 1, 2, 3, true, List.of(new Moving(7))));
    assertThat(HexFormat.of().formatHex(bytes))
        .startsWith("01010000")
        .endsWith(
            "0c000000616b6b613a2f2f7440613a31"
                + "010000000000000002000000000000000300000000000000"
                + "01"
                + "01000000"
                + "0407000000");
  }

  @Test
  void transfersAndResponsesArriveAsTheyWereSent() {
    Outcome outcome = new Outcome(9, new int[] {54}, new long[] {77}, null, null, null);
    TallystickException busy =
        TallystickException.retry(ErrorKind.TOO_MANY, "account_busy", "busy", 200);
    List<Item> items =
        List.of(
            new Transfer(TestLedger.DESK, -4, 5, TestLedger.transfer(TestLedger.DESK, 1, 2)),
            new Transfer(TestLedger.VAULT, 6, -7, TestLedger.transfer(TestLedger.VAULT, 3, 4)),
            new RemoteAnswer(8, AccountAnswer.settled(outcome), null),
            new RemoteAnswer(9, null, busy));
    TransferBundle sent = new TransferBundle(NODE, 1, 2, 3, false, items);

    TransferBundle read = (TransferBundle) serializer.fromBinary(serializer.toBinary(sent), "");

    assertThat(read).isEqualTo(new TransferBundle(NODE, 1, 2, 3, false, read.items()));
    assertThat(read.items().subList(0, 3))
        .usingRecursiveComparison()
        .isEqualTo(items.subList(0, 3));
    RemoteAnswer refusal = (RemoteAnswer) read.items().get(3);
    assertThat(refusal.sequence()).isEqualTo(9);
    assertThat(refusal.problem().code()).isEqualTo("account_busy");
    assertThat(refusal.problem().kind()).isEqualTo(ErrorKind.TOO_MANY);
  }
}
