package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.program.cli.ProgramJson;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableTest {
  private record Row(String name, long amount, String state) {}

  private static final List<Row> BANKS =
      List.of(
          new Row("Crédit Münster", 900, "held"),
          new Row("Łódź Straße", 10_000, "settled"),
          new Row("alpha", -5, "settled"));

  private static JsonNode json(List<Row> rows, String query) {
    return ProgramJson.tree(
        new Table<>("t", "Banks", rows)
            .text("Name", row -> Cell.text(row.name()))
            .number("Amount", row -> Cell.money(row.amount(), "EUR"))
            .state("State", row -> Cell.badge(row.state(), Tone.PLAIN))
            .content(Address.parse("banks?" + query)));
  }

  private static List<String> column(JsonNode table, int at) {
    List<String> texts = new ArrayList<>();
    table.path("rows").forEach(row -> texts.add(row.path(at).path("text").asText()));
    return texts;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          t.q=MUNSTER+credit           | 9.00
          t.q=lodz strasse             | 100.00
          t.q=%C3%84LPHA               | -0.05
          t.q=nothing                  | ''
          t.state=Settled              | 100.00 -0.05
          t.sort=Amount                | -0.05 9.00 100.00
          t.sort=-Amount&t.state=Held  | 9.00
          t.sort=Name                  | -0.05 9.00 100.00
          t.sort=Colour&t.page=x       | 9.00 100.00 -0.05
          other.q=alpha&t.page=7       | 9.00 100.00 -0.05
          """)
  void theAddressFiltersAndSorts(String query, String amounts) {
    assertThat(String.join(" ", column(json(BANKS, query), 1))).isEqualTo(amounts);
  }

  @Test
  void thePagesTogetherAreTheWholeListAndEachStatesItsSize() {
    List<Row> rows =
        IntStream.range(0, 1_010).mapToObj(at -> new Row("n" + at, at, "held")).toList();
    List<String> paged = new ArrayList<>();
    for (int page = 1; page <= 41; page++) {
      JsonNode table = json(rows, "t.page=" + page);
      assertThat(table.path("total").asInt()).isEqualTo(1_010);
      paged.addAll(column(table, 0));
    }
    assertThat(paged).isEqualTo(rows.stream().map(Row::name).toList());
    assertThat(column(json(rows, "t.page=all"), 0)).isEqualTo(paged);
  }

  @Test
  void amountsAreExactBeyondWhatADoubleHolds() {
    JsonNode table = json(List.of(new Row("A", 9_007_199_254_740_993L, "held")), "");
    assertThat(column(table, 1)).containsExactly("90,071,992,547,409.93");
  }
}
