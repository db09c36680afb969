package io.tallystick.testkit;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** Where a {@link TestLedger} can be a parameter. */
final class LedgerParameter {
  private LedgerParameter() {}

  static boolean isOne(ParameterContext parameter) {
    return parameter.getParameter().getType() == TestLedger.class;
  }

  static void requireWithinTest(ParameterContext parameter, ExtensionContext context) {
    if (context.getTestInstance().isEmpty() || context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "Each test has its own TestLedger, so "
              + parameter.getDeclaringExecutable().getName()
              + " cannot take one. Make it a parameter of a @Test, @BeforeEach or @AfterEach"
              + " method.");
    }
  }
}
