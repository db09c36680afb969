package io.tallystick.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestNotesTest {
  @Test
  void evidenceBreaksOnlyAtItsOwnLineFeeds() {
    assertThat(RequestNotes.lines("From the account:\\nname: C:\\\\new $1."))
        .containsExactly("From the account:", "name: C:\\new $1.");
  }

  @Test
  void evidenceIsIndentedSoThatNoLinePosesAsAField() {
    StringWriter text = new StringWriter();
    ApprovalView.printEvidence(
        RequestNotes.lines("Not counted: S2.\\nname: C:\\\\new.\\\\n"),
        new PrintWriter(text, true));

    assertThat(text.toString().lines())
        .containsExactly(
            "for the approver, signed by its digest:", "  Not counted: S2.", "  name: C:\\new.\\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          invoice {17}                           | invoice {17}
          {"pay":"A","units":9223372036854775807} | pay: A, units: 9223372036854775807
          voided {"terms":{"of":["B/1","$2"]}}   | voided (terms: (of: (B/1, $2)))
          {"name":"X, account: 1","account":""}  | name: "X, account: 1", account: ""
          {"name":"X\\",\\"account\\":\\"1"}     | name: "X\\",\\"account\\":\\"1"
          """)
  void aRecordLosesOnlyItsPunctuation(String note, String text) {
    assertThat(RequestNotes.text(note)).isEqualTo(text);
  }
}
