package io.tallystick.nostro.message;

import io.tallystick.nostro.message.XmlDocument.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads answers to payment orders: pacs.002 (status) and pacs.004 (return). A transaction inherits
 * only from its own group. A group that no transaction refers to is an answer itself, since each of
 * our messages contains one order.
 */
final class PacsReader {
  private static final int GROUPS_MAX = 100_000;

  /** A transaction has about 200 values at most. */
  private static final int VALUES_MAX = 2_000;

  private final MessageSource source;

  /** Groups of the message, by {@code OrgnlMsgId}. One without it has the empty key. */
  private final Map<String, Part> groups = new LinkedHashMap<>();

  private Part header = new Part();

  /** A child of the message's element: its header, a group or a transaction. */
  private static final class Part {

    private final Map<String, String> values = new HashMap<>();
    private final List<String> reasons = new ArrayList<>();
    private final List<Element> charges = new ArrayList<>();
    private int count;

    /** Of a group: whether a transaction answers for its order. */
    private boolean isAnswered;

    /** Of a group: reasons of the last transaction under it that names another instruction. */
    private List<String> otherReasons = List.of();

    private Optional<String> get(String place) {
      return ElementTexts.first(values, place);
    }

    private Optional<String> reference(String place) {
      return get(place).flatMap(References::stated);
    }

    private Optional<String> firstReason() {
      return reasons.stream().findFirst();
    }
  }

  PacsReader(MessageSource source) {
    this.source = source;
  }

  /** Reads the one message of this reader. */
  void read(Element message) {
    message.read(this::child);
    groups.forEach(
        (id, group) -> {
          if (!group.isAnswered) {
            OriginalOrder original = new OriginalOrder("", id, "", "", Optional.empty());
            if (message.name().equals("PmtRtr")) {
              groupReturned(original, group);
            } else {
              groupStatus(original, group);
            }
          }
        });
  }

  private void child(Element child) {
    Part part = new Part();
    child.read(element -> value(part, element.placeIn(child), element));
    switch (child.isLeaf() ? "" : child.name()) {
      case "GrpHdr" -> header = part;
      case "OrgnlGrpInfAndSts", "OrgnlGrpInf" -> addGroup(part);
      case "TxInfAndSts" -> status(part);
      case "TxInf" -> returned(part);
      default -> {
        // Supplementary data says nothing about an order.
      }
    }
  }

  private void value(Part part, String place, Element element) {
    if (!element.isLeaf()) {
      return;
    }
    if (++part.count > VALUES_MAX) {
      throw source.malformed("a transaction has more than " + VALUES_MAX + " elements");
    }
    switch (place) {
      case "StsRsnInf/Rsn/Cd", "StsRsnInf/Rsn/Prtry", "RtrRsnInf/Rsn/Cd", "RtrRsnInf/Rsn/Prtry" ->
          part.reasons.add(element.text());
      case "ChrgsInf/Amt" -> part.charges.add(element);
      default -> {
        part.values.putIfAbsent(place, element.text());
        part.values.putIfAbsent(place + "@Ccy", element.currency());
      }
    }
  }

  private void addGroup(Part group) {
    if (groups.size() == GROUPS_MAX) {
      throw source.malformed("a message answers more than " + GROUPS_MAX + " groups");
    }
    groups.put(group.reference("OrgnlMsgId").orElse(""), group);
  }

  /** The transaction's group: the one that it names, or else the only one. */
  private Part group(Part part) {
    Optional<String> instruction = part.reference("OrgnlInstrId");
    Optional<String> message = part.reference("OrgnlGrpInf/OrgnlMsgId");
    Part named = groups.get(message.or(() -> instruction).orElse(""));
    if (named != null) {
      named.isAnswered = true;
      return named;
    }
    if (message.isPresent() || groups.size() != 1) {
      return new Part();
    }
    Part only = groups.values().iterator().next();
    only.isAnswered |= instruction.isEmpty();
    only.otherReasons = part.reasons;
    return only;
  }

  private OriginalOrder original(Part part, Part group) {
    return new OriginalOrder(
        part.reference("OrgnlInstrId").orElse(""),
        part.reference("OrgnlGrpInf/OrgnlMsgId").or(() -> group.reference("OrgnlMsgId")).orElse(""),
        part.reference("OrgnlEndToEndId").orElse(""),
        part.get("OrgnlUETR").orElse(""),
        amount(part, "OrgnlIntrBkSttlmAmt")
            .or(() -> amount(part, "OrgnlTxRef/IntrBkSttlmAmt"))
            .or(() -> amount(part, "OrgnlTxRef/Amt/InstdAmt")));
  }

  private Optional<Amount> amount(Part from, String place) {
    String currency = from.get(place + "@Ccy").orElse("");
    return from.get(place).map(text -> new Amount(source.amount(text, currency), currency));
  }

  private void status(Part part) {
    Part group = group(part);
    Optional<String> status = part.get("TxSts").or(() -> group.get("GrpSts"));
    List<String> reasons = new ArrayList<>(part.reasons);
    if (status.equals(group.get("GrpSts"))) {
      reasons.addAll(group.reasons);
    }
    source.messages().status(new OrderStatus(original(part, group), status.orElse(""), reasons));
  }

  private void returned(Part part) {
    Part group = group(part);
    // A returned group has no amount of its own once it lists transactions.
    group.isAnswered = true;
    Amount amount =
        amount(part, "RtrdIntrBkSttlmAmt")
            .orElseThrow(() -> source.malformed("a return has no amount (RtrdIntrBkSttlmAmt)"));
    long charges = 0;
    for (Element charge : part.charges) {
      if (charge.currency().equals(amount.currency())) {
        charges += source.amount(charge.text(), amount.currency());
        if (charges < 0) {
          throw source.malformed("the charges of a return are too large");
        }
      }
    }
    String id = part.get("RtrId").or(() -> header.get("MsgId")).orElse("");
    String reason = part.firstReason().or(group::firstReason).orElse("");
    OrderReturn money =
        new OrderReturn(
            original(part, group), id, amount.minorUnits(), amount.currency(), charges, reason);
    source.messages().returned(money);
    header.isAnswered = true;
  }

  private void groupStatus(OriginalOrder original, Part group) {
    Optional<String> status = group.get("GrpSts");
    // PART refers to the statuses of the transactions.
    if (status.isPresent() && !status.get().equals("PART")) {
      List<String> reasons = group.reasons.isEmpty() ? group.otherReasons : group.reasons;
      source.messages().status(new OrderStatus(original, status.get(), reasons));
    }
  }

  /** The header's total is the group's amount only if the message returns nothing else. */
  private void groupReturned(OriginalOrder original, Part group) {
    if (header.isAnswered) {
      return;
    }
    Optional<Amount> total = amount(header, "TtlRtrdIntrBkSttlmAmt");
    if (total.isEmpty() || groups.size() != 1) {
      throw source.malformed("a return has no amount (TtlRtrdIntrBkSttlmAmt)");
    }
    Amount amount = total.get();
    String id = header.get("MsgId").orElse("");
    String reason = group.firstReason().orElse("");
    OrderReturn money =
        new OrderReturn(
            original, id, amount.minorUnits(), amount.currency(), /* charges= */ 0, reason);
    source.messages().returned(money);
  }
}
