package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.error.AccountError;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.Problem;
import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorPage;
import io.tallystick.batch.error.BatchError;
import io.tallystick.cli.error.CommandError;
import io.tallystick.client.error.ClientError;
import io.tallystick.cluster.error.ClusterError;
import io.tallystick.config.error.ConfigError;
import io.tallystick.ledger.error.LedgerError;
import io.tallystick.node.error.NodeError;
import io.tallystick.options.error.CommandLineError;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.query.QueryError;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.settlement.SettlementError;
import io.tallystick.storage.error.StorageError;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.transparency.error.TransparencyError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The codes in errors.md are the declared ones. {@code -Drewrite} generates its tables again. */
final class ErrorReferenceTest {
  private static final String NEVER_ENTERED = "Overload and outages";

  /** The HTTP layer sends these with a status that no kind has. */
  private static final Map<ErrorCode, Integer> OWN_STATUS =
      Map.of(
          ProtocolError.METHOD_NOT_ALLOWED, 405,
          ApiError.HEAD_TIMEOUT, 408,
          ApiError.BODY_TIMEOUT, 408,
          ApiError.URI_TOO_LONG, 414,
          ApiError.HEADERS_TOO_LARGE, 431,
          ApiError.METHOD_UNKNOWN, 501,
          ApiError.HTTP_VERSION_UNSUPPORTED, 505);

  private final List<ErrorCode> ofNodes =
      ErrorPage.sorted(
          AccountError.values(),
          ApiError.values(),
          BatchError.values(),
          ClusterError.values(),
          CommonError.values(),
          ConfigError.values(),
          LedgerError.values(),
          NodeError.values(),
          OrderingError.values(),
          PersistenceError.values(),
          ProtocolError.values(),
          QueryError.values(),
          RecoveryError.values(),
          RingError.values(),
          SettlementError.values(),
          StorageError.values(),
          TransparencyError.values());

  private final List<ErrorCode> ofCommands =
      ErrorPage.sorted(
          ClientError.values(),
          CommandError.values(),
          CommandLineError.values(),
          ToolkitError.values());

  @Test
  void thePageListsEveryDeclaredCode() throws IOException {
    ErrorPage page = new ErrorPage(Path.of("../docs/reference/errors.md"));
    // A kind does not prove that a request never entered, so the page chooses these codes.
    List<String> neverEntered = page.codes(NEVER_ENTERED);

    page.generate(
        NEVER_ENTERED,
        ofNodes.stream().filter(error -> neverEntered.contains(error.code())).toList(),
        ErrorReferenceTest::rowWithStatus);
    page.generate(
        "Other codes of a node",
        ofNodes.stream().filter(error -> !neverEntered.contains(error.code())).toList(),
        ErrorReferenceTest::rowWithStatus);
    page.generate(
        "Codes of the clients and commands",
        ofCommands,
        error -> "| `%s` | %s |".formatted(error.code(), error.meaning()));

    assertThat(page.codes(NEVER_ENTERED)).containsExactlyInAnyOrderElementsOf(neverEntered);
    page.check("./mvnw -pl cli test -Dtest=ErrorReferenceTest -Drewrite");
  }

  private static String rowWithStatus(ErrorCode error) {
    int status = OWN_STATUS.getOrDefault(error, Problem.status(error.kind()));
    return "| `%s` | %d | %s |".formatted(error.code(), status, error.meaning());
  }
}
