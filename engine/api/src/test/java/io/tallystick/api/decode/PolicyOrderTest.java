package io.tallystick.api.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A request with a policy contains the complete policy, and the version that it replaces. */
class PolicyOrderTest {
  private static PolicyOrder read(String json) {
    return PolicyOrder.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "");
  }

  @Test
  void theLongestListIsReadAndAnEndlessOneIsRefused() {
    String json = "{'version':0,'counterparties':%s}";
    List<Integer> ids = IntStream.rangeClosed(1, 5_000).boxed().toList();
    assertThat(
            read(json.formatted(ids.subList(0, Policy.COUNTERPARTIES_MAX)))
                .policy()
                .counterparties())
        .hasSize(Policy.COUNTERPARTIES_MAX);
    TallystickException e =
        catchThrowableOfType(TallystickException.class, () -> read(json.formatted(ids)));
    assertThat(e.code() + " " + e.field()).isEqualTo("value_too_long counterparties");
  }

  @Test
  void everyFieldButTheVersionMayBeLeftOutOrNull() {
    assertThat(read("{'version':3}")).isEqualTo(new PolicyOrder(Policy.OPEN, 3));
    String nulls =
        "{'version':0,'frozen':null,'transfer_max':null,'windows':null,'counterparties':null,"
            + "'approvers':null,'approvals':null,'approvals_above':null,'approval_seconds':null,"
            + "'change_approvals':null}";
    assertThat(read(nulls)).isEqualTo(new PolicyOrder(Policy.OPEN, 0));
    assertThat(read("{'version':0,'windows':[{'seconds':5,'count_max':null}]}").policy().windows())
        .containsExactly(new WindowLimit(5, Policy.NO_LIMIT, Policy.NO_LIMIT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'transfer_max':'5'}              | field_missing  | version
          {'version':null}                  | field_missing  | version
          {'version':0,'limit':null}        | field_unknown  | limit
          {'version':0,'transfer_max':true} | value_invalid  | transfer_max
          {'version':0,'counterparties':[null]}        | value_invalid | counterparties
          {'version':0,'counterparties':['shop',true]} | value_invalid | counterparties
          {'version':0,'key_names':{'anna':'Anna'}} | key_id_malformed | key
          {'version':0,'key_names':{'00000000000000000000000000000001':'A=1'}} | policy_invalid | key_names
          {'version':0,'key_names':{'00000000000000000000000000000001':7}}     | value_invalid  | key_names
          {'version':0,'transfer_max':1.5}                    | value_invalid  | transfer_max
          {'version':0,'transfer_max':1e3}                    | value_invalid  | transfer_max
          {'version':0,'transfer_max':-1}                     | value_invalid  | transfer_max
          {'version':0,'transfer_max':''}                     | value_invalid  | transfer_max
          {'version':0,'transfer_max':'null'}                 | value_invalid  | transfer_max
          {'version':0,'transfer_max':' 5'}                   | value_invalid  | transfer_max
          {'version':0,'transfer_max':[5]}                    | value_invalid  | transfer_max
          {'version':0,'transfer_max':{'text':'5'}}           | value_invalid  | transfer_max
          {'version':0,'transfer_max':99999999999999999999}   | value_invalid  | transfer_max
          {'version':0,'transfer_max':9223372036854775808}    | policy_invalid | transfer_max
          {'version':0,'frozen':'true'}                       | value_invalid  | frozen
          {'version':0,'frozen':0}                            | value_invalid  | frozen
          {'version':0,'frozen':''}                           | value_invalid  | frozen
          {'version':0,'frozen':' '}                          | value_invalid  | frozen
          {'version':0,'frozen':'null'}                       | value_invalid  | frozen
          {'version':0,'counterparties':''}                   | value_invalid  | counterparties
          {'version':0,'counterparties':' '}                  | value_invalid  | counterparties
          {'version':0,'counterparties':'shop'}               | value_invalid  | counterparties
          {'version':0,'windows':[null]}                      | value_invalid  | windows
          {'version':0,'windows':['']}                        | value_invalid  | windows
          {'version':0,'key_names':''}                        | value_invalid  | key_names
          {'version':0,'key_names':{'a':null}}                | value_invalid  | key_names
          {'version':0,'key_names':{'a':true}}                | value_invalid  | key_names
          {'version':0,'windows':[{'seconds':0.5}]}           | value_invalid  | windows.seconds
          {'version':0,'windows':[{'max':1}]}                 | field_unknown  | windows.max
          {'version':0,'windows':[{'seconds':1,'seconds':2}]} | field_repeated | windows
          null                                                | json_malformed | ``
          {'version':0}{}                                     | json_malformed | ``
          {'version':0,'windows':[                            | json_malformed | ``
          {'version':0,'version':0}         | field_repeated | version
          {'version':0,'transfer_max':99999999999999999999999999999999999999999999999999999999999999999} | value_too_long | transfer_max
          """)
  void whatIsNoPolicyIsRefusedByField(String json, String code, String field) {
    TallystickException e = catchThrowableOfType(TallystickException.class, () -> read(json));
    assertThat(e.code()).isEqualTo(code);
    assertThat(e.field()).isEqualTo(field);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'approvals':0                      | 0
          'approvals':2                      | 1
          'approvals':2,'change_approvals':0 | 0
          'approvals':0,'change_approvals':2 | 2
          """)
  void aPolicyThatRequiresApprovalsRequiresOneForItsChangeByDefault(String fields, int expected) {
    String json =
        "{'version':0,'approvers':['%1$s1','%1$s2'],%2$s}".formatted("0".repeat(31), fields);
    assertThat(read(json).policy().changeApprovals()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"approvals", "change_approvals"})
  void moreApprovalsThanApproversAreToldWhatTheBoundIs(String field) {
    String json = "{'version':0,'approvers':['" + "0".repeat(31) + "1'],'" + field + "':2}";
    TallystickException e = catchThrowableOfType(TallystickException.class, () -> read(json));
    assertThat(e.code()).isEqualTo("policy_invalid");
    assertThat(e.field()).isEqualTo(field);
    assertThat(e).hasMessage("from 0 to the number of approvers, which is 1");
  }
}
