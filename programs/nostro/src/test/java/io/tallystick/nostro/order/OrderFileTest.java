package io.tallystick.nostro.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.prowidesoftware.swift.model.mx.BusinessAppHdrV02;
import com.prowidesoftware.swift.model.mx.MxPacs00900108;
import com.prowidesoftware.swift.model.mx.dic.CreditTransferTransaction36;
import com.prowidesoftware.swift.model.mx.dic.SettlementMethod1Code;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.table.ClearingCode;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.ledger.KeyedIds;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payment orders, read with an independent library. */
final class OrderFileTest {
  private static final PaymentOrder ORDER =
      new PaymentOrder(
          748_40,
          2,
          "out-1 <&> \u0007",
          new Instruction("B", "EUR", "BBBBDEFF", "DEUTDEFF", "DE89370400440532013000"),
          new Nostro(
              "EUR1",
              "EUR",
              Use.SETTLEMENT,
              "COBADEFF",
              "123456",
              "TALYDEFF",
              "swift.cbprplus.02",
              ZoneId.of("Europe/Berlin"),
              LocalDate.EPOCH,
              0));
  private static final OrderName NAME = name(ORDER);

  private static OrderName name(PaymentOrder order) {
    return OrderName.of(new KeyedIds("").digest(OrderNote.write(order)));
  }

  private static String write(boolean isRepeated) {
    return write(ORDER, isRepeated);
  }

  private static String write(PaymentOrder order, boolean isRepeated) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    OrderFile.write(
        out,
        order,
        name(order),
        Instant.parse("2026-12-24T16:30:15.123Z"),
        LocalDate.parse("2026-12-28"),
        isRepeated);
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void namesBothBanksAndAccounts() {
    MxPacs00900108 message = MxPacs00900108.parse(write(false));
    CreditTransferTransaction36 order = message.getFICdtTrf().getCdtTrfTxInf().get(0);

    assertThat(message.getFICdtTrf().getGrpHdr().getMsgId()).isEqualTo(NAME.instruction());
    assertThat(message.getFICdtTrf().getGrpHdr().getSttlmInf().getSttlmMtd())
        .isEqualTo(SettlementMethod1Code.INDA);
    assertThat(order.getPmtId().getInstrId()).isEqualTo(NAME.instruction()).hasSize(16);
    assertThat(order.getPmtId().getUETR()).isEqualTo(NAME.uetr());
    assertThat(order.getIntrBkSttlmAmt().getValue()).isEqualTo("748.40");
    assertThat(order.getIntrBkSttlmAmt().getCcy()).isEqualTo("EUR");
    assertThat(order.getIntrBkSttlmDt()).isEqualTo(LocalDate.parse("2026-12-28"));
    assertThat(order.getDbtr().getFinInstnId().getBICFI()).isEqualTo("TALYDEFF");
    assertThat(order.getDbtrAcct().getId().getOthr().getId()).isEqualTo("123456");
    assertThat(order.getCdtrAgt().getFinInstnId().getBICFI()).isEqualTo("DEUTDEFF");
    assertThat(order.getCdtr().getFinInstnId().getBICFI()).isEqualTo("BBBBDEFF");
    assertThat(order.getCdtr().getFinInstnId().getNm()).isNull();
    assertThat(order.getCdtrAcct().getId().getIBAN()).isEqualTo("DE89370400440532013000");
    assertThat(order.getPmtId().getEndToEndId()).isEqualTo("out-1 ... .");
  }

  @Test
  void statesOffshoreYuanAsCnyAndTheAgentsClearingCode() {
    Instruction payee =
        new Instruction(
            "B", "CNH", "BBBBDEFF", "HSBCHKHH", "123", "", ClearingCode.parse("//HK004"));
    PaymentOrder stored =
        OrderNote.read(OrderNote.write(new PaymentOrder(100, 2, "out-1", payee, ORDER.nostro())));
    CreditTransferTransaction36 order =
        MxPacs00900108.parse(write(stored, false)).getFICdtTrf().getCdtTrfTxInf().get(0);

    assertThat(order.getIntrBkSttlmAmt().getCcy()).isEqualTo("CNY");
    assertThat(order.getCdtrAgt().getFinInstnId().getBICFI()).isEqualTo("HSBCHKHH");
    assertThat(order.getCdtrAgt().getFinInstnId().getClrSysMmbId().getClrSysId().getCd())
        .isEqualTo("HKNCC");
    assertThat(order.getCdtrAgt().getFinInstnId().getClrSysMmbId().getMmbId()).isEqualTo("004");
  }

  @Test
  void hasAHeaderThatSaysWhetherItMayBeADuplicate() {
    assertThat(header(false).isPssblDplct()).isNull();
    assertThat(header(true).isPssblDplct()).isTrue();

    BusinessAppHdrV02 header = header(true);
    assertThat(header.getBizMsgIdr()).isEqualTo(NAME.instruction());
    assertThat(header.getMsgDefIdr()).isEqualTo("pacs.009.001.08");
    assertThat(header.getBizSvc()).isEqualTo("swift.cbprplus.02");
    assertThat(header.getFr().getFIId().getFinInstnId().getBICFI()).isEqualTo("TALYDEFF");
    assertThat(header.getTo().getFIId().getFinInstnId().getBICFI()).isEqualTo("COBADEFF");
    assertThat(write(true)).contains("<CreDt>2026-12-24T16:30:15+00:00</CreDt>");
  }

  private static BusinessAppHdrV02 header(boolean isRepeated) {
    return (BusinessAppHdrV02) MxPacs00900108.parse(write(isRepeated)).getAppHdr();
  }

  @Test
  void isTheSameAfterItsNoteWasRead() {
    PaymentOrder read = OrderNote.read(OrderNote.write(ORDER));

    assertThat(read).isEqualTo(ORDER);
    assertThat(name(read)).isEqualTo(NAME);
  }

  @Test
  void isFoundByEitherOfItsNames() {
    assertThat(OrderName.number(NAME.instruction())).hasValue(NAME.number());
    assertThat(OrderName.number(NAME.uetr())).hasValue(NAME.number());
    assertThat(OrderName.number("NONREF")).isEmpty();
    assertThat(OrderName.number("lower case 12345")).isEmpty();
    assertThat(UUID.fromString(NAME.uetr()).version()).isEqualTo(4);
    assertThat(UUID.fromString(NAME.uetr()).variant()).isEqualTo(2);
  }

  /** The digests are those of the files that release 0.5.0 writes for these notes. */
  @ParameterizedTest
  @CsvSource({
    "B, BBBBDEFF, '', 8729e082782459039bd7bb5fb82c1df3",
    "payer, '', '', 15fadc1f7ce8e3413a1bd3db9e0dc82f",
    "payer, '', swift.cbprplus.03, 6093081a96db20335f1a8ac18e8f6873"
  })
  void aPlacedOrderKeepsItsBytes(String payee, String bic, String service, String digest) {
    String note =
        """
        {"pay":"%s","amount":"11.00","currency":"EUR","reference":"123456789012345/7","bic":"%s",\
        "account":"77"%s,"nostro":"EUR1","from_bic":"COBADEFF","from_account":"123",\
        "own_bic":"TALYDEFF","service":"%s","zone":"Z","use":"SETTLEMENT"}"""
            .formatted(
                payee,
                bic,
                bic.isEmpty() ? ",\"agent\":\"NWBKGB2L\",\"name\":\"Weiß & Søn\"" : "",
                service);
    PaymentOrder order = OrderNote.read(note);
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    OrderFile.write(
        out, order, name(order), Instant.EPOCH, LocalDate.EPOCH, /* isRepeated= */ false);

    assertThat(OrderNote.write(order)).isEqualTo(note);
    assertThat(KeyedIds.hex(new KeyedIds("").digest(out.toString(StandardCharsets.UTF_8))))
        .isEqualTo(digest);
  }

  @Test
  void anOrderHasTheDigestThatRelease07GaveItWhateverItQuotes() {
    String released = OrderNote.write(ORDER).replace("\"format\":3", "\"format\":2");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    OrderFile.write(
        out,
        OrderNote.read(released),
        NAME,
        Instant.EPOCH,
        LocalDate.EPOCH,
        /* isRepeated= */ false);

    assertThat(OrderNote.digest(ORDER.quoting("AAAAFF0011BBBBFF")))
        .isEqualTo(new KeyedIds("").digest(released));
    assertThat(write(false)).contains("<SttlmAcct>");
    assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("SttlmAcct");
  }
}
