package io.tallystick.nostro.message;

import io.tallystick.nostro.message.XmlDocument.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a resolution of investigation (camt.029) of any version. Each transaction is an answer. So
 * is a group without transactions, and a message without either. A transaction takes what it lacks
 * from its group, and then from the message.
 */
final class ResolutionReader {
  static final String MESSAGE = "RsltnOfInvstgtn";

  /** A transaction has about 200 values at most. */
  private static final int VALUES_MAX = 2_000;

  private static final String CANCELLED = "CNCL";

  /** A message with these statuses may accept a transaction. PECR: partly executed. */
  private static final Set<String> ACCEPTING = Set.of("", CANCELLED, "ACCR", "PECR");

  private final MessageSource source;
  private final Part message = new Part();
  private Part group = new Part();
  private int answers;

  /** The values of the message itself, of a group or of a transaction. */
  private final class Part {
    private final Map<String, String> values = new HashMap<>();
    private final List<String> reasons = new ArrayList<>();
    private final List<String> originators = new ArrayList<>();
    private int count;

    private Part read(Element parent) {
      parent.read(element -> add(element.placeIn(parent), element));
      return this;
    }

    private void add(String place, Element element) {
      if (!element.isLeaf() || element.text().isEmpty()) {
        return;
      }
      if (++count > VALUES_MAX) {
        throw source.malformed("an answer has more than " + VALUES_MAX + " elements");
      }
      switch (place) {
        case "CxlStsRsnInf/Rsn/Cd", "CxlStsRsnInf/Rsn/Prtry", "CxlStsRsnInf/AddtlInf" ->
            reasons.add(element.text());
        case "CxlStsRsnInf/Orgtr/Id/OrgId/AnyBIC", "CxlStsRsnInf/Orgtr/Id/OrgId/BICOrBEI" ->
            originators.add(element.text());
        default -> {
          values.putIfAbsent(place, element.text());
          values.putIfAbsent(place + "@Ccy", element.currency());
        }
      }
    }

    private Optional<String> get(String... places) {
      return ElementTexts.first(values, places).flatMap(References::stated);
    }
  }

  ResolutionReader(MessageSource source) {
    this.source = source;
  }

  /** Reads the one message of this reader. */
  void read(Element root) {
    root.read(
        element -> {
          if (!element.isLeaf() && element.name().equals("CxlDtls")) {
            details(element);
          } else {
            message.add(element.placeIn(root), element);
          }
        });
    if (answers == 0) {
      answer(new Part());
    }
  }

  private void details(Element details) {
    int before = answers;
    group = new Part();
    details.read(
        element -> {
          if (!element.isLeaf() && element.name().equals("OrgnlGrpInfAndSts")) {
            group = new Part().read(element);
          } else if (!element.isLeaf() && element.name().equals("TxInfAndSts")) {
            answer(new Part().read(element));
          }
        });
    if (answers == before) {
      answer(new Part());
    }
  }

  private void answer(Part transaction) {
    answers++;
    String caseId =
        Stream.of(transaction, group, message)
            .flatMap(part -> part.get("RslvdCase/Id").stream())
            .findFirst()
            .orElse("");
    String sender =
        message
            .get(
                "Assgnmt/Assgnr/Agt/FinInstnId/BICFI",
                "Assgnmt/Assgnr/Agt/FinInstnId/BIC",
                "Assgnmt/Assgnr/Pty/Id/OrgId/AnyBIC",
                "Assgnmt/Assgnr/Pty/Id/OrgId/BICOrBEI")
            .orElse("");
    source
        .messages()
        .resolved(
            new RecallAnswer(
                original(transaction),
                message.get("Assgnmt/Id").orElse(""),
                caseId,
                status(transaction),
                String.join(" ", (transaction.reasons.isEmpty() ? group : transaction).reasons),
                sender,
                Stream.concat(transaction.originators.stream(), group.originators.stream())
                    .toList()));
  }

  /** A transaction's ACCR is the message's CNCL, unless the message contradicts it. */
  private String status(Part transaction) {
    String overall = message.get("Sts/Conf").orElse("");
    String own = transaction.get("TxCxlSts").or(() -> group.get("GrpCxlSts")).orElse(overall);
    if (own.equals("ACCR") || own.equals(CANCELLED)) {
      return ACCEPTING.contains(overall) ? CANCELLED : "PDCR";
    }
    return own;
  }

  private OriginalOrder original(Part transaction) {
    return new OriginalOrder(
        transaction.get("OrgnlInstrId").orElse(""),
        transaction.get("OrgnlGrpInf/OrgnlMsgId").or(() -> group.get("OrgnlMsgId")).orElse(""),
        transaction.get("OrgnlEndToEndId").orElse(""),
        transaction.get("OrgnlUETR").orElse(""),
        amount(transaction, "OrgnlIntrBkSttlmAmt")
            .or(() -> amount(transaction, "OrgnlTxRef/IntrBkSttlmAmt")));
  }

  private Optional<Amount> amount(Part transaction, String place) {
    String currency = transaction.get(place + "@Ccy").orElse("");
    return transaction.get(place).map(text -> new Amount(source.amount(text, currency), currency));
  }
}
