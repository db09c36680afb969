package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows are texts in this test: linked ones end with {@code +}, existing ones start with it. */
class RepeatedChainsTest {
  private final List<List<String>> asked = new ArrayList<>();

  private final RepeatedChains<String> chains =
      new RepeatedChains<>(
          row -> row.endsWith("+"),
          rows -> rows.stream().map(row -> !row.startsWith("new")).toList(),
          rows -> {
            asked.add(rows);
            return rows.stream()
                .map(row -> row.startsWith("other") ? "exists_with_different_code" : "exists")
                .map(RowResult::of)
                .toList();
          });

  private static List<RowResult> results(String names) {
    return Arrays.stream(names.split(" "))
        .map(
            name ->
                switch (name) {
                  case "failed" -> RowResult.of(RowResult.LINKED_EVENT_FAILED);
                  case "differs" -> RowResult.of("exists_with_different_code");
                  default -> RowResult.of(name);
                })
        .toList();
  }

  @ParameterizedTest(name = "{0}: {1} → {2}")
  @CsvSource({
    "a+ b+ c,        exists failed failed,      exists exists exists",
    "a+ other+ c,    exists failed failed,      exists differs exists",
    "a+ new,         exists failed,             exists failed",
    "a+ b c,         exists failed exists,      exists exists exists",
    "a+ b,           failed exceeds_credits,    failed exceeds_credits",
    "a+ b c+ d,      failed failed created created, failed failed created created",
  })
  void rowsOfChainsThatSettledBeforeAreTold(String rows, String answered, String told) {
    assertThat(chains.told(List.of(rows.split(" ")), results(answered))).isEqualTo(results(told));
  }

  @Test
  void manyAreAskedForTogetherEachWithTheEndOfItsChain() {
    int chainsSent = 2_700;
    List<String> rows = new ArrayList<>();
    List<RowResult> results = new ArrayList<>();
    IntStream.range(0, chainsSent)
        .forEach(
            i -> {
              rows.addAll(List.of("a" + i + "+", "b" + i + "+", "c" + i));
              results.addAll(results("exists failed failed"));
            });
    assertThat(chains.told(rows, results)).allMatch(RowResult::isSettled);
    assertThat(asked).hasSize(2).allMatch(list -> list.size() <= LedgerClient.ROWS_MAX);
    assertThat(asked.get(0)).startsWith("b0+", "c0", "c0", "b1+", "c1", "c1");
  }
}
