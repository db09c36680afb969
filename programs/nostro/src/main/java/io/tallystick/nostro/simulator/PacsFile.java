package io.tallystick.nostro.simulator;

import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.program.file.WholeFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/** Writes a bank's responses to payment orders: pacs.002.001.10 and pacs.004.001.09. */
public final class PacsFile {
  private static final String STATUS = "pacs.002.001.10";

  private PacsFile() {}

  /**
   * Writes the status of an order.
   *
   * @param status such as {@code ACSP} or {@code RJCT}
   * @param reason ISO 20022 code; empty for none
   */
  public static void status(Path file, OrderName order, String status, String reason)
      throws IOException {
    byte[] bytes =
        IsoDocument.bytes(
            xml -> {
              xml.message(STATUS, "FIToFIPmtStsRpt");
              xml.open("TxInfAndSts");
              names(xml, order);
              xml.text("TxSts", status);
              xml.text("StsRsnInf/Rsn/Cd", reason);
              xml.close(3);
            });
    WholeFile.write(file, out -> out.write(bytes));
  }

  /** Writes the return of an order's money. */
  public static void returned(Path file, PaymentOrder order, OrderName name, String reason)
      throws IOException {
    BankAnswer answer = new BankAnswer(order, name, "", reason, 0);
    byte[] bytes =
        IsoDocument.bytes(xml -> returned(xml, new SimulatedBank(order.nostro()), answer));
    WholeFile.write(file, out -> out.write(bytes));
  }

  /** A message for each answer, all in one envelope. */
  static byte[] bytes(SimulatedBank bank, List<BankAnswer> answers) {
    return IsoDocument.bytes(
        xml -> {
          xml.open("Envelope");
          for (BankAnswer answer : answers) {
            if (answer.isReturn()) {
              returned(xml, bank, answer);
            } else {
              status(xml, bank, answer);
            }
          }
          xml.close(1);
        });
  }

  private static void status(IsoDocument xml, SimulatedBank bank, BankAnswer answer)
      throws XMLStreamException {
    xml.message(STATUS, "FIToFIPmtStsRpt");
    if (bank.has(Habit.ANSWERS_BY_MESSAGE)) {
      xml.open("OrgnlGrpInfAndSts");
      xml.text("OrgnlMsgId", answer.name().instruction());
      xml.text("GrpSts", answer.status());
      xml.text("StsRsnInf/Rsn/Cd", answer.reason());
    } else {
      xml.open("TxInfAndSts");
      original(xml, bank, answer);
      xml.text("TxSts", answer.status());
      xml.text("StsRsnInf/Rsn/Cd", answer.reason());
      xml.open("OrgnlTxRef");
      amount(xml, "IntrBkSttlmAmt", answer.order(), answer.order().amount());
      xml.close(1);
    }
    xml.close(3);
  }

  private static void returned(IsoDocument xml, SimulatedBank bank, BankAnswer answer)
      throws XMLStreamException {
    PaymentOrder order = answer.order();
    xml.message("pacs.004.001.09", "PmtRtr");
    xml.open("TxInf");
    original(xml, bank, answer);
    amount(xml, "RtrdIntrBkSttlmAmt", order, order.amount() - answer.charges());
    if (answer.charges() > 0) {
      xml.open("ChrgsInf");
      amount(xml, "Amt", order, answer.charges());
      xml.close(1);
    }
    xml.text("RtrRsnInf/Rsn/Cd", answer.reason());
    xml.close(3);
  }

  private static void original(IsoDocument xml, SimulatedBank bank, BankAnswer answer)
      throws XMLStreamException {
    if (bank.has(Habit.ANSWERS_BY_MESSAGE)) {
      xml.text("OrgnlGrpInf/OrgnlMsgId", answer.name().instruction());
    } else if (bank.has(Habit.ANSWERS_BY_REFERENCE)) {
      xml.text("OrgnlEndToEndId", answer.order().reference());
    } else {
      names(xml, answer.name());
    }
  }

  private static void names(IsoDocument xml, OrderName order) throws XMLStreamException {
    xml.text("OrgnlInstrId", order.instruction());
    xml.text("OrgnlUETR", order.uetr());
  }

  private static void amount(IsoDocument xml, String element, PaymentOrder order, long minorUnits)
      throws XMLStreamException {
    xml.amount(
        element,
        order.payee().currency(),
        BigDecimal.valueOf(minorUnits, order.scale()).toPlainString());
  }
}
