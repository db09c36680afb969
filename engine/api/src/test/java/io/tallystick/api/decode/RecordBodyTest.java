package io.tallystick.api.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordBodyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          leader  | {'node':null}                           | field_missing node
          leader  | {'node':0}                              | node_number_invalid node
          leader  | {'node':1.5}                            | value_invalid node
          leader  | {'node':1,'version':7.1}                | value_invalid version
          leader  | {'node':1,'address':'a:1'}              | field_unknown address
          member  | {'node':'1'}                            | field_missing address
          approve | {'key':'KEY'}                           | field_missing signature
          approve | {'key':'KEY','signature':'*'}           | value_invalid signature
          approve | {'key':'KEY','key':'KEY'}               | field_repeated key
          approve | {'key':'KEY','signature':'','reason':''} | field_unknown reason
          decline | {'key':'KEY','signature':'','reason':7} | value_invalid reason
          """)
  void aRefusalNamesItsField(String request, String json, String expected) {
    byte[] body =
        json.replace('\'', '"').replace("KEY", "a".repeat(32)).getBytes(StandardCharsets.UTF_8);
    TallystickException e =
        catchThrowableOfType(
            TallystickException.class,
            () -> {
              switch (request) {
                case "leader", "member" -> NodeOrder.read(body, request.equals("member"));
                default -> ApprovalOrder.read(body, request.equals("decline"));
              }
            });
    assertThat(e.code() + " " + e.field()).isEqualTo(expected);
  }
}
