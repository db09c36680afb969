package io.tallystick.api.client;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/** Resolves host names with the JVM's resolver, on threads that may block. */
final class HostNames extends AddressResolverGroup<InetSocketAddress> {
  private final Executor waiting;

  HostNames(Executor waiting) {
    this.waiting = waiting;
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
    return new InetNameResolver(executor) {
      @Override
      protected void doResolve(String host, Promise<InetAddress> address) {
        find(address, () -> InetAddress.getByName(host));
      }

      @Override
      protected void doResolveAll(String host, Promise<List<InetAddress>> addresses) {
        find(addresses, () -> List.of(InetAddress.getAllByName(host)));
      }
    }.asAddressResolver();
  }

  private <T> void find(Promise<T> found, Callable<T> search) {
    waiting.execute(
        () -> {
          try {
            found.setSuccess(search.call());
          } catch (Exception e) {
            found.setFailure(e);
          }
        });
  }
}
