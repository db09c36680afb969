package io.tallystick.api.encode;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.Id;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An account's name in a response refers to the same account in the reader's next request. */
final class AccountNamesTest {
  private static final int OWNER = 3;

  @ParameterizedTest
  @CsvSource({"'',17", "bank-a,17", "bank-b,17", "bank-a,fees", "bank-b,fees", "'',fees"})
  void anAccountIsCalledWhatItsReaderMayCallIt(String reader, String written) {
    for (String scope : new String[] {Id.OPERATOR, "bank-b"}) {
      Id account = Id.parse(written, scope);
      String name = Id.isName(written) ? written : null;
      String called =
          new AccountNames(owner -> scope, reader).of(account.high(), account.low(), name, OWNER);
      assertThat(Id.parse(called, reader)).as("%s of %s", called, scope).isEqualTo(account);
    }
  }
}
