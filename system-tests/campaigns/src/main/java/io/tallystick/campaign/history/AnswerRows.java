package io.tallystick.campaign.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.Checks;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.load.wire.BinaryResults;
import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.LedgerResult;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.KeyResult;
import io.tallystick.protocol.member.ParticipantResult;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;

/**
 * Results of the rows in a 200 response.
 *
 * @param results result numbers; 0 is {@code created}
 * @param timestamps nanoseconds since 1970; 0 where the response has none
 */
record AnswerRows(int[] results, long[] timestamps) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  static AnswerRows of(ClientBody body, byte[] response, int length) {
    return body.binary() ? binary(body.rows(), response, length) : json(body, response, length);
  }

  private static AnswerRows binary(int rows, byte[] response, int length) {
    int[] results = new int[rows];
    long[] timestamps = new long[rows];
    int entries = BinaryResults.entries(length);
    for (int i = 0; i < entries; i++) {
      int index = BinaryResults.index(response, i);
      Checks.inRange(index, 0, rows - 1, "row index in a response");
      Checks.that(results[index] == 0, "a response lists each row once");
      results[index] = BinaryResults.result(response, i);
      timestamps[index] = BinaryResults.timestamp(response, i);
      Checks.that(results[index] != 0, "a response lists only rows that were not created");
    }
    return new AnswerRows(results, timestamps);
  }

  private static AnswerRows json(ClientBody body, byte[] response, int length) {
    JsonNode rows;
    try {
      rows = MAPPER.readTree(response, 0, length);
    } catch (IOException e) {
      throw CampaignError.ANSWER_MALFORMED.error("a 200 response is not valid JSON", e);
    }
    Checks.equal(rows.size(), body.rows(), "number of rows in a response");
    int[] results = new int[body.rows()];
    long[] timestamps = new long[body.rows()];
    for (int i = 0; i < results.length; i++) {
      results[i] = number(body.kind(), rows.get(i).path("result").asText());
      timestamps[i] = rows.get(i).path("timestamp").asLong(0);
    }
    return new AnswerRows(results, timestamps);
  }

  private static int number(BodyKind kind, String wireName) {
    String name = wireName.toUpperCase(Locale.ROOT);
    return switch (kind) {
      case TRANSFERS -> TransferResult.valueOf(name).number();
      case ACCOUNTS -> AccountResult.valueOf(name).number();
      case LEDGERS -> LedgerResult.valueOf(name).number();
      case PARTICIPANTS -> ParticipantResult.valueOf(name).number();
      case KEYS -> KeyResult.valueOf(name).number();
      case CLAIMS, RESTRICTIONS ->
          throw new IllegalArgumentException("no client of a campaign sends " + kind);
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AnswerRows rows
        && Arrays.equals(results, rows.results)
        && Arrays.equals(timestamps, rows.timestamps);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(results) + Arrays.hashCode(timestamps);
  }
}
