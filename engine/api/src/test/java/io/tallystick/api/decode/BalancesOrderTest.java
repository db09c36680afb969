package io.tallystick.api.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request for multiple balances contains up to 1,000 accounts and one time. */
class BalancesOrderTest {
  private static BalancesOrder read(String json) {
    return BalancesOrder.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "");
  }

  private static String accounts(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> "'a:" + i + "'")
        .collect(Collectors.joining(",", "{'ids':[", "]}"));
  }

  @Test
  void accountsAreNamedAsEverywhereAndTheTimeMayBeLeftOut() {
    BalancesOrder order = read("{'at':'2026-12-31T00:00:00Z','ids':['till',4711]}");
    assertThat(order.timestamp()).isEqualTo(1_798_675_200_000_000_000L);
    assertThat(order.texts()).containsExactly("till", "4711");
    assertThat(order.ids()).containsExactly(Id.ofName("", "till"), new Id(0, 4_711));
    assertThat(read("{'ids':['till']}").timestamp()).isNull();
  }

  @Test
  void aThousandAccountsAreTakenAndNotOneMore() {
    assertThat(read(accounts(1_000)).ids()).hasSize(1_000);
    TallystickException e =
        catchThrowableOfType(TallystickException.class, () -> read(accounts(1_001)));
    assertThat(e.code()).isEqualTo("rows_too_many");
    assertThat(e.kind()).isEqualTo(ErrorKind.TOO_LARGE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {}                               | field_missing  | ids
          {'ids':[]}                       | field_missing  | ids
          {'ids':'till'}                   | field_type     | ids
          {'ids':[true]}                   | field_type     | ids
          {'ids':['a'],'ids':['b']}        | field_repeated | ids
          {'ids':['a'],'time':'today'}     | field_unknown  | time
          {'ids':['a'],'at':'today'}       | time_malformed | at
          """)
  void whatIsNoSuchRequestIsRefusedByField(String json, String code, String field) {
    TallystickException e = catchThrowableOfType(TallystickException.class, () -> read(json));
    assertThat(e.code()).isEqualTo(code);
    assertThat(e.field()).isEqualTo(field);
  }
}
