package io.tallystick.fx.formats.swift;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.prowidesoftware.swift.io.RJEReader;
import com.prowidesoftware.swift.model.Tag;
import com.prowidesoftware.swift.model.field.Field;
import com.prowidesoftware.swift.model.mt.mt3xx.MT370;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.formats.swift.Mt300File.Settlement;
import io.tallystick.fx.formats.swift.NetAdvice.Function;
import io.tallystick.fx.formats.swift.NetAdvice.Position;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.load.DeskRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class Mt370Test {
  private static final Instant NOON = Instant.parse("2026-11-11T12:00:00Z");
  private static final String FIELDS =
      """
      :16R:GENL
      :20C::SEME//M1
      :23G:NEWM
      :95P::PTYA//BBBBUS33
      :95P::PTYB//AAAADEFF
      :16S:GENL
      :16R:NETPOS
      :20C::NETT//N1
      :98C::NETT//20261111120000
      :19A::NETT//EUR5,50
      :22H::RECP//RECE
      :98A::VALU//20261112
      :99A::TRAD//003
      :16S:NETPOS
      """;
  private static final String MESSAGE =
      "{1:F01BBBBUS33AXXX0000000000}{2:I370AAAADEFFXXXXN}{4:\n" + FIELDS + "-}";
  private static final String READ = "NEW M1 EUR 5.50";
  private static final String CONFIRMATION =
      """
      :15A:
      :20:T1
      :22A:NEWT
      :82A:BBBBUS33
      :87A:AAAADEFF
      :15B:
      :30T:20261110
      :30V:20261112
      :36:1,1
      :32B:EUR10,
      :33B:USD11,
      """;

  @TempDir Path folder;

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("advices"), content);
  }

  private List<String> read(String content) throws IOException {
    return Mt370File.read(file(content)).stream().map(Mt370Test::text).toList();
  }

  private static String text(Mt370File.Read read) {
    if (read.refusal().isPresent()) {
      assertThat(read.refusal().get()).hasMessageStartingWith("line " + read.line());
      return read.refusal().get().code();
    }
    NetAdvice advice = read.advice().orElseThrow();
    return (advice.function() + " " + advice.reference() + " " + advice.relatedReference()).strip()
        + advice.positions().stream()
            .map(position -> " " + position.currency() + " " + position.amount())
            .collect(joining());
  }

  private static NetAdvice advice(Function function, Party own, Party theirs) {
    return new NetAdvice(
        function == Function.NEW ? "FIXING-000000001" : "FIXING-000000002",
        function == Function.NEW ? "" : "FIXING-000000001",
        function,
        "AAAADEFF",
        "CCCCJPJT100",
        LocalDate.of(2026, 11, 12),
        List.of(
            new Position("EUR", new BigDecimal("1000.50"), 2, own),
            new Position("NOK", new BigDecimal("-11000.00"), 1_500, theirs),
            new Position("JPY", BigDecimal.ZERO, 0, own)));
  }

  private static List<MT370> parsed(Function function) {
    Party own = new Party("AAAADEFF", "DEUTDEFF", "DE89370400440532013000");
    NetAdvice advice = advice(function, own, new Party("CCCCJPJT100", "", ""));
    List<MT370> messages = new ArrayList<>();
    for (String text : new RJEReader(Mt370Writer.write(advice, NOON, false))) {
      messages.add(MT370.parse(text));
    }
    return messages;
  }

  @Test
  void prowideReadsOneMessageForEachCurrency() {
    List<MT370> messages = parsed(Function.NEW);
    assertThat(messages)
        .extracting(
            message ->
                message.getField19A().getCurrencyCode()
                    + " "
                    + message.getField19A().getSign()
                    + " "
                    + message.getField19A().getAmount()
                    + " "
                    + message.getField22H().getIndicator()
                    + " "
                    + message.getSequenceB1List().size())
        .containsExactly("EUR null 1000,50 RECE 2", "NOK N 11000,00 PAYO 0", "JPY null 0, NOPA 0");
    assertThat(messages.get(0).getField99A().getNumber()).isEqualTo("002");
    assertThat(messages.get(1).getField99C().getNumber()).isEqualTo("001500");
    assertThat(messages)
        .extracting(message -> message.getSequenceA().getTagValue("20C"))
        .doesNotHaveDuplicates()
        .allMatch(reference -> reference.matches(":SEME//.{16}"));
    for (MT370 message : messages) {
      assertThat(message.getReceiver()).isEqualTo("CCCCJPJTX100");
      assertThat(message.getSequenceB().getTagValue("20C")).isEqualTo(":NETT//FIXING-000000001");
      for (Tag tag : message.getSwiftMessage().getBlock4().getTags()) {
        assertThat(Field.getField(tag).getValue()).isEqualTo(tag.getValue());
      }
    }
  }

  @Test
  void eachCancellationNamesTheMessageOfItsCurrency() {
    assertThat(parsed(Function.CANCEL))
        .extracting(message -> message.getSequenceA1List().get(0).getTagValue("20C"))
        .containsExactlyElementsOf(
            parsed(Function.NEW).stream()
                .map(message -> message.getSequenceA().getTagValue("20C").replace("SEME", "PREV"))
                .toList());
  }

  @ParameterizedTest
  @EnumSource
  void anAdviceIsReadBackAndSoIsItsRepeat(Function function) throws IOException {
    Party none = new Party("", "", "");
    NetAdvice advice = advice(function, none, none);
    String text = Mt370Writer.write(advice, NOON, false) + Mt370Writer.write(advice, NOON, true);
    List<NetAdvice> read =
        Mt370File.read(file(text)).stream().map(one -> one.advice().orElseThrow()).toList();
    assertThat(read.subList(3, 6)).isEqualTo(read.subList(0, 3));
    assertThat(read.subList(0, 3))
        .flatExtracting(NetAdvice::positions)
        .allMatch(position -> position.netting().equals("FIXING-000000001"))
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("netting")
        .isEqualTo(advice.positions());
    assertThat(read.get(0))
        .usingRecursiveComparison()
        .ignoringFields("positions")
        .isEqualTo(advice);
  }

  /** A tilde stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      RECE                     | PAYO                      | NEW M1 EUR -5.50
      EUR5,50~:22H::RECP//RECE | NEUR5,50~:22H::RECP//PAYO | NEW M1 EUR -5.50
      EUR5,50~:22H::RECP//RECE | EUR0,~:22H::RECP//NOPA    | NEW M1 EUR 0
      EUR5,50                  | NZD5,                     | NEW M1 NZD 5
      EUR5,50                  | NEUR5,50                  | value_invalid
      EUR5,50                  | EUR550                    | value_invalid
      EUR5,50                  | EUR5,~50                  | value_invalid
      RECE                     | NOPA                      | value_invalid
      RECE                     | PAID                      | value_invalid
      :22H::RECP//RECE~        | ''                        | field_missing
      NEWM                     | NEWM/DUPL                 | NEW M1 EUR 5.50
      NEWM                     | NEWM/COPY                 | value_invalid
      NEWM                     | CANC                      | field_missing
      NEWM                     | CANC~:16R:LINK~:20C::PREV//M0~:16S:LINK | CANCEL M1 M0 EUR 5.50
      NEWM                     | AMND~:16R:LINK~:20C::PREV//M0~:16S:LINK | AMEND M1 M0 EUR 5.50
      NEWM                     | NEWM~:16R:LINK~:20C::RELA//X~:16S:LINK  | NEW M1 EUR 5.50
      VALU//20261112           | VALU//20261131            | value_invalid
      PTYA//BBBBUS33           | PTYA//B                   | value_invalid
      TRAD//003                | TRAD//N003                | value_invalid
      :99A::TRAD//003          | :19A::NETT//USD1,         | message_malformed
      :16S:NETPOS~             | ''                        | message_malformed
      -}                       | ''                        | message_malformed
      -}                       | -}{5:{PDE:}}              | NEW M1 EUR 5.50
      -}                       | -}{5:{TNG:}}              | message_not_live
      F01BBBBUS33              | F01BBBBUS30               | message_not_live
      BBBBUS33                 | BBBBUS30                  | NEW M1 EUR 5.50
      {1:F01 | {1:F21BBBBUS33AXXX0000000000}{4:{177:2611111200}{451:1}}{1:F01 | message_rejected
      """)
  void whatAnAdviceMeans(String from, String to, String expected) throws IOException {
    assertThat(read(MESSAGE.replace(from.replace('~', '\n'), to.replace('~', '\n'))))
        .containsExactly(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # the second message differs | so the file has
      M1             | M2             | NEW M1 EUR 5.50, NEW M2 USD 5.50
      NETT//N1       | NETT//N2       | NEW M1 EUR 5.50, NEW M1 USD 5.50
      VALU//20261112 | VALU//20261113 | NEW M1 EUR 5.50, NEW M1 USD 5.50
      BBBBUS33       | CCCCJPJT       | NEW M1 EUR 5.50, NEW M1 USD 5.50
      RECE           | X              | NEW M1 EUR 5.50, value_invalid
      """)
  void eachMessageIsAnAdviceOfItsOwn(String from, String to, String expected) throws IOException {
    assertThat(read(MESSAGE + MESSAGE.replace("EUR", "USD").replace(from, to)))
        .containsExactly(expected.split(", "));
  }

  @Test
  void eachReaderSkipsTheOthersMessages() throws IOException {
    String enclosed = "{1:F01BBBBUS33AXXX0000000000}{2:I300AAAADEFFXXXXN}{4:\n%s-}";
    assertThat(read(CONFIRMATION)).isEmpty();
    for (String mixed :
        List.of(
            MESSAGE + enclosed.formatted(CONFIRMATION) + MESSAGE, FIELDS + CONFIRMATION + FIELDS)) {
      assertThat(read(mixed)).containsExactly(READ, READ);

      try (Mt300File confirmations = confirmations(mixed, Settlement.BILATERAL)) {
        assertThat(confirmations.next().reference()).isEqualTo("T1");
        assertThat(confirmations.next()).isNull();
      }
      try (Mt300File confirmations = confirmations(mixed, Settlement.CLUB)) {
        assertThatThrownBy(confirmations::next).hasMessageContaining("this is an MT370");
      }
    }
  }

  private Mt300File confirmations(String content, Settlement settlement) throws IOException {
    DeskRules rules = Samples.withBics(List.of());
    TradeRow rows = new TradeRow(rules.scales(), new ValueDates(rules.calendars()));
    return new Mt300File(file(content), rows, rules.tables().bics(), settlement);
  }

  @Test
  void aFileWithTooManyAdvicesIsRefusedWhole() {
    assertThatThrownBy(() -> read(":16R:GENL\n-\n".repeat(Mt370File.MESSAGES_MAX + 1)))
        .isInstanceOf(TallystickException.class)
        .hasMessageContaining("split it");
  }

  @Test
  void changedCharactersAreReadOrRefused() throws IOException {
    Random random = new Random(370);
    String signs = ":{}-$/,\n\r 0AN\u00e4";
    for (int round = 0; round < 600; round++) {
      char[] text = MESSAGE.replace("NETT//N1", "NETT//OTHER").toCharArray();
      for (int changes = random.nextInt(6); changes >= 0; changes--) {
        text[4 + random.nextInt(text.length - 4)] = signs.charAt(random.nextInt(signs.length()));
      }
      assertThat(read(new String(text) + '\n' + MESSAGE)).last().isEqualTo(READ);
    }
  }
}
