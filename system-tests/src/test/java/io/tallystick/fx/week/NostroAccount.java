package io.tallystick.fx.week;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * An account in its bank's books. Euros are reported by camt.053, dollars by MT940, and the rest by
 * MT950.
 */
final class NostroAccount {
  private final Currency currency;
  private final List<Payment> unreported = new ArrayList<>();
  private long balance;
  private int statements;
  private int entries;

  NostroAccount(Currency currency) {
    this.currency = currency;
    balance = Tables.openingBalance(currency);
  }

  void book(Payment payment) {
    unreported.add(payment);
  }

  /** Removes an order that is not reported yet, and returns whether it was there. */
  boolean cancel(String instruction) {
    return unreported.removeIf(one -> one.reference().equals(instruction));
  }

  /** With all that is booked for a day or earlier. */
  long balanceOn(LocalDate day) {
    return balance
        + unreported.stream()
            .filter(one -> !one.date().isAfter(day))
            .mapToLong(Payment::amount)
            .sum();
  }

  /** Our treasury's transfer, which the bank reports at once in an MT910. */
  void fund(LocalDate day, long amount, BackOffice office) throws IOException {
    String reference = "FUNDING" + entries;
    book(new Payment("A", currency, day, amount, reference));
    String fields =
        ":20:BK%d\n:21:%s\n:25:%s\n:32A:%s%s%s\n:52A:%s\n"
            .formatted(
                ++entries,
                reference,
                currency.account("A"),
                Swift.date(day).substring(2),
                currency,
                currency.swift(amount),
                Swift.bic("A"));
    office.deliver("bank/in", "fin", Swift.message(910, currency.nostroBic, day, fields));
  }

  void report(LocalDate day, BackOffice office) throws IOException {
    if (!currency.isOpen(day)) {
      return;
    }
    List<Payment> due = unreported.stream().filter(one -> !one.date().isAfter(day)).toList();
    unreported.removeIf(one -> !one.date().isAfter(day));
    long opening = balance;
    balance += due.stream().mapToLong(Payment::amount).sum();
    statements++;
    if (currency == Currency.EUR) {
      office.deliver("bank/in", "xml", camt(day, opening, due));
    } else {
      office.deliver("bank/in", "fin", mt(day, opening, due));
    }
  }

  private String mt(LocalDate day, long opening, List<Payment> due) {
    String date = Swift.date(day).substring(2);
    boolean hasDetails = currency == Currency.USD;
    StringBuilder text =
        new StringBuilder(
            ":20:%s%d\n:25:%s\n:28C:%2$d/1\n:60F:C%s%1$s%s\n"
                .formatted(
                    currency, statements, currency.account("A"), date, currency.swift(opening)));
    for (Payment one : due) {
      text.append(
          ":61:%s%s%sS202%s//BK%d\n"
              .formatted(
                  date,
                  one.amount() > 0 ? "C" : "D",
                  currency.swift(one.amount()),
                  one.reference(),
                  ++entries));
      if (hasDetails) {
        text.append(
            ":86:/%s/%s\n".formatted(one.amount() > 0 ? "ORDP" : "BENM", Swift.bic(one.bank())));
      }
    }
    text.append(":62F:C%s%s%s\n".formatted(date, currency, currency.swift(balance)));
    return Swift.message(hasDetails ? 940 : 950, currency.nostroBic, day, text.toString());
  }

  private String camt(LocalDate day, long opening, List<Payment> due) {
    StringBuilder body =
        new StringBuilder(camtBalance("OPBD", opening, day) + camtBalance("CLBD", balance, day));
    for (Payment one : due) {
      boolean isCredit = one.amount() > 0;
      body.append(
          """
          <Ntry><Amt Ccy="EUR">%s</Amt><CdtDbtInd>%s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts>
          <BookgDt><Dt>%s</Dt></BookgDt><ValDt><Dt>%3$s</Dt></ValDt><AcctSvcrRef>BK%d</AcctSvcrRef>
          <BkTxCd/><NtryDtls><TxDtls><Refs><%s>%s</%5$s></Refs>
          <RltdPties><%s><Agt><FinInstnId><BICFI>%s</BICFI></FinInstnId></Agt></%7$s></RltdPties>
          </TxDtls></NtryDtls></Ntry>
          """
              .formatted(
                  currency.decimal(one.amount()),
                  isCredit ? "CRDT" : "DBIT",
                  day,
                  ++entries,
                  isCredit ? "EndToEndId" : "InstrId",
                  one.reference(),
                  isCredit ? "Dbtr" : "Cdtr",
                  Swift.bic(one.bank())));
    }
    return """
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>
        <GrpHdr><MsgId>EUR%d</MsgId><CreDtTm>%sT22:00:00Z</CreDtTm></GrpHdr>
        <Stmt><Id>EUR%1$d</Id><ElctrncSeqNb>%1$d</ElctrncSeqNb>
        <Acct><Id><Othr><Id>%s</Id></Othr></Id><Ccy>EUR</Ccy></Acct>
        %s</Stmt></BkToCstmrStmt></Document>
        """
        .formatted(statements, day, currency.account("A"), body);
  }

  private String camtBalance(String type, long amount, LocalDate day) {
    return """
        <Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">%s</Amt>
        <CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>%s</Dt></Dt></Bal>
        """
        .formatted(type, currency.decimal(amount), day);
  }
}
