package io.tallystick.gatling.command;

import io.tallystick.gatling.command.AssertionResults.Result;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes assertions as JUnit XML, one test case each, for CI servers. */
final class JunitFile {
  private JunitFile() {}

  static void write(Path file, String simulation, List<Result> results) throws IOException {
    try (Writer text = Files.newBufferedWriter(file)) {
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("testsuite");
      xml.writeAttribute("name", simulation);
      xml.writeAttribute("tests", Integer.toString(results.size()));
      xml.writeAttribute(
          "failures", Long.toString(results.stream().filter(one -> !one.held()).count()));
      xml.writeAttribute("errors", "0");
      for (Result result : results) {
        xml.writeCharacters("\n  ");
        testCase(xml, simulation, result);
      }
      xml.writeCharacters("\n");
      xml.writeEndDocument();
      xml.flush();
    } catch (XMLStreamException e) {
      throw new IOException(e);
    }
  }

  private static void testCase(XMLStreamWriter xml, String simulation, Result result)
      throws XMLStreamException {
    xml.writeStartElement("testcase");
    xml.writeAttribute("classname", simulation);
    xml.writeAttribute("name", printable(result.assertion()));
    xml.writeStartElement(result.held() ? "system-out" : "failure");
    if (!result.held()) {
      xml.writeAttribute("message", printable(result.actual()));
    }
    xml.writeCharacters(printable(result.actual()));
    xml.writeEndElement();
    xml.writeEndElement();
  }

  /** XML 1.0 has no form for most control characters, and names of requests are the user's. */
  private static String printable(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }
}
