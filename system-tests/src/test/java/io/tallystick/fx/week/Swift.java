package io.tallystick.fx.week;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** Parts of messages to bank A. They share no code with the desk's readers and writers. */
final class Swift {
  private Swift() {}

  static String bic(String bank) {
    return bank.repeat(4) + "DEFF";
  }

  static String date(LocalDate day) {
    return day.format(DateTimeFormatter.BASIC_ISO_DATE);
  }

  static String message(int type, String senderBic, LocalDate day, String fields) {
    return "{1:F01AAAADEFFAXXX0000000000}{2:O%d0800%s%sAXXX0000000000%2$s0800N}{4:\n%s-}\n"
        .formatted(type, date(day).substring(2), senderBic, fields);
  }

  /** The pacs.004 that returns cents of a dollar order. */
  static String returnOf(String instruction, long cents, LocalDate day) {
    return """
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pacs.004.001.09"><PmtRtr>
        <GrpHdr><MsgId>R%1$s</MsgId><CreDtTm>%2$sT11:00:00Z</CreDtTm><NbOfTxs>1</NbOfTxs>
        <SttlmInf><SttlmMtd>INDA</SttlmMtd></SttlmInf></GrpHdr><TxInf><OrgnlInstrId>%1$s</OrgnlInstrId>
        <RtrdIntrBkSttlmAmt Ccy="USD">%3$s</RtrdIntrBkSttlmAmt><RtrRsnInf><Rsn><Cd>MS03</Cd></Rsn></RtrRsnInf>
        </TxInf></PmtRtr></Document>
        """
        .formatted(instruction, day, Currency.USD.decimal(cents));
  }

  /** A counterparty's MT370. The amount is positive if it pays. */
  static String advice(String bank, Currency currency, LocalDate day, long amount) {
    String direction = amount > 0 ? "PAYO" : "RECE";
    return message(
        370,
        bic(bank),
        day,
        """
        :16R:GENL
        :20C::SEME//M%s
        :23G:NEWM
        :95P::PTYA//%s
        :95P::PTYB//AAAADEFF
        :16S:GENL
        :16R:NETPOS
        :20C::NETT//%1$s
        :19A::NETT//%s%s%s
        :22H::RECP//%s
        :98A::VALU//%s
        :16S:NETPOS
        """
            .formatted(
                netting(bank, currency, day),
                bic(bank),
                amount > 0 ? "N" : "",
                currency,
                currency.swift(amount),
                amount == 0 ? "NOPA" : direction,
                date(day)));
  }

  /** The counterparty's own reference of a net. */
  static String netting(String bank, Currency currency, LocalDate day) {
    return bank + currency + date(day);
  }

  /** The pattern's first group. */
  static String find(String text, String pattern) {
    return Pattern.compile(pattern, Pattern.DOTALL)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(pattern + " is missing in " + text))
        .group(1);
  }
}
