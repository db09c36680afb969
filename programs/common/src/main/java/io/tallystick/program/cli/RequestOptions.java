package io.tallystick.program.cli;

import io.tallystick.options.WaitingOption;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import picocli.CommandLine.Option;

/** The options of every command by which a person requests an approval. */
public final class RequestOptions extends WaitingOption {
  @Option(
      names = "--again",
      description = "Request it again, although an approver has declined it.")
  boolean isAgain;

  Requester requester() {
    return isAgain ? Requester.PERSON_AGAIN : Requester.PERSON;
  }

  public boolean isAgain() {
    return isAgain;
  }
}
