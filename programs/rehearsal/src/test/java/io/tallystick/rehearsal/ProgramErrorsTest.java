package io.tallystick.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorPage;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.iso8583.MessageError;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.error.ProgramError;
import io.tallystick.queue.error.QueueError;
import io.tallystick.tables.TableError;
import io.tallystick.traffic.error.TrafficError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The codes in program-errors.md are the declared ones. {@code -Drewrite} generates them again. */
final class ProgramErrorsTest {
  /** The tables of FIX and MT300 fields head each section with the code of its refusals. */
  private static final Pattern SECTION = Pattern.compile("(?m)^\\[([a-z]+_[a-z_]+)] ");

  private final List<ErrorCode> declared =
      ErrorPage.sorted(
          BankError.values(),
          CardError.values(),
          ClearingError.values(),
          DeskError.values(),
          MessageError.values(),
          ProgramError.values(),
          QueueError.values(),
          TableError.values(),
          TradeError.values(),
          TrafficError.values());

  @Test
  void thePageListsEveryDeclaredCode() throws IOException {
    ErrorPage page = new ErrorPage(Path.of("../../docs/reference/program-errors.md"));

    page.generate(
        "Codes", declared, error -> "| `%s` | %s |".formatted(error.code(), error.meaning()));

    page.check("./mvnw -pl programs/rehearsal test -Dtest=ProgramErrorsTest -Drewrite");
  }

  @Test
  void eachCodeIsDeclaredOnce() {
    assertThat(declared).map(ErrorCode::code).doesNotHaveDuplicates();
  }

  @Test
  void theTablesOfFieldsNameDeclaredCodes() throws IOException {
    List<Path> tables;
    try (Stream<Path> files = Files.walk(Path.of("../fx/formats/src/main/resources"))) {
      tables = files.filter(file -> file.endsWith("fields.txt")).toList();
    }

    assertThat(tables).hasSize(2);
    for (Path table : tables) {
      assertThat(SECTION.matcher(Files.readString(table)).results().map(head -> head.group(1)))
          .isNotEmpty()
          .isSubsetOf(declared.stream().map(ErrorCode::code).toList());
    }
  }
}
