package io.tallystick.account.cluster;

import java.time.Duration;

/** On an idle machine, a request for an account that moves is answered well before its deadline. */
class LostNodeBenchmark extends LostNodeTest {
  @Override
  Duration longestWaitForAMovingAccount() {
    return Duration.ofSeconds(5);
  }
}
