package io.tallystick.persistence.dispatch;

import akka.dispatch.DispatcherConfigurator;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.PinnedDispatcherConfigurator;
import com.typesafe.config.Config;

/**
 * Akka's dispatcher type {@code Dispatcher}, with {@link DispatcherThreads short thread names}. The
 * dispatcher's id and all its other settings mean what they mean in Akka, which instantiates this
 * class by name.
 */
public final class NamedDispatcher extends DispatcherConfigurator {
  public NamedDispatcher(Config config, DispatcherPrerequisites prerequisites) {
    super(config, DispatcherThreads.in(prerequisites, config.getString("id")));
  }

  /** The same for the type {@code PinnedDispatcher}. */
  public static final class Pinned extends PinnedDispatcherConfigurator {
    public Pinned(Config config, DispatcherPrerequisites prerequisites) {
      super(config, DispatcherThreads.in(prerequisites, config.getString("id")));
    }
  }
}
