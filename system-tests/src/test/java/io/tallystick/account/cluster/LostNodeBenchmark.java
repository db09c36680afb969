package io.tallystick.account.cluster;

import java.time.Duration;

/** On an idle machine, a request for an account that moves ends soon after its deadline of 10 s. */
class LostNodeBenchmark extends LostNodeTest {
  @Override
  Duration longestWaitForAMovingAccount() {
    return Duration.ofSeconds(15);
  }
}
