package io.tallystick.program.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountKindTest {
  @ParameterizedTest
  @CsvSource({
    "set:B:EUR, SETTLEMENT",
    "mark, MARK",
    "fx:B:SGD, DESK_BALANCE",
    "fx-suspense:SGD, DESK_BANKS",
    "cards-bank:EUR-1, CARD_BANKS",
    "lsm-empty:EUR, EMPTY",
    "queue-owes:A:EUR, QUEUE_DEBT",
    "@bank-b/set:B:EUR,",
    "@cards-2/mark,",
    "@/mark,",
    "0x0123456789abcdef0123456789abcdef,",
    "17,",
    "market,",
    "quarantine:EUR,"
  })
  void onlyTheProgramsNamesInTheCallersScopeHaveAKind(String account, AccountKind kind) {
    assertThat(AccountKind.of(account).orElse(null)).isEqualTo(kind);
  }
}
