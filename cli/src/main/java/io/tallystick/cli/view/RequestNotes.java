package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.Json;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The notes of a program's request as text. The console has its own copy, {@code evidence.js},
 * because each approver's tool must read the signed bytes itself.
 */
final class RequestNotes {
  /** The code of the transfers in whose notes a program addresses the approver. */
  private static final int EVIDENCE = 923;

  private static final String SUMMARY = "Summary: ";
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");
  private static final Pattern RECORD = Pattern.compile("([a-z-]+ )?\\{(\".*)\\}");
  private static final Pattern TOKEN =
      Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"(:?)|[,{}\\[\\]]");
  private static final Pattern PLAIN = Pattern.compile("[^,:()\\\\]+");

  private RequestNotes() {}

  /** The request in the program's words, if its evidence begins with them. */
  static Optional<String> title(JsonNode waiting) {
    return evidence(waiting).stream()
        .limit(1)
        .filter(line -> line.startsWith(SUMMARY))
        .map(line -> line.substring(SUMMARY.length()))
        .findFirst();
  }

  /** The lines of evidence that an approval signs. */
  static List<String> evidence(JsonNode waiting) {
    if (!waiting.has("legs")) {
      return List.of();
    }
    byte[] rows = ApprovalStatement.of(waiting).subject();
    StringBuilder notes = new StringBuilder();
    int at = 0;
    for (JsonNode leg : waiting.path("legs")) {
      if (isEvidence(leg, rows, at)) {
        notes.append(Json.text(leg, "note"));
      }
      at += TransferRequest.BYTES;
    }
    return lines(notes.toString());
  }

  static boolean isEvidence(JsonNode leg, byte[] rows, int at) {
    return isSigned(Json.text(leg, "note"), rows, at) && TransferRequest.code(rows, at) == EVIDENCE;
  }

  static boolean isSigned(String note, byte[] rows, int at) {
    if (at + TransferRequest.BYTES > rows.length) {
      return false;
    }
    byte[] text = note.getBytes(StandardCharsets.UTF_8);
    ByteBuffer digest = ByteBuffer.wrap(Sha256.of(text, 0, text.length).toBytes());
    return digest.getLong() == TransferRequest.userData128High(rows, at)
        && digest.getLong() == TransferRequest.userData128Low(rows, at);
  }

  /** The lines of evidence, which may span notes. Notes have {@code \n} for a line feed. */
  static List<String> lines(String notes) {
    return ESCAPE
        .matcher(notes)
        .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : "$1")
        .lines()
        .toList();
  }

  /**
   * A JSON record as {@code name: value, name: value}; any other note as it is. It is not parsed,
   * so no field is dropped and no number rounded.
   */
  static String text(String note) {
    Matcher json = RECORD.matcher(note);
    if (!json.matches()) {
      return note;
    }
    String fields =
        TOKEN.matcher(json.group(2)).replaceAll(token -> Matcher.quoteReplacement(plain(token)));
    return json.group(1) == null ? fields : json.group(1) + '(' + fields + ')';
  }

  /** A value keeps its quotes if it could pose as further fields. */
  private static String plain(MatchResult token) {
    return switch (token.group()) {
      case "," -> ", ";
      case "{", "[" -> "(";
      case "}", "]" -> ")";
      default ->
          (PLAIN.matcher(token.group(1)).matches() ? token.group(1) : '"' + token.group(1) + '"')
              + (token.group(2).isEmpty() ? "" : ": ");
    };
  }
}
