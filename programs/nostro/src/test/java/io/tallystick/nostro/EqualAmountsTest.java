package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.camt053;
import static io.tallystick.nostro.TestBank.camt054;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.mt940;
import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.statement;
import static io.tallystick.nostro.TestBank.swift;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Payments that differ only in their page, their value date, their order or a reference. */
final class EqualAmountsTest {
  private static final PayOut TO_NORTH = new PayOut("NORTH", "EUR", 40_00, "out-1");
  private static final PayOut TO_SOUTH = new PayOut("SOUTH", "EUR", 40_00, "out-2");

  @TempDir Path folder;

  /** Field 20 names the message, so a notice that is issued again may have a new one. */
  @ParameterizedTest
  @CsvSource({
    // field 21 of both, the second's field 20, credited at once, payments in the statement
    "NORTWW0110TALYFF, N1,  50, 1",
    "NORTWW0110TALYFF, N2,  50, 1",
    "NORTWW0110TALYFF, N2,  50, 2",
    "NONREF,           N2, 100, 2"
  })
  void aSecondNoticeWithThePayersReferenceWaitsForTheStatement(
      String related, String second, long credited, int payments) throws IOException {
    TestBank bank = new TestBank(folder);
    for (String reference : List.of("N1", second)) {
      bank.load(notice("910", reference, "50,", ":52A:NORTATWW").replace("NONREF", related));
    }
    assertThat(bank.has("NORTH")).isEqualTo(credited * 100);

    String[] lines =
        IntStream.rangeClosed(1, payments)
            .mapToObj(number -> ":61:DAYC50,NTRF" + related + "//N" + number)
            .toArray(String[]::new);
    bank.load(mt940("1", "100,", 100 + 50 * payments + ",", lines));

    // A line without a payer may wait in suspense.
    assertThat(bank.has("NORTH") + bank.suspense()).isEqualTo(50_00L * payments);
    assertThat(bank.kinds()).doesNotContain(ItemKind.HELD_NOTICE);
  }

  @Test
  void equalNoticesWithDifferentUetrsAreTwoPayments() throws IOException {
    TestBank bank = new TestBank(folder);
    for (int number = 1; number <= 2; number++) {
      String references =
          endToEnd("E-1") + "<UETR>8a562c67-ca16-48ba-b074-65581be6f00" + number + "</UETR>";
      String own = "<AcctSvcrRef>N" + number + "</AcctSvcrRef>";
      bank.load(camt054(entry("50", "CRDT", own, detail("50", "NORTH", references))));
    }

    assertThat(bank.has("NORTH")).isEqualTo(100_00);
  }

  @ParameterizedTest
  @ValueSource(strings = {"123", "132", "213", "231", "312", "321", "3131221"})
  void pagesWithEqualLinesLoadInAnyOrder(String order) throws IOException {
    TestBank bank = new TestBank(folder);
    for (int at = 0; at < order.length(); at++) {
      int page = order.charAt(at) - '0';
      bank.load(
          statement("0", 90 + 10 * page, 100 + 10 * page, "0 C10 NORTH")
              .replace("00000/001", "7/" + page)
              .replace(":60F:", page == 1 ? ":60F:" : ":60M:")
              .replace(":62F:", page == 3 ? ":62F:" : ":62M:"));
    }

    bank.assertReconciled(30_00, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "E-1, false, 0, 5000",
    "E-2, false, 5000, 0",
    "E-1, true, 0, 5000",
    "E-2, true, 5000, 0"
  })
  void aReversalTakesBackThePaymentOfABatchThatItNames(
      String named, boolean isLoadedFirst, long north, long south) throws IOException {
    TestBank bank = new TestBank(folder);
    String batch = "<AcctSvcrRef>T</AcctSvcrRef>";
    String credit =
        entry(
            "100.00",
            "CRDT",
            batch,
            detail("50.00", "NORTH", endToEnd("E-1")),
            detail("50.00", "SOUTH", endToEnd("E-2")));
    String reversal =
        entry(
            "50.00",
            "DBIT",
            "<RvslInd>true</RvslInd>" + batch,
            "<TxDtls><Refs>" + endToEnd(named) + "</Refs></TxDtls>");
    List<String> files =
        new ArrayList<>(
            List.of(camt053("100.00", "200.00", credit), camt053("200.00", "150.00", reversal)));
    if (isLoadedFirst) {
      Collections.reverse(files);
    }
    for (String file : files) {
      bank.load(file);
    }

    bank.assertReconciled(north, south);
  }

  /** The bank numbers debits and credits alike, so each debit has the other credit's reference. */
  @Test
  void reversalsThatQuoteEachOthersReferenceConfirmTheNoticesOfTheirValueDates()
      throws IOException {
    TestBank bank = new TestBank(folder);
    String later = swift(DAY.plusDays(2));
    String dates = later + swift(DAY).substring(2);
    bank.load(
        mt940(
            "1",
            "100,",
            "200,",
            ":61:%sC50,NTRFNORTH/funding".formatted(dates),
            ":61:DAYC50,NTRFSOUTH/funding"));
    bank.passTo(2);
    bank.load(notice("900", "B2", "50,").replace("NONREF", "B1").replace(swift(DAY), later));
    bank.load(notice("900", "B1", "50,").replace("NONREF", "B2"));

    bank.load(
        mt940(
            "2",
            "200,",
            "100,",
            ":61:%sRC50,NTRFB1\n:86:NORTH/funding".formatted(dates),
            ":61:DAYRC50,NTRFB2\n:86:SOUTH/funding"));

    bank.assertReconciled(0, 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLineOfOneOrderDoesNotConfirmTheNoticeOfAnother(boolean isLineNamed) throws IOException {
    TestBank bank = new TestBank(folder);
    PayingBank program = payEachMember(bank);
    String name = program.find(TO_NORTH).name().instruction();
    bank.load(notice("900", "N2", "40,").replace("NONREF", "out-2"));

    bank.load(mt940("2", "200,", "160,", ":61:DAYD40,NTRF" + (isLineNamed ? name : "out-1")));
    bank.load(mt940("3", "160,", "120,", ":61:DAYD40,NTRFout-2"));

    assertThat(program.find(TO_NORTH).state()).isEqualTo(OrderState.EXECUTED);
    assertThat(program.find(TO_SOUTH).state()).isEqualTo(OrderState.EXECUTED);
    bank.assertReconciled(10_00, 10_00);
  }

  @Test
  void aLineToOneMemberDoesNotConfirmTheNoticeOfAnothersOrder() throws IOException {
    TestBank bank = new TestBank(folder);
    payEachMember(bank);
    bank.load(notice("900", "N2", "40,").replace("NONREF", "out-2"));

    bank.load(mt940("2", "200,", "160,", ":61:DAYD40,NTRFNONREF\n:86:/CNTP/AT-NORTH/////"));
    bank.load(mt940("3", "160,", "120,", ":61:DAYD40,NTRFout-2"));

    assertThat(bank.item(-40_00).what()).isEqualTo("debit without an order");
  }

  @Test
  void noticesWithOneReferenceExecuteTheOrdersThatTheyName() throws IOException {
    TestBank bank = new TestBank(folder);
    PayingBank program = payEachMember(bank);
    bank.load(notice("900", "N1", "40,").replace("NONREF", "out-1"));
    bank.load(notice("900", "N1", "40,").replace("NONREF", "out-2"));
    assertThat(bank.items()).extracting(OpenItem::kind).containsExactly(ItemKind.HELD_NOTICE);

    bank.load(mt940("2", "200,", "120,", ":61:DAYD40,NTRFout-2//N1", ":61:DAYD40,NTRFout-1//N1"));

    assertThat(program.find(TO_NORTH).state()).isEqualTo(OrderState.EXECUTED);
    assertThat(program.find(TO_SOUTH).state()).isEqualTo(OrderState.EXECUTED);
    bank.assertReconciled(10_00, 10_00);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDebitToOneMembersAccountDoesNotExecuteAnothersOrderWithItsReference(boolean isNoticeFirst)
      throws IOException {
    TestBank bank = new TestBank(folder);
    PayingBank program = payEachMember(bank);
    String notice = notice("900", "N1", "40,").replace("NONREF", "out-2");
    String line = mt940("2", "200,", "160,", ":61:DAYD40,NTRFNONREF//N1\n:86:/CNTP/AT-NORTH/////");
    bank.load(isNoticeFirst ? notice : line);
    bank.load(isNoticeFirst ? line : notice);

    bank.load(mt940("3", "160,", "120,", ":61:DAYD40,NTRFout-2//N1"));

    assertThat(program.find(TO_SOUTH).state()).isEqualTo(OrderState.EXECUTED);
    assertThat(bank.items()).extracting(OpenItem::what).containsExactly("debit without an order");
  }

  @Test
  void aLineThatNamesOnlyACorrespondentConfirmsTheNoticeWithItsReference() throws IOException {
    TestBank bank = new TestBank(folder);
    payEachMember(bank);
    bank.load(notice("900", "N1", "40,").replace("NONREF", "out-2"));

    bank.load(mt940("2", "200,", "160,", ":61:DAYD40,NTRFNONREF//N1\n:86:/BENM//BIC/NORTATWW"));

    assertThat(bank.items()).isEmpty();
  }

  @Test
  void aNoticeRepeatsTheLineOfItsOrderEvenIfTheBankPaidAnotherMember() throws IOException {
    TestBank bank = new TestBank(folder);
    String name = payEachMember(bank).find(TO_SOUTH).name().instruction();
    bank.load(mt940("2", "200,", "160,", ":61:DAYD40,NTRF" + name + "\n:86:/CNTP/AT-NORTH/////"));
    List<OpenItem> before = bank.items();

    LoadedFile loaded = bank.load(notice("900", "N1", "40,").replace("NONREF", name));

    assertThat(loaded.repeated()).isOne();
    assertThat(bank.items()).hasSize(1).isEqualTo(before);
  }

  /** Each member pays in 50.00, and has an order of 40.00. */
  private PayingBank payEachMember(TestBank bank) throws IOException {
    PayingBank program = new PayingBank(bank, folder.resolve("bank"));
    bank.load(statement("0", 100, 200, "0 C50 NORTH", "0 C50 SOUTH"));
    program.payApproved(TO_NORTH);
    program.payApproved(TO_SOUTH);
    return program;
  }

  private static String endToEnd(String id) {
    return "<EndToEndId>" + id + "</EndToEndId>";
  }
}
