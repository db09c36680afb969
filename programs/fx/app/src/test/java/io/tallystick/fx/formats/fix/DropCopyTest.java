package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.app.console.RefusedReportTasks;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drop copies and swaps of bank A, from its session's messages to the ledger. */
class DropCopyTest implements FixEvents {
  private static final String FILL = FixBank.dropCopy("150=F 17=E1", 1, 1000, "B");
  private static final String AE = FixBank.report("r", 1, 1000, "B").replace("571=", "17=E1 571=");
  private static final String LEGS =
      " 167=FXSWAP 555=2 600=EUR/USD 624=1 588=20261112 637=1.1 1418=1000 600=EUR/USD 624=2 588=20261214 637=1.2 1418=900";

  /** The messages of the scenarios. */
  private static final Map<String, String> MESSAGES =
      Map.ofEntries(
          Map.entry("fill", FILL),
          Map.entry("fill2", FILL.replace("E1", "E2")),
          Map.entry("part", FILL.replace("32=1000", "32=400")),
          Map.entry("corrected", FILL.replace("32=1000", "32=700")),
          Map.entry("nearWithOwnId", FILL.replace("E1", "L1 442=2")),
          Map.entry("nearWithLegs", FILL + " 442=2" + LEGS),
          Map.entry("twin", FILL + " 527=S2"),
          Map.entry("order", FILL.replace("150=F", "150=0")),
          Map.entry("status", FILL.replace("150=F", "150=I")),
          Map.entry("stranger", FILL.replace("448=B", "448=X")),
          Map.entry("otherDay", FILL.replace("75=20261110", "75=20261109")),
          Map.entry("ae", AE),
          Map.entry("aeAllocated", AE + " 78=1 79=F"),
          Map.entry("aePart", AE.replace("32=1000", "1003=D 32=400") + " 78=1 79=F"),
          Map.entry("aeWithoutId", AE.replace("17=E1 ", "")),
          Map.entry("aeCancel", "35=AE 571=c 487=1 572=r"),
          Map.entry("aeAmend", AE.replace("571=r 487=0", "571=a 487=2 572=r")),
          Map.entry("aeSwap", AE.replace(" 552=", " 1903=U" + LEGS + " 552=")),
          Map.entry("correct", FixBank.dropCopy("150=G 17=C1 19=E1", 1, 700, "B")),
          Map.entry("confirm", FixBank.dropCopy("150=G 17=C1 19=E1", 1, 1000, "B")),
          Map.entry("bust", FixBank.dropCopy("150=H 17=X1 19=E1", 1, 1000, "B")),
          Map.entry("bustLeg", FixBank.dropCopy("150=H 17=X1 19=E1 442=2", 1, 1000, "B")),
          Map.entry("bustBare", "35=8 150=H 17=X1 19=E1"),
          Map.entry("bustCorrection", "35=8 150=H 17=X2 19=C1"),
          Map.entry("bustPart", FixBank.dropCopy("150=H 17=X1 19=E1", 1, 400, "B")),
          Map.entry("swap", FILL + LEGS),
          Map.entry("swapWithUti", FILL + " 1903=U" + LEGS),
          Map.entry("swapOnSunday", FILL + LEGS.replace("20261214", "20261213")),
          Map.entry(
              "correctFar",
              FILL.replace("150=F 17=E1", "150=G 17=C1 19=E1") + LEGS.replace("900", "800")),
          Map.entry(
              "correctToSunday",
              FILL.replace("150=F 17=E1", "150=G 17=C1 19=E1")
                  + LEGS.replace("=1000", "=500").replace("20261214", "20261213")),
          Map.entry(
              "far",
              FixBank.dropCopy("150=F 17=E1 442=2 167=FXSWAP 828=65", 2, 900, "B")
                  .replace("31=1.1", "31=1.2")
                  .replace("20261112", "20261214")));

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private DeskRules rules;

  private ClubDesk desk() {
    return Clubs.open(ledger, rules, folder.resolve("desk"), () -> Samples.CAPTURE);
  }

  /** Returns the live trades, then the codes of the open tasks. */
  private String send(long multiplier, int role, List<String> messages) throws Exception {
    FixSession.Dialect dialect =
        new FixSession.Dialect(
            FixSession.SideOf.BASE,
            role,
            false,
            OptionalLong.of(multiplier),
            Optional.of(FixSession.SwapSide.FAR),
            Optional.of("C"));
    FixSession row =
        new FixSession("A", "VENUE", 1, "", dialect, Optional.empty(), Optional.empty());
    rules = Samples.withBics(List.of(row));
    SimulatedGateway gateway = new SimulatedGateway(ledger, rules, folder.resolve("gateway"));
    try (SimulatedSession session =
        new SimulatedSession(row, gateway, Path.of(FixDictionary.NAME), this, answer -> {})) {
      session.deliver();
      messages.forEach(session::report);
      boolean isBusy = true;
      while (isBusy) {
        isBusy = session.deliver();
      }
    }
    ClubDesk desk = desk();
    Stream<String> trades =
        desk.book()
            .trades(TradeState.ALLEGED)
            .map(
                one ->
                    "%s %d %d %s %s"
                        .formatted(
                            one.side(),
                            one.terms().baseAmount() / 100,
                            one.terms().quoteAmount() / 100,
                            one.counterparty(),
                            one.terms().valueDate().toString().substring(5)));
    Stream<String> tasks =
        desk.refusedReports().open().stream()
            .map(one -> one.reason().replaceAll(":( tag( \\d+))?.*", "$2"));
    return Stream.concat(trades, tasks).collect(Collectors.joining(", "));
  }

  private String send(String names) throws Exception {
    return send(1, 17, Stream.of(names.split(" +")).map(DropCopyTest::message).toList());
  }

  /** A name, then fields that differ, such as {@code fill,54=2,75=}. An empty value removes one. */
  private static String message(String changed) {
    String[] parts = changed.split(",", -1);
    String message = MESSAGES.get(parts[0]);
    for (int at = 1; at < parts.length; at++) {
      String tag = ' ' + parts[at].substring(0, parts[at].indexOf('=') + 1);
      String field = parts[at].endsWith("=") ? "" : ' ' + parts[at];
      message =
          message.contains(tag)
              ? message.replaceFirst(tag + "[^ ]*", field)
              : message.replaceFirst(" ", field + ' ');
    }
    return message;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          order fill status fill       | BUY 1000 1100 B 11-12
          fill fill2                   | BUY 1000 1100 B 11-12, BUY 1000 1100 B 11-12
          fill part                    | BUY 1000 1100 B 11-12, BUY 400 440 B 11-12
          fill twin                    | BUY 1000 1100 B 11-12, repeat_ambiguous
          fill ae                      | BUY 1000 1100 B 11-12
          ae fill                      | BUY 1000 1100 B 11-12
          fill aeAllocated             | BUY 1000 1100 B 11-12
          fill aePart                  | BUY 1000 1100 B 11-12
          fill aeWithoutId             | BUY 1000 1100 B 11-12
          aeWithoutId fill             | BUY 1000 1100 B 11-12, repeat_ambiguous
          ae otherDay                  | BUY 1000 1100 B 11-12, repeat_ambiguous
          stranger stranger            | member_unknown 448
          stranger fill                | BUY 1000 1100 B 11-12
          stranger ae                  | BUY 1000 1100 B 11-12
          stranger part                | BUY 400 440 B 11-12, member_unknown 448
          fill correct correct fill    | BUY 700 770 B 11-12
          fill correct corrected       | BUY 700 770 B 11-12, repeat_ambiguous
          swap nearWithOwnId           | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, repeat_ambiguous
          nearWithOwnId swap           | BUY 1000 1100 B 11-12, repeat_ambiguous, repeat_ambiguous
          nearWithLegs                 | legs_unsupported 555
          ae correct                   | BUY 700 770 B 11-12
          fill bust bust fill          | ''
          ae bustBare                  | ''
          fill ae aeCancel             | ''
          fill correct bustBare        | ''
          fill correct bustCorrection  | ''
          fill confirm bustCorrection  | ''
          fill2 bust                   | BUY 1000 1100 B 11-12, trade_not_found
          bust fill                    | BUY 1000 1100 B 11-12, trade_not_found
          bust fill bust               | ''
          fill bustPart                | BUY 1000 1100 B 11-12, cancellation_differs
          fill part bustPart           | BUY 1000 1100 B 11-12
          fill part bustBare           | BUY 1000 1100 B 11-12, BUY 400 440 B 11-12, reference_ambiguous
          swap swap fill far aeSwap    | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14
          fill swap                    | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14
          swapWithUti                  | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14
          aeSwap aeSwap far swap       | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14
          swapOnSunday                 | value_date_not_good, value_date_not_good
          swapOnSunday fill            | BUY 1000 1100 B 11-12, value_date_not_good
          swap correctFar correctFar   | BUY 1000 1100 B 11-12, SELL 800 960 B 12-14
          swap correctToSunday         | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, value_date_not_good, value_date_not_good
          swap correctFar bustCorrection | ''
          swap bust                    | ''
          swap bustLeg                 | SELL 900 1080 B 12-14
          aeSwap aeCancel aeCancel     | ''
          aeSwap aeAmend               | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14
          """)
  void eachFillCountsOnce(String messages, String expected) throws Exception {
    assertThat(send(messages)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fill far,442=,167=,828= far,442=,167=,828=,150=H,17=X1,19=E1 | BUY 1000 1100 B 11-12
          fill far,442=,167=,828= bust                               | SELL 900 1080 B 12-14
          fill far,442=,167=,828= bustBare                           | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, reference_ambiguous
          swap far,442=,150=H,17=X1,19=E1                            | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, reference_ambiguous
          swap far,150=H,17=X1,19=E1                                 | BUY 1000 1100 B 11-12
          fill,167=FXSWAP far,442= far,442=,150=H,17=X1,19=E1        | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, reference_ambiguous
          fill,442=2 far bustBare                                    | ''
          swap bustBare                                              | ''
          aeSwap bust                                                | ''
          swap swap,150=H,17=X1,19=E1                                | ''
          swap swap,150=H,17=X1,19=E1,1418=5                         | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, cancellation_differs, cancellation_differs
          otherDay bustBare                                          | BUY 1000 1100 B 11-12, trade_not_found
          otherDay bust,75=,60=20261110-10:00:00                     | BUY 1000 1100 B 11-12, trade_not_found
          otherDay correct,75=,60=20261110-10:00:00                  | BUY 1000 1100 B 11-12, trade_not_found
          otherDay bust,75=20261109                                  | ''
          fill bust,75=,60=20261110-10:00:00                         | ''
          fill bust,32=0,31=0                                        | ''
          fill,31=110,1056=1100 bust,31=110                          | ''
          fill bust,448=C                                            | BUY 1000 1100 B 11-12, cancellation_differs
          fill bust,54=2,32=                                         | BUY 1000 1100 B 11-12, cancellation_differs
          fill bust,64=20261113                                      | BUY 1000 1100 B 11-12, cancellation_differs
          fill bust,31=1.2,32=                                       | BUY 1000 1100 B 11-12, cancellation_differs
          fill bust,119=1101,120=USD                                 | BUY 1000 1100 B 11-12, cancellation_differs
          correct fill correct,17=C2,32=500 correct,97=Y             | BUY 500 550 B 11-12, trade_not_found
          fill correct,17=C2,32=500,60=20261110-10:02:00 correct,60=20261110-10:01:00 | BUY 500 550 B 11-12, repeat_ambiguous
          fill correct,17=C2,32=500 correct,97=Y                     | BUY 500 550 B 11-12, repeat_ambiguous
          fill correct,60=20261110-10:01:00 correct,17=C2,32=500,97=Y,60=20261110-10:02:00 | BUY 500 550 B 11-12
          fill correct correct,17=C2,19=C1,32=500,97=Y correct       | BUY 500 550 B 11-12
          otherDay correct,75=20261109 fill2 correct,19=E2,32=500    | BUY 700 770 B 11-12, BUY 500 550 B 11-12
          fill correct,17=E1 correct,17=E1,32=500 correct,17=E1,97=Y | BUY 500 550 B 11-12
          fill correct,17=E1 correct,17=E1,32=500 correct,17=E1      | BUY 500 550 B 11-12, repeat_ambiguous
          fill correct,17=E1 correct,17=E1,32=500 bustBare           | ''
          swap nearWithOwnId,119=1100.01,120=USD                     | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, repeat_ambiguous
          nearWithOwnId,119=1100.01,120=USD swap                     | BUY 1000 1100 B 11-12, repeat_ambiguous, repeat_ambiguous
          swap fill2,167=FXSWAP,119=1100.01,120=USD                  | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, repeat_ambiguous
          swap fill2                                                 | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14, repeat_ambiguous
          fill,39=A fill2,39=0                                       | status_unsupported 39, status_unsupported 39
          fill,7603=E0                                               | product_unsupported 7603
          part,43=Y fill2                                            | BUY 1000 1100 B 11-12, value_invalid
          part,43=Y,122=20261110-13:00:00 fill2                      | BUY 1000 1100 B 11-12, value_invalid
          part,43=x fill2                                            | BUY 1000 1100 B 11-12, value_invalid
          part,X1=2 fill2                                            | BUY 1000 1100 B 11-12, value_invalid
          part,453=x fill2                                           | BUY 1000 1100 B 11-12, value_invalid
          order,X1=2 fill                                            | BUY 1000 1100 B 11-12
          fill,43=Y fill,97=Y                                        | BUY 1000 1100 B 11-12
          """)
  void aReportInDoubtChangesNoTradeAndBecomesATask(String messages, String expected)
      throws Exception {
    assertThat(send(messages)).isEqualTo(expected);
  }

  @Test
  void aTaskStatesItsTradeAndNamesTheFillThatCameLater() throws Exception {
    send("bust fill");
    RefusedReport bust = desk().refusedReports().open().get(0);
    assertThat(bust.terms())
        .isEqualTo(
            "EURUSD 1000 at 1.1 for 20261112, buys the base currency, quantity in EUR, counterparty B, trade date 20261110");
    List<TradeView> offered = new ArrayList<>();
    RefusedReportTasks.of(
        desk(),
        action -> action,
        view -> {
          offered.add(view);
          return new Action("Cancel", "Cancels it.", List.of("fx"));
        });
    assertThat(offered).isEqualTo(desk().book().trades().toList()).hasSize(1);
    assertThat(RefusedReports.dated(offered.get(0))).endsWith(" of 2026-11-10");
  }

  /** Each report also has {@code 35=8 17=E 150=F 55=EUR/USD 54=1 60=20261110-09:30:00}. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          part of an order | 1 | 17 | 39=1 15=EUR 38=9000 14=5000 32=2000 31=1.1 6=1.3 64=20261112 | BUY 2000 2200 C 11-12
          only an order's total | 1 | 17 | 39=2 15=EUR 38=9000 14=9000 32=0 31=1.1 64=20261112 | value_invalid 32
          order being cancelled | 1 | 17 | 39=6 15=EUR 32=2000 31=1.1 64=20261112 375=B | BUY 2000 2200 B 11-12
          rate per 100 | 1 | 17 | 39=2 15=EUR 32=2000 31=110 1056=2200 64=20261112 | BUY 2000 2200 C 11-12
          rounded rate | 1 | 17 | 39=2 15=EUR 32=900000 31=1.1111 1056=1000000 64=20261112 | BUY 900000 1000000 C 11-12
          dealer executes | 1 | 1 | 39=2 167=FXFWD 460=4 15=EUR 32=2000 31=1.12 194=1.1 195=0.02 63=M1 120=USD 1056=2240 64=20261214 453=2 447=D 448=A 452=13 447=D 448=B 452=1 | BUY 2000 2240 B 12-14
          legs without amounts | 1 | 17 | 39=2 167=FXSWAP 40=G 15=EUR 32=2000 31=1.1 1071=0.02 120=USD 555=2 556=EUR 588=20261214 600=EUR/USD 609=FXFWD 624=1 637=1.12 556=EUR 588=20261112 600=EUR/USD 609=FXSPOT 624=2 637=1.1 | SELL 2000 2200 C 11-12, BUY 2000 2240 C 12-14
          parties by LEI | 1 | 1 | 39=2 167=FXSWAP 14=0 15=EUR 453=2 447=D 448=x7 452=13 802=1 523=AAAA00LEI00000000042 803=4025 447=D 448=y9 452=1 802=1 523=BBBB00LEI00000000042 803=4025 555=2 556=EUR 587=B 588=20261112 607=4 624=2 637=1.1 685=700 1073=-2 1074=770 1418=700 1788=1 556=EUR 588=20261214 624=1 637=1.2 685=800 1418=800 1788=2 | SELL 700 770 B 11-12, BUY 800 960 B 12-14
          legs of an order | 1 | 17 | 39=1 15=EUR 32=500 555=2 624=1 687=2000 588=20261112 637=1.1 624=2 687=2000 588=20261214 637=1.12 | BUY 500 550 C 11-12, SELL 500 560 C 12-14
          uneven legs of an order | 1 | 17 | 39=1 15=EUR 32=500 555=2 624=1 687=2000 588=20261112 637=1.1 624=2 687=1900 588=20261214 637=1.12 | quantity_unsupported 687, quantity_unsupported 687
          block | 1 | 17 | 39=2 15=EUR 555=2 624=1 687=20 588=20261112 637=1.1 624=1 687=30 588=20261214 637=1.12 | legs_unsupported 555, legs_unsupported 555
          non-deliverable leg | 1 | 17 | 39=2 15=EUR 555=2 624=1 687=20 588=20261112 637=1.1 624=2 609=FXNDF 687=20 588=20261214 637=1.12 | product_unsupported 609, product_unsupported 609
          millions | 1000000 | 56 | 39=2 167=FXSPOT 15=EUR 32=0.5 31=1.1 423=20 64=20261112 453=1 448=B 452=56 | BUY 500000 550000 B 11-12
          swap in millions | 1000000 | 56 | 39=2 167=FXSWAP 231=1000000 854=1 1056=1.1 1071=0.02 555=2 600=EUR/USD 624=2 556=EUR 687=3 588=20261112 637=1.1 654=Near 600=EUR/USD 624=1 556=EUR 687=3 588=20261214 637=1.12 1074=3360000 654=Far | SELL 3000000 3300000 C 11-12, BUY 3000000 3360000 C 12-14
          other multiplier | 1000000 | 17 | 39=2 231=1000 15=EUR 32=2 31=1.1 64=20261112 | quantity_unsupported 231
          contracts | 1 | 17 | 39=2 231=1000000 15=EUR 32=2 31=1.1 64=20261112 | quantity_unsupported 231
          provider as issuer | 1 | 17 | 39=2 7071=FX-STD 106=B 15=EUR 38=2000 14=2000 32=2000 31=1.12 194=1.1 64=20261214 | BUY 2000 2240 B 12-14
          whole deal | 1 | 35 | 39=2 7071=FX-FWD 15=EUR 38=2000.00 14=0 151=0 32=0 31=1.12 64=20261214 453=2 448=A 452=1 448=B 452=35 1907=1 1903=T 1906=5 | BUY 2000 2240 B 12-14
          whole uneven swap | 1 | 35 | 39=2 7071=FX-SWAP 828=65 15=EUR 38=2000 14=0 32=0 31=1.1 64=20261112 192=2500 193=20261214 6160=1.12 | SELL 2000 2200 C 11-12, BUY 2500 2800 C 12-14
          priced in points | 1 | 17 | 39=1 15=EUR 38=9000 32=2000 31=200 9630=1.1 9631=1.12 9617=2500 9611=2200 9618=2800 64=20261112 193=20261214 | SELL 2000 2200 C 11-12, BUY 2500 2800 C 12-14
          no value date | 1000000 | 56 | 39=2 167=FXSPOT 15=EUR 14=2 38=2 31=1.1 | field_missing 32
          far points | 1 | 17 | 39=2 15=EUR 32=2000 31=1.1 194=1.1 64=20261112 192=2000 193=20261214 641=-0.01 | SELL 2000 2200 C 11-12, BUY 2000 2180 C 12-14
          part of a swap | 1 | 17 | 39=1 15=EUR 38=2000 32=500 31=1.1 64=20261112 192=2000 193=20261214 6160=1.12 | SELL 500 550 C 11-12, BUY 500 560 C 12-14
          no far rate | 1 | 17 | 39=2 15=EUR 32=2000 31=1.1 194=1.1 195=0.5 64=20261112 192=2000 193=20261214 | field_missing 6160, field_missing 6160
          NDF | 1 | 17 | 39=2 15=EUR 32=2000 31=1.1 64=20261214 541=20261210 | product_unsupported 541
          NDS | 1 | 17 | 39=2 7071=FX-SWAP 15=EUR 38=2000 32=0 31=1.1 64=20261112 192=2000 193=20261214 6160=1.12 7545=20261210 | product_unsupported 7545, product_unsupported 7545
          time option | 1 | 17 | 39=2 7071=FX-STD 15=EUR 32=2000 31=1.1 64=20261214 9515=20261214 | product_unsupported 9515
          option | 1 | 17 | 39=2 15=EUR 38=2000 32=0 64=20261112 201=1 202=1.2 | product_unsupported 201
          deposit | 1 | 17 | 39=2 7071=MM 15=EUR 38=2000 32=0 31=-0.2 64=20261112 193=20261214 | legs_unsupported 193
          future | 1 | 17 | 39=2 167=FUT 200=202612 32=4 31=1.1 | product_unsupported 167
          """)
  void formsOfVenues(String form, long multiplier, int role, String fields, String expected)
      throws Exception {
    assertThat(
            send(
                multiplier,
                role,
                List.of("35=8 17=E 150=F 55=EUR/USD 54=1 60=20261110-09:30:00 " + fields)))
        .as(form)
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          552=2 54=1 1154=EUR 37=o 54=2 1154=EUR 37=o                   | BUY 1000 1100 B 11-12, SELL 900 1080 B 12-14
          552=2 54=1 1154=EUR 37=o 54=2 1154=EUR 37=p                   | ''
          552=2 54=1 15=EUR 453=1 448=A 452=1 54=2 453=1 448=B 452=1    | ''
          552=2 54=B 453=1 448=B 452=1 54=C 15=EUR 453=1 448=A 452=1    | SELL 1000 1100 B 11-12, BUY 900 1080 B 12-14
          """)
  void aSwapWithTwoSidesHasToSayWhoseLegsTheyAre(String sides, String expected) throws Exception {
    String report =
        "35=AE 571=r 55=EUR/USD 32=1000 31=1.2 75=20261110"
            + LEGS
            + " 1116=2 1117=A 1119=13 1117=B 1119=56 "
            + sides;
    assertThat(send(1, 56, List.of(report))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "20261110-21:59:59.999, 2026-11-10",
    "20261110-22:00:00, 2026-11-11",
    "20260710-21:00:00, 2026-07-13",
    "20261112-23:00:00, 2026-11-12"
  })
  void theTradeDateEndsAtFiveInNewYork(String time, LocalDate expected) {
    assertThat(
            DropCopies.tradeDate(
                FixFields.of(FixBank.message("35=8 60=" + time)), Samples.VALUE_DATE))
        .isEqualTo(expected);
  }

  @Test
  void aResetOfSequenceNumbersDropsNoWaitingFill() throws Exception {
    FixSession row = new FixSession("A", "VENUE", 1, "", FixSession.SideOf.BASE);
    rules = Samples.withBics(List.of(row));
    SimulatedGateway gateway = new SimulatedGateway(ledger, rules, folder.resolve("gateway"));
    try (SimulatedSession session =
        new SimulatedSession(row, gateway, Path.of(FixDictionary.NAME), this, answer -> {})) {
      session.deliver();
      session.report(FILL);
      session.deliver();
      assertThat(desk().book().size()).isZero();
      session.reset();
      gateway.serve();
    }
    assertThat(desk().book().size()).isOne();
  }

  @Test
  void aTaskSurvivesASnapshotAndStaysDismissed() throws Exception {
    send("stranger");
    assertThat(desk().save()).isTrue();
    List<RefusedReport> open = desk().refusedReports().open();
    assertThat(open)
        .extracting(RefusedReport::subject)
        .containsExactly("fill E1 that VENUE reported for A");
    assertThat(RefusedReportTasks.of(desk(), action -> action, view -> null)).hasSize(1);
    List<String> ids = List.of(open.get(0).id());
    desk().refusedReports().dismiss(ids);
    assertThat(send("stranger")).isEmpty();
    assertThatThrownBy(() -> desk().refusedReports().dismiss(ids))
        .hasMessageContaining("no open refusal");
  }

  @Test
  void aDamagedFillIsCapturedOrBecomesATask() throws Exception {
    Random random = new Random(8);
    List<String> values =
        List.of(
            "0",
            "-1",
            ".",
            "3",
            "9".repeat(40),
            "USD",
            "|",
            "x".repeat(99),
            "20261301",
            "0.0000001");
    List<String> damaged = new ArrayList<>();
    for (int number = 0; number < 300; number++) {
      String[] fields =
          ((number % 2 == 0 ? FILL + LEGS : FILL + " 192=900 193=20261214 6160=1.2")
                  .replace("75=20261110", "60=20261110-09:00:00")
                  .replace("E1", "E" + number))
              .split(" ");
      int at = 3 + random.nextInt(fields.length - 3);
      fields[at] = fields[at].split("=")[0] + '=' + values.get(random.nextInt(values.size()));
      damaged.add(String.join(" ", fields));
    }
    send(1, 17, damaged);
    ClubDesk desk = desk();
    assertThat(
            Stream.concat(
                    desk.book().trades().map(view -> view.trade().execId()),
                    desk.refusedReports().open().stream().map(one -> one.leg().execId()))
                .distinct())
        .hasSize(damaged.size());
  }

  @Override
  public void session(FixSession session, String state) {}

  @Override
  public void problem(FixSession session, String text) {}

  @Override
  public void misread(FixSession session, String trade, String refusal) {}
}
