package io.tallystick.nostro.order;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;

/**
 * An order as the note of a transfer: a JSON object that starts with the values for approvers. The
 * same order has the same text, whose digest is part of the transfer's id.
 */
public final class OrderNote {
  private static final ObjectMapper JSON = new ObjectMapper();

  private OrderNote() {}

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
    if (!order.payeeName().isEmpty()) {
      note.put("name", order.payeeName());
    }
    note.put("nostro", nostro.name())
        .put("from_bic", nostro.bic())
        .put("from_account", nostro.account())
        .put("own_bic", nostro.ownBic())
        .put("service", nostro.service())
        .put("zone", nostro.zone().getId())
        .put("use", nostro.use().name());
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
              note.required("account").textValue()),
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
          note.path("name").asText());
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw TallystickException.of(
          ErrorKind.INTERNAL, "order_unreadable", "this note is not a payment order: " + text, e);
    }
  }
}
