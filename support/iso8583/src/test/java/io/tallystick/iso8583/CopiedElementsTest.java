package io.tallystick.iso8583;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedElementsTest {
  private static CopiedElements received(byte[] frame, Dialect dialect) {
    return CopiedElements.of(
        new ReceivedMessage(Arrays.copyOfRange(frame, 2, frame.length), dialect), any -> true);
  }

  @ParameterizedTest
  @CsvSource({
    "text=ebcdic,text=ebcdic numbers=bcd,256",
    "bitmap=hex,bitmap=binary,256",
    "text=ebcdic bytes=binary binary=126,bitmap=binary binary=62+126,512",
    "bitmap=binary binary=126,text=ebcdic bytes=binary binary=126,512"
  })
  void everyByteOfAPrivateElementSurvives(String from, String to, int characters) {
    byte[] frame =
        new MessageDraft(100).set(126, "0".repeat(characters)).frame(Dialect.parse(from));
    byte[] data = new byte[256];
    for (int at = 0; at < data.length; at++) {
      data[at] = (byte) at;
    }
    System.arraycopy(data, 0, frame, frame.length - data.length, data.length);
    MessageDraft forwarded = new MessageDraft(100);

    received(frame, Dialect.parse(from)).copyTo(forwarded, any -> true);

    assertThat(forwarded.frame(Dialect.parse(to))).endsWith(data);
  }

  @ParameterizedTest
  @CsvSource({
    "'',network_id=62,62,AB",
    "'',binary=62,62,AB",
    "binary=62,'',62,AB",
    "'',numbers=bcd,26,??",
    "'',bytes=binary,55,ABC"
  })
  void anElementThatWouldChangeIsReported(String from, String to, int element, String text) {
    Dialect source = Dialect.parse(from);
    CopiedElements copy = received(new MessageDraft(100).set(element, text).frame(source), source);

    assertThat(copy.lostIn(source)).isEmpty();
    assertThat(copy.lostIn(Dialect.parse(to))).containsExactly(element);
  }

  @Test
  void aMessageLeavesRoomForTheSwitch() {
    MessageDraft draft = new MessageDraft(100);
    IntStream.rangeClosed(120, 127).forEach(element -> draft.set(element, "x".repeat(999)));

    assertThat(received(draft.frame(), Dialect.DEFAULT).lostIn(Dialect.DEFAULT))
        .containsExactly(127);
  }

  @ParameterizedTest
  @CsvSource({"'',119", "network_id=119,118", "step=47,47"})
  void theStepHasAnElementOfItsOwn(String settings, int element) {
    Dialect dialect = Dialect.parse(settings);
    MessageDraft draft = new MessageDraft(100);
    draft.setStep("000002");

    assertThat(received(draft.frame(dialect), dialect).text(element)).isEqualTo("000002");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"step=63", "step=62 network_id=62", "binary=119", "binary=62+", "binary=4"})
  void anElementHasOneUse(String settings) {
    assertThatIllegalArgumentException().isThrownBy(() -> Dialect.parse(settings));
  }
}
