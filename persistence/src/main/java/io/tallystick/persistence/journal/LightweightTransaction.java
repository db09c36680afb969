package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.servererrors.CASWriteUnknownException;
import com.datastax.oss.driver.api.core.servererrors.ServerError;
import com.datastax.oss.driver.api.core.servererrors.WriteFailureException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A conditional change ({@code IF …}). The driver must not retry it automatically: the second
 * attempt would find the first one's row and report that nothing was applied.
 */
final class LightweightTransaction {
  private LightweightTransaction() {}

  /**
   * @param execute sends the statement once and returns the result; passes on driver exceptions if
   *     it certainly changed nothing
   * @param isThere reads whether the wanted row exists; called unless the change was certainly
   *     applied
   * @return whether the wanted row exists
   */
  static <T extends Statement<T>> boolean apply(
      T change, Predicate<T> execute, BooleanSupplier isThere) {
    T once = change.setIdempotent(false);
    try {
      return execute.test(once) || isThere.getAsBoolean();
    } catch (DriverException failure) {
      if (mayHaveChanged(failure)) {
        return isThere.getAsBoolean();
      }
      throw failure;
    }
  }

  private static boolean mayHaveChanged(DriverException failure) {
    return failure instanceof CASWriteUnknownException
        || failure instanceof WriteTimeoutException
        || failure instanceof WriteFailureException
        || failure instanceof DriverTimeoutException
        || failure instanceof ClosedConnectionException
        || failure instanceof HeartbeatException
        || failure instanceof ServerError;
  }
}
