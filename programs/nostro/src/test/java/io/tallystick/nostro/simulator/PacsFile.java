package io.tallystick.nostro.simulator;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.file.XmlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/** Writes a bank's responses to payment orders: pacs.002.001.10 and pacs.004.001.09. */
public record PacsFile(XmlTree xml, SimulatedBank bank, BankAnswer answer) {
  private static final String STATUS = "pacs.002.001.10";

  /** Writes one answer of a bank without habits. */
  public static void write(Path file, BankAnswer answer) throws IOException {
    byte[] bytes = bytes(new SimulatedBank(answer.order().nostro()), List.of(answer));
    WholeFile.write(file, out -> out.write(bytes));
  }

  /** A message for each answer, all in one envelope. */
  static byte[] bytes(SimulatedBank bank, List<BankAnswer> answers) {
    return XmlTree.bytes(xml -> xml.element("Envelope", () -> messages(xml, bank, answers)));
  }

  private static void messages(XmlTree xml, SimulatedBank bank, List<BankAnswer> answers)
      throws XMLStreamException {
    for (BankAnswer answer : answers) {
      new PacsFile(xml, bank, answer).message();
    }
  }

  private void message() throws XMLStreamException {
    if (answer.isReturn()) {
      returned();
    } else if (bank.has(Habit.ANSWERS_BY_MESSAGE)) {
      groupStatus();
    } else {
      status();
    }
  }

  private void groupStatus() throws XMLStreamException {
    xml.message(
        STATUS,
        "FIToFIPmtStsRpt/OrgnlGrpInfAndSts",
        () -> {
          xml.optional("OrgnlMsgId", answer.name().instruction());
          xml.optional("GrpSts", answer.status());
          xml.optional("StsRsnInf/Rsn/Cd", answer.reason());
        });
  }

  private void status() throws XMLStreamException {
    xml.message(
        STATUS,
        "FIToFIPmtStsRpt/TxInfAndSts",
        () -> {
          original();
          xml.optional("TxSts", answer.status());
          xml.optional("StsRsnInf/Rsn/Cd", answer.reason());
          amount("OrgnlTxRef/IntrBkSttlmAmt", answer.order().amount());
        });
  }

  private void returned() throws XMLStreamException {
    xml.message(
        "pacs.004.001.09",
        "PmtRtr/TxInf",
        () -> {
          original();
          amount("RtrdIntrBkSttlmAmt", answer.order().amount() - answer.charges());
          if (answer.charges() > 0) {
            amount("ChrgsInf/Amt", answer.charges());
          }
          xml.optional("RtrRsnInf/Rsn/Cd", answer.reason());
        });
  }

  private void original() throws XMLStreamException {
    if (bank.has(Habit.ANSWERS_BY_MESSAGE)) {
      xml.optional("OrgnlGrpInf/OrgnlMsgId", answer.name().instruction());
    } else if (bank.has(Habit.ANSWERS_BY_REFERENCE)) {
      xml.optional("OrgnlEndToEndId", answer.order().reference());
    } else {
      xml.optional("OrgnlInstrId", answer.name().instruction());
      xml.optional("OrgnlUETR", answer.name().uetr());
    }
  }

  private void amount(String path, long minorUnits) throws XMLStreamException {
    PaymentOrder order = answer.order();
    xml.amount(path, order.payee().currency(), MinorUnits.format(minorUnits, order.scale()));
  }
}
