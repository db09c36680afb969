package io.tallystick.nostro;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The publicly documented rules of CBPR+ that concern the elements which we write. Swift's own
 * schemas are licensed, and are not used.
 */
final class CbprRules {
  private static final String FIN_X = "[A-Za-z0-9/?:().,'+ -]";
  private static final String BIC = "[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?";
  private static final String TIME = "[0-9-]{10}T[0-9:.]+[+-][01][0-9]:[0-5][0-9]";

  private final List<Element> elements;

  CbprRules(Path file) throws IOException {
    try {
      NodeList all =
          DocumentBuilderFactory.newDefaultInstance()
              .newDocumentBuilder()
              .parse(file.toFile())
              .getElementsByTagName("*");
      elements =
          IntStream.range(0, all.getLength()).mapToObj(at -> (Element) all.item(at)).toList();
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(e);
    }
  }

  /** The texts of the elements whose path ends like this one. */
  List<String> all(String path) {
    return elements.stream()
        .filter(element -> path(element).endsWith('/' + path))
        .map(Element::getTextContent)
        .toList();
  }

  private static String path(Node node) {
    return node instanceof Element ? path(node.getParentNode()) + '/' + node.getNodeName() : "";
  }

  String text(String path) {
    return String.join("|", all(path));
  }

  private boolean has(String path) {
    return !all(path).isEmpty();
  }

  private boolean each(String form, String... paths) {
    return Stream.of(paths).flatMap(path -> all(path).stream()).allMatch(one -> one.matches(form));
  }

  private boolean same(String one, String other) {
    return has(one) && all(one).equals(all(other));
  }

  List<String> broken() {
    Map<String, BooleanSupplier> rules = new LinkedHashMap<>();
    addForAll(rules);
    if (has("FIToFICstmrCdtTrf")) {
      addForCustomers(rules, text("BizSvc").equals("swift.cbprplus.04"));
    } else {
      rules.put("no slash in place 16", () -> !text("EndToEndId").matches("/.*|.{15}/.*|.*//.*"));
      rules.put("both parties are banks", () -> has("Dbtr/FinInstnId") && has("Cdtr/FinInstnId"));
    }
    return rules.keySet().stream().filter(rule -> !rules.get(rule).getAsBoolean()).toList();
  }

  private void addForAll(Map<String, BooleanSupplier> rules) {
    rules.put("a header with a service", () -> text("BizSvc").matches("swift\\.cbprplus\\.0[34]"));
    rules.put("the header has the message's id", () -> same("BizMsgIdr", "GrpHdr/MsgId"));
    rules.put(
        "the header names the message's definition",
        () ->
            has("MsgDefIdr")
                && elements.stream()
                    .anyMatch(one -> one.getAttribute("xmlns").endsWith(':' + text("MsgDefIdr"))));
    rules.put(
        "sender and receiver are the instructing and the instructed agent",
        () ->
            same("Fr/FIId/FinInstnId/BICFI", "InstgAgt/FinInstnId/BICFI")
                && same("To/FIId/FinInstnId/BICFI", "InstdAgt/FinInstnId/BICFI"));
    rules.put(
        "one transaction", () -> text("NbOfTxs").equals("1") && all("CdtTrfTxInf").size() == 1);
    rules.put("times have an offset", () -> each(TIME, "CreDt", "CreDtTm"));
    rules.put("an instruction id", () -> text("InstrId").matches("[A-Z0-9]{1,16}"));
    rules.put(
        "a UETR",
        () -> text("UETR").matches("[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f-]{16}"));
    rules.put("references in FIN X", () -> each(FIN_X + "{1,35}", "MsgId", "EndToEndId"));
    rules.put("a settlement date", () -> has("IntrBkSttlmDt") && has("IntrBkSttlmAmt"));
    rules.put("BICs of ISO 9362", () -> each(BIC, "BICFI", "AnyBIC"));
    rules.put("a bank's name only with its address", () -> !has("FinInstnId/Nm"));
    rules.put(
        "no empty element",
        () -> elements.stream().noneMatch(one -> one.getTextContent().isBlank()));
  }

  private void addForCustomers(Map<String, BooleanSupplier> rules, boolean isOf2026) {
    boolean hasTown = has("TwnNm") && has("Ctry");
    rules.put("the instructed amount, without charges", () -> same("InstdAmt", "IntrBkSttlmAmt"));
    rules.put("a charge bearer", () -> text("ChrgBr").matches("SHAR|DEBT"));
    rules.put("both parties' banks", () -> has("DbtrAgt/FinInstnId") && has("CdtrAgt/FinInstnId"));
    for (String party : List.of("Dbtr", "Cdtr")) {
      rules.put(
          party + " by BIC or by name",
          () -> has(party + "/Id/OrgId/AnyBIC") != has(party + "/Nm"));
      rules.put(
          party + " address with a name", () -> !has(party + "/PstlAdr") || has(party + "/Nm"));
    }
    rules.put("names in the extended set", () -> each("[ -~]{1,140}", "Nm"));
    rules.put(
        "parts of an address",
        () ->
            each("[ -~]{1,16}", "PstCd")
                && each("[ -~]{1,35}", "TwnNm")
                && each("[A-Z]{2}", "Ctry"));
    rules.put(
        "town and country, or only lines",
        () ->
            hasTown
                || !(has("TwnNm") || has("Ctry") || has("PstCd") || (isOf2026 && has("AdrLine"))));
    rules.put(
        "two lines of 70 beside a town, otherwise three of 35",
        () ->
            all("AdrLine").size() <= (hasTown ? 2 : 3)
                && each(hasTown ? "[ -~]{1,70}" : "[ -~]{1,35}", "AdrLine"));
  }
}
