package io.coxswain.server.statemachine.apply;

import io.coxswain.server.base.world.StateStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/// Makes a store fail after some writes, all of which are on disk.
final class CrashingStore {
  static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private int writesLeft = Integer.MAX_VALUE;

  void crashAfter(int moreWrites) {
    writesLeft = moreWrites;
  }

  StateStore around(StateStore store) {
    return (StateStore)
        Proxy.newProxyInstance(
            StateStore.class.getClassLoader(),
            new Class<?>[] {StateStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("write") && writesLeft-- == 0) {
                store.flush();
                throw new Crash();
              }
              try {
                return method.invoke(store, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getCause();
              }
            });
  }
}
