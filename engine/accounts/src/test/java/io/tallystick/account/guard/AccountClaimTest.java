package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.AccountEngine;
import io.tallystick.account.TestLedger;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.policy.Policy;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Two actors of one account, as during a move: at most one of them may grant debits. */
class AccountClaimTest {
  private static final Policy POLICY =
      new Policy(false, 100, List.of(), List.of(), List.of(), 0, 0, 60, 0, false, Map.of());

  private final TestLedger ledger = new TestLedger();
  private final AccountEngine one = ledger.new Node(1);
  private final AccountEngine other = ledger.new Node(2);

  private static CompletionStage<AccountClaim.Authority> claim(AccountEngine by, long known) {
    return new AccountClaim(by).of(TestLedger.VAULT, known, 1, POLICY);
  }

  private static long incarnation(CompletionStage<AccountClaim.Authority> claimed) {
    return claimed.toCompletableFuture().join().incarnation();
  }

  private static String refusal(CompletionStage<AccountClaim.Authority> claimed) {
    TallystickException known =
        WireErrors.known(claimed.handle((done, why) -> why).toCompletableFuture().join());
    return known == null ? "none" : known.code();
  }

  private long newest() {
    return one.guard(TestLedger.VAULT)
        .toCompletableFuture()
        .join()
        .map(GuardView::incarnation)
        .orElse(0L);
  }

  @Test
  void whoDoesNotKnowOfTheNewestClaimDoesNotClaimOverIt() {
    long first = incarnation(claim(one, 0));
    long second = incarnation(claim(other, first));
    assertThat(second).isNotEqualTo(first);
    assertThat(refusal(claim(one, first))).isEqualTo("policy_superseded");
    assertThat(newest()).isEqualTo(second);
  }

  @Test
  void aClaimThatAnotherFollowedAtOnceBringsNoAuthority() {
    AtomicInteger looks = new AtomicInteger();
    AccountEngine overtaken =
        (AccountEngine)
            Proxy.newProxyInstance(
                AccountEngine.class.getClassLoader(),
                new Class<?>[] {AccountEngine.class},
                (proxy, method, arguments) -> {
                  // The second read follows the actor's own claim.
                  if (method.getName().equals("guard") && looks.incrementAndGet() == 2) {
                    incarnation(claim(other, newest()));
                  }
                  return method.invoke(one, arguments);
                });
    assertThat(refusal(claim(overtaken, 0))).isEqualTo("policy_unavailable");
    assertThat(looks).hasValue(2);
  }
}
