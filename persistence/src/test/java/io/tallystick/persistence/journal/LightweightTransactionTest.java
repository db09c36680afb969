package io.tallystick.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.CASWriteUnknownException;
import com.datastax.oss.driver.api.core.servererrors.SyntaxError;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * If the response to a change is lost or unclear, the row is read; the change is never sent twice.
 */
class LightweightTransactionTest {
  private static final SimpleStatement CHANGE = SimpleStatement.newInstance("INSERT … IF NOT …");

  private static boolean apply(boolean applied, boolean there) {
    return LightweightTransaction.apply(CHANGE, once -> applied, () -> there);
  }

  private static boolean failing(DriverException failure, boolean there) {
    return LightweightTransaction.apply(
        CHANGE,
        once -> {
          throw failure;
        },
        () -> there);
  }

  @Test
  void theDriverIsToldNotToRepeatIt() {
    LightweightTransaction.apply(
        CHANGE,
        once -> {
          assertThat(once.isIdempotent()).isFalse();
          assertThat(once.getSerialConsistencyLevel()).as("the configured level applies").isNull();
          return true;
        },
        () -> false);
  }

  @Test
  void notAppliedIsBelievedOnlyIfTheRowIsNotThere() {
    assertThat(apply(true, false)).isTrue();
    assertThat(apply(false, true)).isTrue();
    assertThat(apply(false, false)).isFalse();
  }

  @Test
  void anOutcomeThatIsNotClearIsReadBack() {
    for (DriverException unclear :
        List.of(
            new CASWriteUnknownException(null, ConsistencyLevel.LOCAL_SERIAL, 1, 2),
            new DriverTimeoutException("no answer"),
            new ClosedConnectionException("cut"))) {
      assertThat(failing(unclear, true)).isTrue();
      assertThat(failing(unclear, false)).isFalse();
    }
    assertThatThrownBy(() -> failing(new SyntaxError(null, "no CQL"), true))
        .isInstanceOf(SyntaxError.class);
  }
}
