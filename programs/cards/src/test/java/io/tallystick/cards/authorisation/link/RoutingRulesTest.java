package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of docs/cards/specification/issuers.md, as scripts of {@link RoutingScript}. */
class RoutingRulesTest {
  private static final String REQUESTS =
      """
      the amount is reserved before the issuer is asked, and its answer is passed on
      a 0100 500 55=9F02 35=4111111111111111D2912; reserved 500
      issuer 0100 2=4111111111111111 4=500 55=9F02 35=4111111111111111D2912; quiet
      answer 1 08 55=910A; a gets 08 38=ISS1 55=910A; wait 12; reserved 500; owed 0

      a repeat gets the recorded answer without chip data, and 12 once it has expired
      a 0100 500; issuer 0100 -> 00 55=910A; a gets 00; a 0101 500 @2 -> 00 38=ISS1 55=
      a 0100 501 -> 94; pass P8D; a 0101 500 -> 12; owed 0

      any decline is passed on, and releases the amount
      a 0100 500; issuer 0100 -> N7 55=910A; a gets N7 55=910A 63=; reserved 0; a 0101 500 -> N7

      a repeat is forwarded while nothing is decided, and two approvals owe nothing
      a 0100 500; issuer 0100; a 0100 500 @2; issuer 0101 id=1 @2 -> 00; a gets 00 38=ISS2
      answer 1 00; a gets 00 38=ISS2; answer 1 00; reserved 500; owed 0

      a partial approval reserves what was approved
      a 0100 500 48=PA; issuer 0100 48=PA -> 10 4=300; a gets 10 4=300; reserved 300
      r 0400 300 of=a -> 00; issuer 0420 95=; reserved 0

      an approval that does not fit is reversed
      a 0100 500; issuer 0100 -> 00 4=501; a gets 91; issuer 0420 of=1 -> 00
      b 0100 500; issuer 0100 -> 10 4=300; b gets 91; issuer 0420 of=3 -> 00
      c 0100 500; issuer 0100 -> 00 49=840; c gets 91; issuer 0420 of=5 -> 00; reserved 0
      failed B:OTHER_AMOUNT:2 B:OTHER_CURRENCY:1; failed

      an answer counts only from the card's issuer, for a request that was sent
      a 0100 500; issuer 0100 -> 00 by=C; answer 1 00 by=A; answer 1 00 11=0; answer 1 00 37=X
      quiet; answer 1 51; a gets 51; wait 2; owed 0

      equal trace numbers of two acquirers do not collide
      a 0100 500; a 0100 700 32=520000 @2; issuer 0100; issuer 0100 newid @2 -> 51
      a gets 51 4=700; answer 1 00; a gets 00 4=500

      a slow issuer delays no other
      a 0100 500; issuer 0100; b 0100 1 2=5200000000000007; issuer 0100 -> 00 by=C; b gets 00

      the switch declines a PIN, another currency, and what exceeds stop_at
      a 0100 500 52=0123456789ABCDEF -> 40; b 0100 500 49=826 -> 57
      table CAPS B,EUR,1000; approved c 600; d 0100 401 -> 05; approved e 400

      reservations on their way to the ledger count for stop_at
      table CAPS B,EUR,1000; stall; a 0100 600; b 0100 600 2=4111110000000005; resume
      b gets 05; issuer 0100; reserved 600

      so do those of another acceptor
      table CAPS B,EUR,1000; stall; a 0100 600; approved b 600 2=4111110000000005 @2; resume
      a gets 05; issuer 0420 -> 00; reserved 600; a 0101 600 -> 05; approved c 400

      of two requests that exceed stop_at together, the earlier one passes
      table CAPS B,EUR,1000; stall-reads; stall-reads @2; stall @2; b 0100 600 2=4111110000000005 @2
      a 0100 600; resume @2; resume-reads; issuer 0100 -> 00; a gets 00
      resume-reads @2; b gets 05; issuer 0420; reserved 600

      only a sixteenth of the headroom is forwarded without a further read
      table CAPS B,EUR,1600; stall; a 0100 100; b 0100 1 2=4111110000000005
      approved c 1600 @2; resume; b gets 05; issuer 0100 4=100; issuer 0420 4=1; reserved 1700

      refunds and checks travel, and reserve nothing
      approved a 500 3=200000; approved b 0; reserved 0

      an authorisation keeps its route and issuer
      approved a 500; table BINS 541333,541333,A,,AT/411111,411111,C,,AT; a 0101 500 -> 00
      approved i 100 id=a; reserved 600; r 0400 600 id=a -> 00; issuer 0420 -> 00; owed 0
      b 0100 500 -> 14
      """;

  private static final String TIME_OUTS =
      """
      an absent issuer means 91, and is owed nothing
      unlink; a 0100 500 -> 91; numbers 0; reserved 0; owed 0
      a 0101 500 @2; issuer 0100 @2 -> 00; a gets 00; a 0101 500 -> 00; reserved 500

      so does one that has lost its row in links
      table LINKS A,,; a 0100 500 -> 91; failed B:NO_LINK:1

      a silent link is avoided, and tried again with one request
      deaf; approved a 1; b 0100 1 2=4111110000000005; wait 1; approved c 1; approved d 1; wait 2
      b gets 91; issuer 0420 -> 00; swallowed 1; failed B:TIME_OUT:1; wait 27; approved e 1
      f 0100 1 2=4111110000000005; approved g 1; approved h 1; swallowed 2

      silence owes a reversal, and a late approval another, at any acceptor
      a 0100 500; issuer 0100; wait 3; a gets 91; reserved 0
      issuer 0420 of=1 39=68 2=4111111111111111 -> 00; owed 0; answer 1 51; owed 0
      answer 1 00 @2; issuer 0420 of=1 @2 -> 00; owed 0; a 0101 500 -> 91

      an approval after a decline is reversed
      a 0100 500; issuer 0100 -> 51; a gets 51; answer 1 00; issuer 0420 of=1

      another acceptor times out the request of a dead one
      a 0100 500; issuer 0100; kill; wait 9; reserved 500; wait 1; reserved 0; issuer 0420 of=1

      so does one that starts later, from the last checkpoint
      kill @2; approved a 100; wait 59; b 0100 500; issuer 0100; wait 2; restart; wait 10
      issuer 0420 of=2; reserved 100

      an approval that was recorded too late is withdrawn
      a 0100 500; stall; issuer 0100 -> 00; wait 5; a gets 91; resume; issuer 0420 of=1
      reserved 0; a 0101 500 -> 12

      unless another copy has got it
      a 0100 500; stall; issuer 0100 -> 00; a 0101 500 @2; issuer 0101 @2 -> 00; a gets 00
      wait 5; a gets 91; resume; reserved 500; owed 0

      a request that was recorded too late is not forwarded
      stall; a 0100 500; wait 5; a gets 91; resume; issuer 0420; reserved 0

      the time-out of an increment reverses only that increment
      approved a 500; i 0100 200 id=a; issuer 0100 of=1 4=200; reserved 700; wait 3; i gets 91
      issuer 0420 of=2 4=200 95=; reserved 500; a 0101 500 -> 00
      """;

  private static final String FOLLOW_UPS =
      """
      a reversal travels once
      approved a 500; r 0400 500 of=a -> 00; issuer 0420 of=1 39=17 38=ISS1 -> 00; reserved 0
      r 0401 500 of=a -> 00; s 0420 500 id=a -> 00; a 0101 500 -> 12; i 0100 1 id=a -> 12

      element 90 finds an original with another RRN, but not another acquirer's
      approved a 500; s 0400 500 id=a 32=520000 -> 25; r 0400 500 of=a 37=X -> 00; issuer 0420

      an ambiguous amount reverses nothing
      approved a 500; r 0400 200 of=a -> 13; alarm reversal_amount_differs; reserved 500

      a reversal blocks the request or increment that it has overtaken
      r 0400 500 of=a -> 25; a 0100 500 -> 12
      approved b 500; s 0420 100 of=i id=b -> 00; i 0100 100 id=b -> 12; reserved 500

      a reversal ends a request that is undecided
      a 0100 500; issuer 0100; r 0420 500 of=a @2 -> 00; issuer 0420 of=1 @2 -> 00
      answer 1 00; a gets 91; issuer 0420 of=1; reserved 0

      an increment does not overtake a partial reversal, whose repeat does not undo it
      approved a 500; r 0400 500 of=a 95=300 -> 00; issuer 0420 95=300; i 0100 100 id=a; quiet
      answer 2 00; wait 1; issuer 0100 -> 00; i gets 00; s 0420 500 of=a 95=300 -> 00
      reserved 400; t 0400 100 of=i -> 00; issuer 0420 of=1 95=300; reserved 300

      the reversal of an increment names it until a total has been stated
      approved a 100; approved i 100 id=a; r 0400 100 of=i -> 00; issuer 0420 of=2 95=

      after a partial reversal it states the resulting total
      approved a 100; approved i 100 id=a; r 0400 200 of=a 95=100 -> 00; issuer 0420 95=100 -> 00
      s 0400 100 of=i -> 00; issuer 0420 of=1 95=; reserved 0

      so does the withdrawal of an increment
      approved a 100; r 0400 100 of=a 95=80 -> 00; issuer 0420 -> 00; i 0100 10 id=a; stall
      issuer 0100 -> 00; wait 5; i gets 91; resume; issuer 0420 of=1 95=80; reserved 80

      and so does a reversal after a completion
      approved a 100; approved i 100 id=a; c 0120 150 of=a -> 00; issuer 0120 -> 00
      s 0400 100 of=i -> 00; issuer 0420 of=1 95=150; reserved 150

      after a partial reversal, a late increment is undone by stating the total again
      approved a 160; i 0100 320 id=a; issuer 0100; wait 3; i gets 91; issuer 0420 of=2 -> 00
      r 0400 160 of=a 95=120 -> 00; issuer 0420 -> 00; answer 2 00; issuer 0420 of=1 95=120

      the issuer's hold may outlast the reservation, so a completion and a reversal still name it
      approved a 200; pass P8D; c 0120 80 id=a -> 00; issuer 0120 of=1 -> 00; reserved 0
      r 0400 80 id=a -> 00; issuer 0420 of=1

      a completion replaces the amount
      approved a 500; c 0120 420 of=a -> 00; issuer 0120 of=1 4=420 -> 00; reserved 420
      c 0121 420 of=a @2 -> 00; owed 0

      a fuel dispenser names its request by the code
      approved a 500 18=5542; c 0120 420 18=5542 38=ISS1 -> 00; issuer 0120 of=1; reserved 420

      a completion takes the place of the request that it has overtaken
      c 0120 420 of=a -> 00; issuer 0120 90=; a 0100 500 -> 94; reserved 420

      no reversal of a request hits the advice that has kept its key
      a 0100 500; issuer 0100; wait 3; a gets 91; issuer 0420 -> 00; r 0420 500 of=a -> 00
      a 0120 500 -> 00; issuer 0120 newid -> 00; a 0121 500 -> 00; r 0421 500 of=a -> 00
      answer 1 00; issuer 0420 of=1; reserved 500

      the advice of a decline travels, and reserves nothing
      a 0120 500 39=05 -> 00 63=; issuer 0120 39=05 -> 00; a 0121 500 39=05 -> 00; reserved 0

      advices reserve only within half of stop_at
      table CAPS B,EUR,1000; a 0120 1000 -> 00; issuer 0120 -> 00; reserved 0
      approved b 100; c 0120 1000 id=b -> 00; issuer 0120 -> 00; reserved 100; approved d 900
      """;

  private static final String OWED =
      """
      a card's messages are repeated in order until acknowledged, by whichever acceptor lives
      a 0120 500 -> 00; r 0420 500 id=a -> 00; issuer 0120 -> 96; answer 1 00 by=C; quiet; kill
      wait 5; issuer 0121 @2 -> 00; wait 5; issuer 0421 of=1 @2 -> 25; owed 0

      at the limit the acquirer with the most is stopped first, and reversals last
      a 0120 1 -> 00; issuer 0120; b 0120 1 -> 00; c 0120 1 -> 00; d 0120 1 -> 91; e 0100 1 -> 91
      f 0120 1 32=520000 -> 00; g 0100 1 32=520000 -> 91; a 0121 1 -> 00; r 0420 1 id=a -> 00
      owed 5

      age stops nothing, and a message that is a day old is set aside
      kill @2; a 0120 1 -> 00; issuer 0120; pass PT23H59M; issuer 0121; approved b 1; aside 0
      pass PT2M; aside 1; approved c 1

      after an outage of the switch an old message is still tried on a link
      kill @2; a 0120 1 -> 00; issuer 0120; kill; pass P2D; restart; wait 5; issuer 0121 -> 00; aside 0

      repeats back off
      kill @2; a 0120 1 -> 00; issuer 0120 -> 96; wait 5; issuer 0121 -> 96; wait 9; quiet; wait 1
      issuer 0121 -> 96; wait 19; quiet; wait 1; issuer 0121; wait 40; issuer 0121; wait 40; issuer 0121

      three format errors set an authorisation aside, but not its card
      kill @2; approved a 500; c 0120 350 id=a -> 00; issuer 0120 -> 30; answer 2 30; wait 5
      issuer 0121 -> 30; aside 0; wait 10; issuer 0121 -> 30; aside 1; i 0100 1 id=a; wait 6; i gets 91
      r 0420 350 id=a -> 00; wait 60; quiet; b 0120 1 -> 00; issuer 0120 newid -> 00; owed 2

      a blocked folder stops no request or reversal, and gets the number later
      block; a 0100 500; quiet; pass PT0.2S; alarm card_numbers_blocked; issuer 0100 -> 00; a gets 00
      r 0420 500 of=a -> 00; issuer 0420 2=4111111111111111 -> 00; wait 90; numbers 0; ready true
      unblock; numbers 1; approved b 1 2=4111110000000005; numbers 2

      once the memory is full, further cards get 91 without a record
      block; a 0100 1; wait 1; alarm card_numbers_blocked; issuer 0100 -> 00; a gets 00
      approved b 1 2=4111110000000005; c 0100 1 2=4111110000000013 -> 91; alarm full; approved d 1
      unblock; numbers 2; approved c 1 2=4111110000000013

      after three time-outs only probes are forwarded or owed, until one is answered
      kill @2; a 0100 1; b 0100 1 2=4111110000000005; c 0100 1 2=4111110000000013
      issuer 0100; issuer 0100; issuer 0100; wait 3; a gets 91; b gets 91; c gets 91; issuer 0420; quiet
      d 0100 1 32=520000; issuer 0100; e 0100 1 32=520000 2=4111110000000005 -> 91; owed 3; failed B:SILENT:1 B:TIME_OUT:3
      answer 5 00; d gets 00; issuer 0420 -> 00; issuer 0420 -> 00; approved f 1

      an acknowledgement after more than the time-out does not end the silence
      kill @2; a 0100 1; b 0100 1 2=4111110000000005; c 0100 1 2=4111110000000013
      issuer 0100; issuer 0100; issuer 0100; wait 3; a gets 91; b gets 91; c gets 91; issuer 0420
      wait 4; answer 4 00; issuer 0420; d 0100 1; issuer 0100; e 0100 1 2=4111110000000005 -> 91

      a number that dies with its acceptor's memory is lost ten minutes later
      block; a 0120 1; wait 1; alarm card_numbers_blocked; a gets 00; issuer 0120; kill; unblock
      wait 599; quiet; wait 1; alarm card_numbers_lost

      a card number is erased once nothing is owed and no late answer is expected
      unlink @2; approved a 500; unlink; b 0120 1 2=4111110000000005 -> 00; wait 61; numbers 2
      pass PT10M; wait 61; numbers 1

      no number is lost while an acceptor uses another folder, but ten minutes later
      unlink; a 0120 1 -> 00; stray @2; alarm card_numbers_not_shared; wait 59; quiet; wait 1
      alarm card_numbers_not_shared; alarm card_numbers_not_shared; kill; wait 480; quiet
      wait 120; alarm card_numbers_lost

      an acceptor is not ready while its folder has vanished
      kill @2; unmount; alarm card_numbers_unavailable; wait 2; ready false; mount; ready true

      a message whose number is lost waits for the file, and stops nothing
      kill @2; a 0120 1 -> 00; issuer 0120; lose; restart; wait 600; alarm card_numbers_lost; pass P2D
      approved b 1 2=4111110000000005; owed 1
      """;

  private static final String READS =
      """
      the reversal of a request that was turned away costs no search, and stops its repeat
      unlink; a 0100 500 -> 91; r 0420 500 of=a @2 -> 00; r 0421 500 of=a -> 00; a 0101 500 @2 -> 12
      b 0100 500 -> 91; s 0400 500 of=b 37=X -> 25; b 0101 500 @2 -> 12; searches 0; owed 0

      it still finds a repeat that another acceptor has approved
      unlink; a 0100 500 -> 91; a 0101 500 @2; issuer 0100 @2 -> 00; a gets 00
      r 0400 500 of=a 37=X @2 -> 00; issuer 0420; reserved 0

      a network id saves the search, as does an increment that was turned away
      approved a 500; unlink; i 0100 1 id=a -> 91; r 0420 1 of=i id=a -> 00; reserved 500
      s 0420 500 of=a id=a 37=X @2 -> 00; issuer 0420; reserved 0; searches 0

      a time-out, its reversal and its late approval cost no search
      a 0100 500; issuer 0100; wait 3; a gets 91; issuer 0420 -> 00; r 0420 500 of=a -> 00
      answer 1 00; issuer 0420 of=1; searches 0

      two searches run at a time, and one whose message has got 91 never begins
      stall-searches; r 0420 1 of=x; s 0420 1 of=x 2=4111110000000005; t 0420 1 of=x 2=4111110000000013
      searches 2; wait 5; r gets 91; s gets 91; t gets 91; approved a 1; u 0420 1 of=y; quiet
      resume-searches; u gets 00; searches 3; overloads {DEADLINE=3}; overloads {}

      a message that has got 91 reads no further, and is not recorded
      approved a 500; stall-reads; i 0100 1 id=a; r 0420 1 of=x; wait 6; i gets 91; r gets 91
      resume-reads; lookups 1; s 0420 1 of=i id=a -> 00; searches 0; reserved 500
      """;

  static Stream<Arguments> rules() {
    return Stream.of(REQUESTS, TIME_OUTS, FOLLOW_UPS, OWED, READS)
        .flatMap(rules -> Stream.of(rules.split("\n\n", -1)))
        .map(rule -> Arguments.of((Object[]) rule.split("\n", 2)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void holdsAndStoresNoCardData(String rule, String lines) {
    RoutingScript script = new RoutingScript();
    script.play(lines);

    for (Settled row : script.ledger.find(Query.of(Code.MESSAGE))) {
      assertThat(CardEvents.read(row).map(Event::note)).as(rule).contains(row.note());
      assertThat(row.note()).doesNotContain(Samples.CARD, "9F02", "910A", "0123456789ABCDEF");
    }
  }
}
