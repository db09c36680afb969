package io.tallystick.fx.formats.swift;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.prowidesoftware.swift.model.mt.mt3xx.MT300;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.book.FieldTable;
import io.tallystick.fx.trades.book.Legs;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.load.DeskRules;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Confirmations as banks send them, and files as people save them. */
class Mt300Test {
  private static final DeskRules RULES = Samples.withBics(List.of());
  private static final String HEADER =
      "{1:F01AAAADEFFAXXX0000000000}{2:I300BBBBUS33XXXXN}{3:{108:X}}{4:\n";
  private static final String FIELDS =
      """
      :15A:
      :20:FX/26/001
      :22A:NEWT
      :22C:AAAAFF0011BBBB33
      :82A:AAAADEFFXXX
      :87A:/D/12345
      BBBBUS33
      :15B:
      :30T:20261110
      :30V:20261112
      :36:1,1
      :32B:EUR1000,
      :57A:AAAADEFF
      :33B:USD1100,00
      :57A:BBBBUS33
      """;
  private static final String MESSAGE = HEADER + FIELDS + "-}";
  private static final String READ = "NEW A/FX/26/001 buy EUR/USD 100000 110000 B";

  @TempDir Path folder;
  private Mt300File.Settlement settlement = Mt300File.Settlement.CLUB;

  private Mt300File open(byte[] content) throws IOException {
    return new Mt300File(
        Files.write(folder.resolve("confirmations"), content),
        new TradeRow(RULES.scales(), new ValueDates(RULES.calendars())),
        RULES.tables().bics(),
        settlement);
  }

  private List<String> read(byte[] content) throws IOException {
    List<String> read = new ArrayList<>();
    try (Mt300File messages = open(content)) {
      while (true) {
        try {
          TradeMessage message = messages.next();
          if (message == null) {
            return read;
          }
          read.add(
              message.objection().map(TallystickException::code).orElse(Samples.text(message)));
        } catch (TallystickException refused) {
          assertThat(refused.kind()).isIn(ErrorKind.INVALID, ErrorKind.UNPROCESSABLE);
          assertThat(refused.getMessage()).startsWith("line ");
          read.add(refused.code());
        }
      }
    }
  }

  private List<String> read(String content) throws IOException {
    return read(content.getBytes(StandardCharsets.UTF_8));
  }

  /** A tilde stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      NEWT            | EXOP                         | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :22A:NEWT       | :21:R1~:22A:AMND             | AMEND A/FX/26/001 buy EUR/USD 100000 110000 B R1
      :22A:NEWT       | :21:R1~:22A:CANC             | CANCEL A/FX/26/001 R1
      NEWT            | DUPL                         | DUPLICATE A/FX/26/001 buy EUR/USD 100000 110000 B
      NEWT            | AMND                         | field_missing
      NEWT            | NEW                          | value_invalid
      :36:1,1         | :36:0,90909                  | NEW A/FX/26/001 sell USD/EUR 110000 100000 B
      :36:1,1         | :36:110,                     | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :36:1,1         | :36:90,91                    | NEW A/FX/26/001 sell USD/EUR 110000 100000 B
      1,1~:32B:EUR1000, | 0,6431~:32B:JPY171046,     | NEW A/FX/26/001 buy JPY/USD 171046 110000 B
      1,1~:32B:EUR1000, | 10,~:32B:EUR110,           | NEW A/FX/26/001 buy EUR/USD 11000 110000 B
      :36:1,1         | :36:1.1                      | value_invalid
      :36:1,1         | :36:1,1~:36:1,2              | message_malformed
      EUR1000,        | EUR1000                      | value_invalid
      EUR1000,        | EUR0,                        | value_invalid
      EUR1000,        | EUR1000,001                  | amount_malformed
      EUR1000,        | CHF1000,                     | ledger_unknown
      20261112        | 20261131                     | value_invalid
      :15B:           | :17F:N~:17U:N~:15B:          | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :15B:           | :17F:Y~:15B:                 | non_deliverable
      :15B:           | :77D:/VALD/20261110~:15B:    | non_deliverable
      :15B:           | :17O:N~:15B:                 | non_deliverable
      :15B:           | :32E:USD~:15B:               | non_deliverable
      :15B:           | :30U:20261110~:15B:          | non_deliverable
      :15B:           | :14S:EUR01~:15B:             | non_deliverable
      :15B:           | :21A:OPENING~:15B:           | non_deliverable
      -}              | :15C:~:72:/ACC/1~/FIX/R1~-}  | non_deliverable
      -}              | :15C:~:72:/ACC/FIX/1~-}      | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      -}              | :15E:~:22U:FXNDFO~-}         | non_deliverable
      -}              | :15E:~:22U:FXSPOT~-}         | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      -}              | :15E:~:22U:FXFORW~-}         | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      -}              | :15E:~:22U:FXSWAP~-}         | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      -}              | :15E:~:22U:FXVAOP~-}         | product_unsupported
      -}              | :15E:~:22U:FXSPOT~:22U:X~-}  | product_unsupported
      -}              | :15F:~:21H:ROLL/E1~:21F:R1~-} | product_unsupported
      :82A:           | :17T:Y~:82A:                 | product_unsupported
      :82A:           | :17T:N~:82A:                 | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :22A:NEWT       | :21:R1~:22A:AMND~:17F:Y      | non_deliverable
      :22A:NEWT       | :21:R1~:22A:CANC~:17F:Y      | CANCEL A/FX/26/001 R1
      -}              | -}{5:{CHK:123456789ABC}{TNG:}} | message_not_live
      -}              | -}~{5:~{TNG:}}               | message_not_live
      -}              | -}{5:{PDE:}{PDM:}{DLM:}}{S:{SPD:}} | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      F01AAAADEFF     | F01AAAADEF0                  | message_not_live
      I300BBBBUS33    | I300BBBBUS30                 | message_not_live
      I300BBBBUS33XXXXN | O3001200261110BBBBUS30AXXX00000000002611101200N | message_not_live
      I300BBBBUS33XXXXN | O3001200261110BBBBUS33AXXX00000000002611101200N | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :15B:           | :17U:Y~:15B:                 | split_settlement
      -}              | :15E:~:22M:NS~:22N:7~:22P:X~-} | NEW A/FX/26/001 buy EUR/USD 100000 110000 B NS7
      -}              | :15E:~:22N:7~-}              | field_missing
      -}              | ''                           | message_malformed
      AAAADEFFXXX~    | AAAADEFF500~                 | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :82A:AAAADEFFXXX | :82J:/ABIC/CCCCJPJT100      | NEW C/FX/26/001 buy EUR/USD 100000 110000 B
      AAAADEFFXXX~    | CCCCJPJTXXX~                 | member_unknown
      :82A:           | :82D:                        | field_missing
      :57A:BBBBUS33   | :57A:/123~CLSBUS33XXX        | settled_elsewhere
      :57A:AAAADEFF   | :57J:/ABIC/CLSBUS33~/NAME/CLS | settled_elsewhere
      :57A:AAAADEFF   | :57J:/NETS/                  | settled_elsewhere
      :57A:AAAADEFF   | :57D:NONE                    | settled_elsewhere
      :57A:AAAADEFF   | :57J:/SSIS/                  | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :22A:NEWT       | :21:R1~:22A:CANC~:57A:CLSBUS33 | CANCEL A/FX/26/001 R1
      -}              | :15E:~:81A:LCHLGB2L~-}       | settled_elsewhere
      -}              | :15E:~:17H:P~-}              | product_unsupported
      -}              | :15D:~-}                     | split_settlement
      :82A:           | :94A:BROK~:82A:              | message_unsupported
      :82A:           | :94A:AGNT~:17I:Y~:82A:       | NEW A/FX/26/001 buy EUR/USD 100000 110000 B
      :82A:           | :17T:X~:82A:                 | value_invalid
      I300            | I320                         | message_unsupported
      """)
  void whatAConfirmationMeans(String from, String to, String expected) throws IOException {
    assertThat(read(MESSAGE.replace(from.replace('~', '\n'), to.replace('~', '\n'))))
        .containsExactly(expected);
  }

  /** The field replaces the receiving agent. A tilde stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # field                                  | a club reads it | a bank's own desk settles it
      :57J:/NETS/                              | false | true
      :57J:/NOSI/NETS                          | false | true
      :57J:/ABIC/UKWN~/NAME/NET                | false | true
      :57D:NET                                 | false | true
      :57D:/NETS/                              | false | true
      :57D:NET SETTLEMENT                      | false | true
      :57D:Net-settled                         | false | true
      :57D:SETTLE NET                          | false | true
      :57D:TO BE NETTED                        | false | true
      :57D:BILATERAL NETTING                   | false | true
      :57A:/NET~BBBBUS33                       | false | true
      :53J:/NOSI/NETS                          | false | true
      :58D:NETTING                             | false | true
      :15C:~:72:/NETS/                         | false | true
      :77D:NET SETTLEMENT APPLIES              | false | true
      :57D:BILATERAL NET                       | false | true
      :57D:PAY NET                             | false | true
      :57D:NET SETT                            | false | true
      :57D:FXNET                               | false | true
      :57D:CLSNET                              | false | true
      :57D:NETSETTLEMENT                       | false | true
      :57D:NET_SETTLEMENT                      | false | true
      :57D:AGREED NET AMOUNT                   | false | true
      :57D:NET WITH BANK B                     | false | true
      :57D:PAY NET BANK B                      | false | true
      :57D:JAPAN NET BANK~NET                  | false | true
      :15C:~:72:/ACC/TO BE NETTED              | false | true
      :15C:~:72:/ACC/PAYMENT NETTING APPLIES   | false | true
      :15C:~:72:/BNF/NET~//SETTLEMENT          | false | true
      :15C:~:72:/ACC/NOT GROSS BUT NET         | false | true
      :15C:~:72:/ACC/NO CLS, NETTED            | false | true
      :15C:~:72:/ACC/NO NET LIMIT~/NETS/       | false | true
      :77D:CLOSE-OUT NETTING, PAY NET          | false | true
      :15C:~:72:/ACC/NO NET SETTLEMENT         | true  | true
      :15C:~:72:/ACC/NOT TO BE~//NETTED        | true  | true
      :15C:~:72:/ACC/NETTING DOES NOT APPLY    | true  | true
      :15C:~:72:/ACC/NET OF CHARGES            | true  | true
      :77D:SUBJECT TO ISDA CLOSE-OUT NETTING   | true  | true
      :57D:NETBANK AG~5 NET STREET~BARNET      | true  | true
      :57D:NETS DENMARK A/S                    | true  | true
      :57D:BENNETT INTERNET BANK~NETTUNO       | true  | true
      :77D:ISDA MASTER NETTING AGREEMENT       | true  | true
      :57D:SOME NET BANK LTD~NETHERLANDS       | true  | true
      :57A:NETSDKKK                            | true  | true
      :57J:/NOSI/SSIS                          | true  | true
      :94A:BILA                                | true  | true
      :17I:Y                                   | true  | false
      :57J:/NOSI/NONE                          | false | false
      :57D:NONE                                | false | false
      :57J:/NOSI/NETS~:53A:CLSBUS33            | false | false
      :57J:/NOSI/NETS~:15E:~:81A:LCHLGB2L      | false | false
      """)
  void aDeskRecognisesTheTradesThatItIsToSettle(String field, boolean isClubs, boolean isBanks)
      throws IOException {
    String message = MESSAGE.replace(":57A:BBBBUS33", field.replace('~', '\n'));
    assertThat(read(message)).containsExactly(isClubs ? READ : "settled_elsewhere");
    settlement = Mt300File.Settlement.BILATERAL;
    assertThat(read(message)).containsExactly(READ);
    try (Mt300File messages = open(message.getBytes(StandardCharsets.UTF_8))) {
      assertThat(messages.next().settlement().system().isElsewhere()).isEqualTo(!isBanks);
    }
  }

  /**
   * M1 is a message with the reference 1, T1 one with the trailer TNG. ACK and NAK are SWIFT's
   * acknowledgements; NAK1 names the message 1. Results are references, or "-" for a rejection.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      NAK M1                    | -
      NAK M1 ACK M2             | - 2
      ACK M1 NAK M2 M3          | 1 - 3
      M1 NAK M2                 | - -
      M1 NAK M2 ACK M3          | - - 3
      M1 NAK2 M2                | 1 -
      M1 $ NAK M2 $ M3          | 1 - 3
      NAK $ M1 $ ACK $ M2       | - 2
      NAK1 M1 ACK1 M1           | - 1
      M1 NAK                    | -
      M1 NAK $ M2 ACK           | - 2
      M1 NAK M2 ACK             | - 2
      M1 ACK M2 NAK M3 ACK      | 1 - 3
      M1 NAK1 M2 ACK2           | - 2
      M1 ACK1 M2 NAK2 M3 ACK3   | 1 - 3
      ACK M1 NAK                | 1 -
      M1 M2 NAK1 ACK2           | 1 2 -
      ACK                       | ''
      T1 M2 T3                  | message_not_live 2 message_not_live
      """)
  void aStatusAppliesToItsOwnMessage(String file, String expected) throws IOException {
    for (String gap : List.of("", "\r\n")) {
      String text = Stream.of(file.split(" ")).map(Mt300Test::part).collect(joining(gap));
      assertThat(String.join(" ", read(text)))
          .isEqualTo(
              expected
                  .replaceAll("[0-9]", READ.replace("FX/26/001", "R$0"))
                  .replace("-", "message_rejected"));
    }
  }

  private static String part(String name) {
    String reference = name.replaceFirst("^[A-Z$]+", "");
    String message =
        MESSAGE.replace("FX/26/001", "R" + reference).replace(":X}", ":R" + reference + "}");
    String acknowledgement =
        "{1:F21AAAADEFFAXXX0000000000}{4:{177:2611101200}%s"
            + (reference.isEmpty() ? "}" : "{108:R" + reference + "}}");
    return switch (name.charAt(0)) {
      case 'M' -> message;
      case 'T' -> message + "{5:{TNG:}}";
      case 'A' -> acknowledgement.formatted("{451:0}");
      case 'N' -> acknowledgement.formatted("{451:1}{405:T27}");
      default -> name;
    };
  }

  /** Prowide's model of the message has a getter for each field and letter option. */
  @Test
  void everyFieldOfTheStandardHasARow() {
    assertThat(Mt300.FIELDS.rows().stream().map(FieldTable.Row::tag).distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(MT300.class.getDeclaredMethods())
                .map(Method::getName)
                .filter(name -> name.matches("getField[0-9]{2}[A-Z]?"))
                .map(name -> name.substring("getField".length()))
                .toList());
  }

  @Test
  void aCancellationPassesOnTheAmountsThatItStates() throws IOException {
    String cancellation = MESSAGE.replace(":22A:NEWT", ":21:R1\n:22A:CANC");
    String bare = cancellation.replaceAll(":3[23]B:.*\n", "");
    try (Mt300File messages = open((cancellation + bare).getBytes(StandardCharsets.UTF_8))) {
      assertThat(messages.next().cancelled()).contains(new Legs("EUR", 100_000, "USD", 110_000));
      assertThat(messages.next().cancelled()).isEmpty();
    }
    assertThat(read(cancellation.replaceAll(":33B:.*\n", ""))).containsExactly("field_missing");
  }

  @Test
  void everyFormOfAFileGivesTheSameMessages() throws IOException {
    String ack = "{1:F21AAAADEFFAXXX0000000000}{4:{177:2611101200}{451:0}}";
    List<String> forms =
        List.of(
            MESSAGE + MESSAGE,
            MESSAGE + "{5:{CHK:123456789ABC}}\n$\n" + MESSAGE,
            ack + MESSAGE + "$" + ack + MESSAGE,
            ("\u0001" + MESSAGE + "\u0003   ").repeat(2),
            FIELDS + FIELDS,
            FIELDS + "-\n" + FIELDS,
            "\uFEFF\n" + (MESSAGE + "\n").replace("\n", " \n\n").repeat(2));
    for (String form : forms) {
      for (String lineEnd : List.of("\n", "\r\n", "\r")) {
        assertThat(read(form.replace("\n", lineEnd))).as(form).containsExactly(READ, READ);
        assertThat(Mt300File.isMt(folder.resolve("confirmations"))).isTrue();
      }
    }
    for (Charset charset : List.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
      assertThat(read(MESSAGE.getBytes(charset))).containsExactly(READ);
    }
  }

  @Test
  void aDamagedMessageDoesNotAffectTheNext() throws IOException {
    assertThat(
            read(
                HEADER
                    + FIELDS
                    + MESSAGE
                    + HEADER
                    + ":72:"
                    + "x".repeat(100_000)
                    + "\n-}"
                    + MESSAGE))
        .containsExactly("message_malformed", READ, "message_malformed", READ);
  }

  @Test
  void aMessageCutOffInItsFirstBlockIsRefused() throws IOException {
    for (String cut : List.of("{1:F01AAAA", "{1:F01AAAADEFFAXXX0000000000}")) {
      assertThat(read(MESSAGE + cut)).containsExactly(READ, "message_malformed");
      assertThat(read(cut + '\n' + MESSAGE)).containsExactly("message_malformed", READ);
    }
  }

  @Test
  void changedBytesAreReadOrRefused() throws IOException {
    Random random = new Random(300);
    byte[] signs = ":{}-$/,\n\r 0A\u00e4".getBytes(StandardCharsets.UTF_8);
    for (int round = 0; round < 600; round++) {
      byte[] bytes = MESSAGE.getBytes(StandardCharsets.UTF_8);
      for (int changes = random.nextInt(6); changes >= 0; changes--) {
        bytes[4 + random.nextInt(bytes.length - 4)] = signs[random.nextInt(signs.length)];
      }
      assertThat(read(new String(bytes, StandardCharsets.UTF_8) + '\n' + MESSAGE))
          .last()
          .isEqualTo(READ);
    }
  }

  @Test
  void thePublicSampleBuysNothingAndIsRefused() throws IOException {
    Path sample = Path.of("../../../../shared/data/swift/SWIFTMT300_0000039099_0002.txt");
    assumeTrue(Files.exists(sample), "the sample is not in ../shared/data/swift");
    try (Mt300File messages =
        new Mt300File(
            sample,
            new TradeRow(RULES.scales(), new ValueDates(RULES.calendars())),
            RULES.tables().bics())) {
      assertThatThrownBy(messages::next)
          .hasMessage("line 1, message 00039099-120725, field 32B \"EUR0,\": must be above zero");
      assertThat(messages.next()).isNull();
    }
  }
}
