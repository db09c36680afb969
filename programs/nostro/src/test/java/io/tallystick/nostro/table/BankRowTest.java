package io.tallystick.nostro.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Account numbers and clearing codes as people type them. */
final class BankRowTest {
  private static Instruction read(String account) {
    return read(account, "");
  }

  private static Instruction read(String account, String agent) {
    Map<String, String> cells =
        Map.of(
            "member",
            "A",
            "currency",
            "EUR",
            "bic",
            "AAAAATWW",
            "account",
            account,
            "agent",
            agent);
    return new BankRow(
            new BankRow.Fields() {
              @Override
              public String text(String column) {
                return cells.getOrDefault(column, "");
              }

              @Override
              public TallystickException malformed(String column, String rule) {
                return TallystickException.of(ErrorKind.INVALID, "malformed", column + ": " + rule);
              }
            })
        .instruction();
  }

  @ParameterizedTest
  @CsvSource({
    "AT611904300234573201, AT611904300234573201",
    "AT61 1904 3002 3457 3201, AT611904300234573201",
    "at61 1904 3002 3457 3201, AT611904300234573201",
    "000 445 5667, 0004455667",
    "50040000/123456, 50040000/123456",
    "AC-a, AC-a",
  })
  void areReadWithoutBlanks(String typed, String account) {
    assertThat(read(typed).account()).isEqualTo(account);
  }

  @ParameterizedTest
  @CsvSource({
    "CHASUS33 //FW021000021, USABA, CHASUS33 //FW021000021",
    "barcgb22//sc 20-00-00,  GBDSC, BARCGB22 //SC200000",
    "UBSWCHZH //SW230,       CHBCC, UBSWCHZH //SW230",
    "UBSWCHZH //SW002300,    CHSIC, UBSWCHZH //SW002300",
    "SBININBB //INSBIN0000001, INFSC, SBININBB //INSBIN0000001"
  })
  void anAgentMayHaveAClearingCode(String typed, ClearingCode.Scheme scheme, String stored) {
    Instruction read = read("1", typed);
    assertThat(read.agentCode().orElseThrow().scheme()).isEqualTo(scheme);
    assertThat(read.agent()).isEqualTo(stored.substring(0, 8));
    assertThat(read.texts()).contains(stored);
    assertThat(read("1", stored)).isEqualTo(read);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CHASUS33 //FW021000022",
        "CHASUS33 //FW",
        "BARCGB22 //SC20000",
        "BARCGB22 //XX200000",
        "//FW021000021",
        "CHASUS33 021000021"
      })
  void aWrongClearingCodeIsRefusedWithAnExample(String typed) {
    assertThatThrownBy(() -> read("1", typed)).hasMessageContainingAll("agent: ", "//FW021000021");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"AT611904300234573201 second line", "AT611904300234573202", "4455667 old", ""})
  void areRefusedWithOtherTextBesideThem(String typed) {
    assertThatThrownBy(() -> read(typed)).hasMessageStartingWith("account: ");
  }
}
