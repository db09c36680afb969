package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.RowResult;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs a task's step without a browser, and holds its transfers against its dialog. */
public final class PressedButton {
  private final Action action;
  private final JsonNode dialog;
  private final Map<String, String> values = new HashMap<>();

  /** The first button with a text, with the suggested values. */
  public PressedButton(PageContent page, String button) {
    List<String> offered =
        page.actions().stream().map(one -> one.toJson().path("button").asText()).toList();
    assertThat(offered).contains(button);
    action = page.actions().get(offered.indexOf(button));
    dialog = action.toJson();
    dialog
        .path("fields")
        .forEach(one -> values.put(one.path("name").asText(), one.path("value").asText()));
  }

  /** A button of the page Now. */
  public static PressedButton now(List<ConsolePage> pages, String button) {
    return new PressedButton(pages.get(0).read().apply(Address.parse("now")), button);
  }

  /** The remarks on waiting requests, each after its kind. */
  public static List<String> remarks(List<ConsolePage> pages) {
    List<String> texts = new ArrayList<>();
    ShownPage.json(pages, RequestRemark.PAGE)
        .path("remarks")
        .forEach(one -> texts.add(one.path("kind").asText() + ' ' + one.path("text").asText()));
    return texts;
  }

  public PressedButton with(String field, String value) {
    values.put(field, value);
    return this;
  }

  public String effect() {
    return dialog.path("effect").asText();
  }

  public List<String> words() {
    return action.words(values);
  }

  /** Runs the command, which must succeed and book something. Returns its output. */
  public String run(Ledger ledger, ProgramCommands.Runner commands) {
    List<List<Posting>> sent = new ArrayList<>();
    Ledger watched =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            sent.add(rows);
            return super.submit(rows);
          }
        };
    List<String> words = new ArrayList<>(words().subList(1, words().size()));
    words.add("--by=console");
    StringWriter output = new StringWriter();
    int exitCode =
        commands.run(watched, new PrintWriter(output, true), words.toArray(String[]::new));
    assertThat(exitCode).as("%s: %s", words, output).isZero();
    assertThat(sent).as("%s", words).isNotEmpty();
    sent.forEach(this::check);
    return output.toString();
  }

  /**
   * Follows action-check.js, which refuses a transfer that contradicts a term of its code, or lacks
   * the stated approval. It would show any other, which only a previewed step announces.
   */
  private void check(List<Posting> rows) {
    List<JsonNode> terms = dialog.path("terms").findParents("code");
    List<JsonNode> binding =
        terms.stream().filter(term -> !term.path("is_routine").asBoolean()).toList();
    for (Posting row : rows) {
      // What a pay-in repays of a debt is known only when it runs.
      boolean mayBeShown = dialog.path("is_previewed").asBoolean() || row.code() == Codes.BANK_DEBT;
      if (!mayBeShown
          || binding.stream().anyMatch(term -> term.path("code").asInt() == row.code())) {
        assertThat(terms)
            .as(
                "%s writes %s: state it with books(), or mark the step previewed()",
                dialog.path("button"), row)
            .anyMatch(term -> fits(term, row));
      }
    }
    List<JsonNode> written =
        binding.stream().filter(term -> rows.stream().anyMatch(row -> fits(term, row))).toList();
    if (!written.isEmpty() && binding.stream().anyMatch(term -> term.has("is_approval"))) {
      assertThat(written).as("the approval of %s", rows).anyMatch(term -> term.has("is_approval"));
    }
  }

  private boolean fits(JsonNode term, Posting row) {
    List<String> parts = new ArrayList<>();
    term.path("note").forEach(part -> parts.add(filled(part)));
    String note = parts.stream().map(Pattern::quote).collect(Collectors.joining(".*"));
    return term.path("code").asInt() == row.code()
        && (parts.isEmpty() || row.note().matches(note))
        && (term.has("debit") ? row.movement().equals(money(term)) : row.movement().amount() == 0);
  }

  private Movement money(JsonNode term) {
    BigDecimal amount = new BigDecimal(filled(term.path("amount")));
    if (term.path("amount").asText().equals("{amount}")) {
      amount =
          amount.movePointRight(
              dialog.findValues("scale").stream().mapToInt(JsonNode::asInt).max().orElseThrow());
    }
    return new Movement(
        filled(term.path("debit")),
        filled(term.path("credit")),
        amount.longValueExact(),
        term.path("ledger").asText());
  }

  private String filled(JsonNode template) {
    String text = template.asText();
    for (Map.Entry<String, String> field : values.entrySet()) {
      text = text.replace('{' + field.getKey() + '}', field.getValue());
    }
    return text;
  }
}
