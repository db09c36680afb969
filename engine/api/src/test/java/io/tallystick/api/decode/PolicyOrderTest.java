package io.tallystick.api.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import java.nio.charset.StandardCharsets;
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
