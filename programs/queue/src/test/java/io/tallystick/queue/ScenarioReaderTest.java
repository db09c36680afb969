package io.tallystick.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.queue.file.Scenario;
import io.tallystick.queue.file.ScenarioReader;
import io.tallystick.queue.file.ScenarioWriter;
import io.tallystick.queue.generate.QueueGenerator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioReaderTest {
  private static final String PLAIN =
      """
      [{"scenario":"one","balances":{"A":5,"B":"7"},"note":[1],
        "payments":[{"id":"P1","payer":"A","payee":"B","amount":3,"currency":"EUR"}]}]""";

  @Test
  void otherMembersArePassedOver() throws IOException {
    Scenario scenario = read(PLAIN).get(0);
    assertThat(scenario.name()).isEqualTo("one");
    assertThat(scenario.queue().balance(1)).isEqualTo(7);
    assertThat(scenario.queue().amount(0)).isEqualTo(3);
  }

  @Test
  void oneObjectIsAnArrayOfOne() throws IOException {
    assertThat(read(PLAIN.substring(1, PLAIN.length() - 1))).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      textBlock =
          """
          # replaced        | by                     | code
          "amount":3        | "amount":3.5           | amount_malformed
          "amount":3        | "amount":"3.00"        | amount_malformed
          "amount":3        | "amount":-3            | amount_negative
          "amount":3        | "amount":null          | field_missing
          "amount":3        | "amount":4611686018427387904 | solver_range
          "amount":3        | "amount":99999999999999999999 | solver_range
          "payee":"B"       | "payee":"A"            | payee_is_payer
          "payee":"B"       | "to":"B"               | field_missing
          "payee":"B"       | "payee":["B"]          | field_type
          "balances"        | "balance"              | field_missing
          "A":5             | "A":5,"A":6            | json_malformed
          {"scenario"       | {scenario              | json_malformed
          }]}]              | }]}]]                  | json_malformed
          }]}]              | }]}                    | json_malformed
          }]}]              | },{"id":"P1","payer":"B","payee":"A","amount":1}]}] | payment_id_repeated
          """)
  void refused(String replaced, String by, String code) {
    assertThatThrownBy(() -> read(PLAIN.replace(replaced, by)))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Property(tries = 3_000, seed = "32")
  void anyTextIsReadOrRefused(
      @ForAll @IntRange(max = 160) int at,
      @ForAll @Chars({'"', '{', '}', '[', ']', ',', ':', '0', '-', 'e'}) char put)
      throws IOException {
    StringBuilder text = new StringBuilder(PLAIN);
    text.setCharAt(at % PLAIN.length(), put);
    try {
      read(text.toString());
    } catch (TallystickException refused) {
      assertThat(refused.code()).isNotEqualTo("invariant_broken");
    }
  }

  @Test
  void whatIsGeneratedIsReadAgainAndDependsOnTheSeedAlone() throws IOException {
    String text = generated(7);
    assertThat(generated(7)).isEqualTo(text);
    assertThat(generated(8)).isNotEqualTo(text);
    StringWriter again = new StringWriter();
    ScenarioWriter.write(read(text).get(0), again);
    assertThat(again).hasToString(text);
  }

  private static String generated(long seed) throws IOException {
    StringWriter text = new StringWriter();
    ScenarioWriter.write(
        new Scenario(
            "seed", QueueGenerator.make(new QueueGenerator.Settings(300, 20, 10, 1.5, seed))),
        text);
    return text.toString();
  }

  private static List<Scenario> read(String text) throws IOException {
    return ScenarioReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }
}
