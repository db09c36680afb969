package io.tallystick.program.event;

import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The values that a requester typed, overrode or accepted, and any doubt, in sentences for the
 * second person. It is stored as text, since {@code approval list} and the node's console have no
 * program to ask.
 *
 * <p>An approval signs transfers, but not their notes. Evidence is therefore a transfer of its own
 * whose {@code user_data_128} is the digest of its note. The other rows of the request keep their
 * ids and notes, so a repeat still recognises a step that was booked without evidence.
 *
 * @param sentences must be the same whenever the request is repeated, so they contain no times
 */
public record Evidence(List<String> sentences) {
  public static final Evidence NONE = new Evidence(List.of());

  /** Begins a {@link #summary}. {@code evidence.js} depends on it. */
  private static final String SUMMARY = "Summary: ";

  /** Evidence that is shown line by line. No text within a line can begin another. */
  public static Evidence ofLines(List<String> lines) {
    return new Evidence(List.of(String.join("\n", lines.stream().map(Evidence::oneLine).toList())));
  }

  /** The first line of evidence whose first sentence is to be the request's title. */
  public static String summary(String text) {
    return SUMMARY + text;
  }

  /** Returns a copy that begins with further lines. */
  public Evidence below(List<String> lines) {
    String rest = sentences.isEmpty() ? "" : '\n' + String.join(" ", sentences);
    return new Evidence(List.of(ofLines(lines).sentences.get(0) + rest));
  }

  static String oneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ");
  }

  /** Returns a copy with a further sentence. */
  public Evidence and(String sentence) {
    List<String> all = new ArrayList<>(sentences);
    all.add(sentence.replaceAll("\\p{Cc}", " "));
    return new Evidence(List.copyOf(all));
  }

  /**
   * Returns a copy that shows a typed value beside the original, unless it is blank or the same.
   *
   * @param field begins the sentence, such as {@code Account}
   * @param source of the original, such as {@code the statement}
   * @param original empty if the source has none
   */
  public Evidence typed(String field, String typed, String source, String original) {
    if (typed.isBlank() || typed.equals(original)) {
      return this;
    }
    String instead = original.isEmpty() ? "none" : '"' + original + '"';
    return and(
        "%s: the requester entered \"%s\"; %s has %s.".formatted(field, typed, source, instead));
  }

  /**
   * Appends the evidence to a chain. Returns the chain itself if there is no evidence, or if the
   * chain does not debit {@link Ops#CONTROL}.
   */
  public List<Posting> on(List<Posting> chain) {
    Optional<Posting> approval =
        chain.stream().filter(row -> row.movement().debit().equals(Ops.CONTROL)).findFirst();
    if (sentences.isEmpty() || approval.isEmpty()) {
      return chain;
    }

    List<Posting> rows = new ArrayList<>(chain);
    // Nothing is cut off, or a long value could push its original out of sight.
    for (String note : NoteText.split(String.join(" ", sentences))) {
      rows.add(new EvidenceStated(note).posting(approval.get(), rows.size()));
    }
    return Ops.chain(rows);
  }
}
