package io.tallystick.fx.club.defaults.book;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.defaults.book.ProRata.Stake;
import io.tallystick.fx.club.event.defaults.Claim;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProRataTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                               | nostro | bank balance kept allotted [own] | payable
          covered                              | 900    | A 600 0 0, B 300 0 0       | {A=600, B=300}
          covered, less what is kept back      | 900    | A 600 100 0, B 300 0 0     | {A=500, B=300}
          short                                | 450    | A 600 0 0, B 300 0 0       | {A=300, B=150}
          what is kept back comes first        | 600    | A 600 300 0, B 300 0 0     | {A=150, B=150}
          not even enough to keep back         | 200    | A 600 300 0, B 300 0 0     | {A=0, B=0}
          largest remainder                    | 10     | A 10 0 0, B 20 0 0         | {A=3, B=7}
          ties go by the alphabet              | 1      | B 5 0 0, A 5 0 0           | {A=1, B=0}
          A has taken its share                | 150    | A 300 0 0, B 300 0 150     | {A=0, B=150}
          new funds go to the rest of both     | 240    | A 300 0 0, B 300 0 150     | {A=60, B=180}
          a spent balance frees its allotment  | 150    | A 550 0 0, B 50 0 150      | {A=100, B=50}
          an own pay-in is not shared          | 560    | A 600 0 0, P 500 0 0 500   | {A=60, P=500}
          trades use the own part first        | 560    | A 600 0 0, P 500 200 0 500 | {A=60, P=300}
          own parts rank before allotments     | 530    | A 600 0 60, P 500 0 0 500  | {A=30, P=500}
          allotments shrink with the cash      | 45     | A 600 0 60, B 300 0 30     | {A=30, B=15}
          an overdrawn account pays nothing    | -10    | A 600 0 60, P 500 0 0 500  | {A=0, P=0}
          """)
  void scarceFundsAreSharedInProportion(String name, long nostro, String stakes, String payable) {
    List<Stake> parsed =
        Stream.of(stakes.split(", "))
            .map(stake -> stake.split(" "))
            .map(
                words ->
                    new Stake(
                        words[0],
                        Long.parseLong(words[1]),
                        Long.parseLong(words[2]),
                        words.length > 4 ? Long.parseLong(words[4]) : 0,
                        Long.parseLong(words[3])))
            .toList();
    assertThat(ProRata.payOuts(nostro, parsed)).hasToString(payable);
  }

  @Test
  void recoveriesOfOneMinorUnitEachReturnEveryShareExactly() {
    List<Claim> claims =
        List.of(new Claim("D", "USD", "A", 5, 0, 0), new Claim("D", "USD", "B", 2, 0, 0));
    for (int paid = 0; paid < 7; paid++) {
      var parts = ProRata.recovery(1, claims);
      claims =
          claims.stream().map(one -> one.plus(0, parts.getOrDefault(one.member(), 0L))).toList();
    }
    assertThat(claims).extracting(Claim::recovered).containsExactly(5L, 2L);
  }
}
