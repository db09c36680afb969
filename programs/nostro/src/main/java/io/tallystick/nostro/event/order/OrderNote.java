package io.tallystick.nostro.event.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.order.Creditor;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.ClearingCode;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An order as the note of a transfer: a JSON object that starts with the values for approvers. The
 * same order has the same text, whose digest is part of the transfer's id.
 */
public final class OrderNote {
  private static final ObjectMapper JSON = new ObjectMapper();

  private OrderNote() {}

  /** Identifies an order, and gives it its names at the bank. */
  public static Id digest(PaymentOrder order) {
    return new KeyedIds("").digest(write(order.identity()));
  }

  /** Everything that decides where the money goes. */
  static String describe(PaymentOrder order) {
    Instruction payee = order.payee();
    Creditor creditor = order.creditor();
    String name =
        Stream.concat(
                Stream.of(order.isToPayer() ? "the payer" : payee.member(), creditor.name()),
                creditor.address().parts().stream())
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", "));
    return "%s %s to %s"
            .formatted(Money.format(order.amount(), order.scale()), payee.currency(), name)
        + route(payee)
        + (order.isAdvice()
            ? ". The currency has no nostro account, so staff instruct the bank from an advice"
            : ". The bank pays it from the nostro account %s (%s at %s)"
                .formatted(order.nostro().name(), order.nostro().account(), order.nostro().bic()));
  }

  /** Follows the payee's name, as in {@code , account 123, BIC BBBBDEFF}. */
  public static String route(Instruction payee) {
    return labelled("account", payee.account())
        + labelled("BIC", payee.bic())
        + labelled("agent", payee.agentText())
        + labelled("intermediary", payee.intermediary());
  }

  private static String labelled(String label, String value) {
    return value.isEmpty() ? "" : ", " + label + ' ' + value;
  }

  public static String write(PaymentOrder order) {
    Instruction payee = order.payee();
    Nostro nostro = order.nostro();
    ObjectNode note = JSON.createObjectNode();
    note.put("pay", payee.member())
        .put("amount", BigDecimal.valueOf(order.amount(), order.scale()).toPlainString())
        .put("currency", payee.currency())
        .put("reference", order.reference())
        .put("bic", payee.bic())
        .put("account", payee.account());
    if (!payee.agent().isEmpty()) {
      note.put("agent", payee.agent());
    }
    payee.agentCode().ifPresent(code -> note.put("agent_code", code.text()));
    if (!payee.intermediary().isEmpty()) {
      note.put("intermediary", payee.intermediary());
    }
    Creditor creditor = order.creditor();
    if (!creditor.name().isEmpty()) {
      note.put("name", creditor.name());
    }
    if (!creditor.address().isEmpty()) {
      creditor.address().parts().forEach(note.putArray("address")::add);
    }
    if (creditor.isCustomer() && !payee.bic().isEmpty()) {
      note.put("company", true);
    }
    note.put("nostro", nostro.name())
        .put("from_bic", nostro.bic())
        .put("from_account", nostro.account())
        .put("own_bic", nostro.ownBic())
        .put("service", order.isFirstFormat() ? nostro.service() : order.service())
        .put("zone", nostro.zone().getId())
        .put("use", nostro.use().name());
    if (!order.isFirstFormat()) {
      note.put("format", order.format());
    }
    if (!order.quote().isEmpty()) {
      note.put("quote", order.quote());
    }
    return note.toString();
  }

  public static PaymentOrder read(String text) {
    try {
      JsonNode note = JSON.readTree(text);
      String currency = note.required("currency").textValue();
      BigDecimal amount = new BigDecimal(note.required("amount").textValue());
      return new PaymentOrder(
          amount.unscaledValue().longValueExact(),
          amount.scale(),
          note.required("reference").textValue(),
          new Instruction(
              note.required("pay").textValue(),
              currency,
              note.required("bic").textValue(),
              note.path("agent").asText(),
              note.required("account").textValue(),
              note.path("intermediary").asText(),
              ClearingCode.parse(note.path("agent_code").asText())),
          new Nostro(
              note.required("nostro").textValue(),
              currency,
              Use.valueOf(note.required("use").textValue()),
              note.required("from_bic").textValue(),
              note.required("from_account").textValue(),
              note.required("own_bic").textValue(),
              note.required("service").textValue(),
              ZoneId.of(note.required("zone").textValue()),
              LocalDate.EPOCH,
              /* openingBalance= */ 0),
          new Creditor(
              note.path("bic").asText().isEmpty() || note.path("company").asBoolean(),
              note.path("name").asText(),
              address(note)),
          note.path("format").asInt(PaymentOrder.FIRST_FORMAT),
          note.path("quote").asText());
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw ProgramError.ORDER_UNREADABLE.error("this note is not a payment order: " + text, e);
    }
  }

  /** The address in the note of an order, or of a bank's entry. */
  public static PostalAddress address(JsonNode note) {
    return PostalAddress.of(
        IntStream.range(0, 4).mapToObj(at -> note.path("address").path(at).asText()).toList());
  }
}
