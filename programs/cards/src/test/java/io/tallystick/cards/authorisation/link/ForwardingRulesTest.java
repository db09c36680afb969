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

/** The rules of docs/cards/specification/forwarding.md, as scripts of {@link RoutingScript}. */
class ForwardingRulesTest {
  private static final String RULES =
      """
      every element travels, except keys, MACs and those that the switch writes
      a 0100 500 28=D00000250 60=SECRET 126=SECRET 53=1111111111111111 64=1111111111111111 95=1 128=1111111111111111
      issuer 0100 11=000001 119=000000 28=D00000250 60=SECRET 126=SECRET 53= 64= 95= 128=; reserved 500
      answer 1 00 44=N 48=SECRET 2=4111111111111111 14=2912 35=41D2 36=3 45=B4 64=1111111111111111
      a gets 00 44=N 48=SECRET 2= 14= 35= 36= 45= 64= 119=; a 0101 500 @2 -> 00 44=N 48=

      a decline keeps its result too, but no card number is stored with it
      a 0100 500; issuer 0100 -> N7 44=N; a gets N7 44=N; a 0101 500 -> N7 44=N
      b 0100 500; issuer 0100 -> 05 44=4111111111111111; b gets 05

      a PIN block, an unknown code and data in the element of the step reserve nothing
      a 0100 500 52=0123456789ABCDEF -> 40; b 0100 500 3=400000 -> 30 44=003
      c 0100 500 119=SECRET -> 30 44=119; d 0100 500 -14 -> 30 44=014; reserved 0

      an element that one of the issuer's dialects cannot carry gets 30
      table LINKS A,,/B,,,issuer/B,CERTIFICATE,,issuer,numbers=bcd/C,,,both
      a 0100 500 26=?? -> 30 44=026; reserved 0; approved a 500 26=12

      only the amount of a debit is reserved
      approved a 500 3=030000; approved b 70 3=090000 28=D00000250; approved c 9 3=260000; reserved 570
      d 0100 33 3=310000; issuer 0100 4=33 -> 00 54=0002978C000000004200; d gets 00 54=0002978C000000004200
      e 0120 0 3=310000 of=a -> 30 44=003; reserved 570

      only an enquiry may lack an amount
      a 0100 0 3=310000 -4; issuer 0100 -> 00; a gets 00; b 0100 500 -4 -> 30 44=004; reserved 0

      an issuer may approve a purchase without its cashback
      a 0100 500 3=090000; issuer 0100 -> 87 4=300; a gets 87 4=300; a 0101 500 3=090000 -> 87 4=300; reserved 300

      87 approves exactly the amount without the stated cashback
      a 0100 500 3=090000 54=0042978D0000000000070040978D000000000200; issuer 0100 -> 87 4=300; a gets 87 4=300
      b 0100 500 3=090000 54=0040978D000000000200; issuer 0100 -> 87 4=1; b gets 91; issuer 0420 of=2 -> 00
      c 0100 500 3=090000 54=0040978D000000000200; issuer 0100 -> 87; c gets 91; issuer 0420 of=4 -> 00; reserved 300

      track 1 stands for the expiry, and a completion needs none
      approved a 500 -14 45=B4111111111111111^SECRET^2912; c 0120 200 -14 of=a 25=06 -> 00
      issuer 0120 of=1 11=000002 119=000002000000 25=06 45= -> 00; reserved 200; owed 0

      85 approves only an amount of 0, and a subscription that quotes it is a new authorisation
      a 0100 0; issuer 0100 -> 85; a gets 85 38=ISS1; b 0100 500 id=a; issuer 0100 newid 90= -> 00; b gets 00
      b 0101 500 id=a @2 -> 00 38=ISS2; c 0100 70; issuer 0100 -> 85; c gets 85 63=; reserved 500

      a payment with a stored card that quotes an earlier one is a new authorisation
      approved a 500; b 0100 70 id=a 22=102; issuer 0100 newid 90= -> 00; b gets 00; b 0101 70 id=a 22=102 @2 -> 00 38=ISS2
      r 0400 500 of=a -> 00; issuer 0420 of=1 -> 00; reserved 70
      c 0100 9 id=a 22=012 25=08; issuer 0100 newid 90= -> 00; c gets 00; d 0100 9 id=a -> 12; reserved 79

      it may quote a payment from before the network
      a 0100 70 id=x 22=102; issuer 0100 90= 119=000000000000999999999999999 -> 00; a gets 00; b 0100 70 id=x -> 25

      its advice completes nothing, unlike one with the code of the quoted payment
      approved a 500 22=102; b 0120 70 id=a 22=102 -> 00; issuer 0120 newid 90= -> 00; reserved 570
      c 0120 400 id=a 22=102 38=ISS1 -> 00; issuer 0120 of=1 -> 00; reserved 470

      an increment with a stored card keeps the reference of its request, or is a pre-authorisation
      approved a 500; b 0100 1 id=a 22=102 37=RRN1; issuer 0100 of=1 -> 00; b gets 00
      c 0100 2 id=a 22=102 25=06; issuer 0100 of=1 -> 00; c gets 00
      d 0100 4 id=a 22=102 3=030000; issuer 0100 of=1 -> 00; d gets 00; reserved 507

      an absent authorisation code stays absent
      a 0100 0; issuer 0100 -> 85 -38; a gets 85 -38; a 0101 0 @2 -> 85 -38

      an approval without an authorisation code is completed without one
      a 0100 500; issuer 0100 -> 00 -38; a gets 00 -38; b 0120 200 of=a -38 -> 00; issuer 0120 of=1 -38 -> 00; reserved 200

      a subscription whose approval is recorded too late is withdrawn
      approved a 0; b 0100 500 id=a; issuer 0100; stall; answer 2 00; wait 5; b gets 91; resume
      issuer 0420 of=2 -> 00; reserved 0

      PA counts as the first word of element 48
      a 0100 500 48=PA/SECRET; issuer 0100 -> 10 4=200 54=0002978C000000000000
      a gets 10 4=200 54=0002978C0000000000000057978C000000000500
      b 0100 500 48=PAYMENT; issuer 0100 -> 10 4=200; b gets 91; issuer 0420 of=2 -> 00; reserved 200

      the step tells apart two messages with the same trace number
      approved a 500; a 0100 500 id=a 13=1222; issuer 0100 11=000001 119=000002000000
      answer 1 00; quiet; answer 2 51; a gets 51; wait 2; reserved 500

      a reversal keeps its reason, and takes missing details from its original
      approved a 500 19=040 23=001 25=00 28=D00000250; r 0420 500 of=a 39=34 25=08 60=SECRET -> 00
      issuer 0420 of=1 119=000002000000 39=34 19=040 23=001 25=08 28=D00000250 14= 60= -> 00; owed 0

      a late approval is found by its step
      a 0100 500; issuer 0100; wait 3; a gets 91; issuer 0420 of=1 39=68 119=000001000000 -> 00
      answer 1 00; issuer 0420 of=1 119=000002000000 -> 00

      a recorded decision stands when a dialect changes
      approved a 500 26=??; table LINKS A,,/B,,,issuer/B,CERTIFICATE,,issuer,numbers=bcd/C,,,both
      a 0101 500 26=?? -> 00 38=ISS1; b 0100 70 id=a 26=?? -> 30 44=026; reserved 500

      a format error names the first fault by the rules of the card's range
      a 0100 500 3=090000 -42 -> 30 44=042; b 0100 500 2=5413330000000001 3=090000 -42 -> 30 44=003
      c 0100 500 3=090000 32=999999 -> 58; d 0100 500 2=5413330000000001 3=090000 32=999999 -> 30 44=003

      a range that is no longer routed has the rules of kept cards, except for its authorisations
      approved a 500 3=030000; table BINS 541333,541333,A,,AT/411111,411111,B,,AT; n 0100 5 3=030000 -> 30 44=003
      s 0120 5 -38 -> 30 44=038; a 0101 500 3=030000 -> 00; b 0100 70 id=a 3=030000; issuer 0100 of=1 -> 00; b gets 00
      r 0400 570 of=a 3=030000 -> 00; issuer 0420 of=1 -> 00; reserved 0

      an issuer that has not switched gets no request until the members are imported, even unchanged
      unswitched AB; a 0100 500 -> 91; failed B:NOT_SWITCHED:1; reserved 0; owed 0
      c 0100 1 2=5200000000000007 60=SECRET; issuer 0100 60=SECRET 119=000000 -> 00 by=C; c gets 00
      table LINKS A,,/B,,,issuer; b 0100 70 -> 91; switch; a 0101 500; issuer 0100 119=000000 -> 00; a gets 00

      nor does it get an increment or an undecided repeat, but a recorded answer is repeated
      approved a 500; b 0100 9 2=4111110000000005; issuer 0100; unswitched B; a 0101 500 -> 00
      i 0100 70 id=a -> 91; b 0101 9 2=4111110000000005 @2 -> 91; answer 2 00; b gets 00; reserved 509

      its advices have no step, and their authorisations continue so after the switch
      unswitched B; a 0120 500 -> 00; issuer 0120 119= -> 00; switch
      b 0100 70 id=a 60=SECRET; issuer 0100 of=1 60=SECRET 119= -> 00 44=N; b gets 00 44=N
      r 0400 570 of=a 39=34 -> 00; issuer 0420 of=1 39=17 119= -> 00; reserved 0; owed 0

      the reversal of a request that the issuer declined is owed once
      a 0100 500; issuer 0100 -> 91; a gets 91; r 0400 500 of=a -> 00; issuer 0420 of=1 95= -> 00
      r 0401 500 of=a @2 -> 00; s 0420 500 of=a -> 00; owed 0

      the reversal of a declined increment leaves the rest
      approved a 500; b 0100 70 id=a; issuer 0100 -> 68; b gets 68; r 0420 70 of=b -> 00
      issuer 0420 of=2 95= -> 00; reserved 500

      an acceptor with the default time-out respects another's longer one
      time-out 30; a 0100 500; issuer 0100; wait 29; quiet; answer 1 00; a gets 00
      b 0100 70; issuer 0100; wait 30; b gets 91; issuer 0420 of=2 -> 00; reserved 500

      with a long time-out, a lost probe delays no other, and a slow answer to one counts
      time-out 30; kill @2; a 0100 1; b 0100 1 2=4111110000000005; c 0100 1 2=4111110000000013
      issuer 0100; issuer 0100; issuer 0100; wait 30; a gets 91; b gets 91; c gets 91; issuer 0420
      d 0100 1 32=520000; issuer 0100; wait 2; e 0100 1 32=520000 2=4111110000000005 -> 91
      wait 1; f 0100 1 32=520000 2=4111110000000005; issuer 0100
      wait 10; answer 6 00; f gets 00; issuer 0420 -> 00; issuer 0420 -> 00; approved g 1 2=4111110000000013

      the request of a dead acceptor is timed out after its own time
      time-out 30; a 0100 500; issuer 0100; kill; wait 45; quiet; wait 2; issuer 0420 of=1 @2 -> 00; reserved 0

      other cards keep their deadline
      time-out 30; table BINS 541333,541333,A,,AT/411111,411111,B,,AT; stall; a 0100 500; wait 5; a gets 91
      """;

  static Stream<Arguments> rules() {
    return Stream.of(RULES.split("\n\n", -1))
        .map(rule -> Arguments.of((Object[]) rule.split("\n", 2)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void holdsAndStoresNoPrivateData(String rule, String lines) {
    RoutingScript script = new RoutingScript();
    script.play(lines.replace("CERTIFICATE", "a".repeat(64)));

    for (Settled row : script.ledger.find(Query.of(Code.MESSAGE))) {
      assertThat(CardEvents.read(row).map(Event::note)).as(rule).contains(row.note());
      assertThat(row.note()).doesNotContain(Samples.CARD, "SECRET", "|2912|");
    }
  }
}
