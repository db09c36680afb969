package io.tallystick.nostro.desk;

import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An order as a program's own file states it.
 *
 * @param transfer of a pay-out without a nostro account; the others have names
 */
record WrittenOrder(Path file, PayOutTerms terms, Optional<PublicId> transfer) {
  /** Member and currency, then the order's name or the id of its transfer. */
  private static final Pattern FILE_NAME =
      Pattern.compile("(.+)-([A-Z]{3})-(?:([0-9A-Z]{16})|(?:0x)?([0-9a-f]{32}))\\.xml");

  private static final Pattern AMOUNT_TEXT = Pattern.compile("[0-9]{1,19}(\\.[0-9]+)?");
  private static final String REFERENCE = "EndToEndId";

  /** Has an order's own reference, also if its end-to-end id is the payee's. An advice lacks it. */
  private static final String REMITTANCE = "Ustrd";

  private static final String AMOUNT = "IntrBkSttlmAmt";
  private static final String UETR = "UETR";

  /** Empty for another kind of file. */
  static Optional<WrittenOrder> read(Path file) throws IOException {
    Matcher name = FILE_NAME.matcher(file.getFileName().toString());
    Map<String, String> values = name.matches() ? values(Files.readAllBytes(file)) : Map.of();
    if (!values.containsKey(REFERENCE)
        || !AMOUNT_TEXT.matcher(values.getOrDefault(AMOUNT, "")).matches()) {
      return Optional.empty();
    }
    Optional<PublicId> transfer =
        Optional.ofNullable(name.group(4))
            .map(hex -> new PublicId(Id.parse("0x" + hex, Id.OPERATOR)));
    PayOutTerms terms =
        new PayOutTerms(
            name.group(1),
            name.group(2),
            values.getOrDefault(REMITTANCE, values.get(REFERENCE)),
            // It is written with the currency's decimal places.
            new BigDecimal(values.get(AMOUNT)).unscaledValue().longValueExact(),
            transfer.isPresent()
                ? List.of()
                : List.of(name.group(3), values.getOrDefault(UETR, name.group(3))));
    return Optional.of(new WrittenOrder(file, terms, transfer));
  }

  private static Map<String, String> values(byte[] document) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    Map<String, String> values = new HashMap<>();
    try {
      XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(document));
      while (xml.hasNext()) {
        xml.next();
        if (xml.isStartElement()
            && Set.of(REFERENCE, REMITTANCE, AMOUNT, UETR).contains(xml.getLocalName())) {
          values.put(xml.getLocalName(), xml.getElementText());
        }
      }
      return values;
    } catch (XMLStreamException notAnOrder) {
      return Map.of();
    }
  }
}
