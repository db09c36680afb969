package io.tallystick.account;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** One actor system for all tests of a class; registered in a static field. */
public final class Actors implements AfterAllCallback {
  private final ActorTestKit kit = ActorTestKit.create();

  public ActorTestKit kit() {
    return kit;
  }

  @Override
  public void afterAll(ExtensionContext context) {
    kit.shutdownTestKit();
  }
}
