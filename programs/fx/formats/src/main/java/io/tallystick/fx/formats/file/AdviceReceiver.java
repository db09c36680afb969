package io.tallystick.fx.formats.file;

import io.tallystick.fx.formats.swift.NetAdvice;

/** Takes the netting advices (MT370) in a desk's files. */
public interface AdviceReceiver {
  /** An advice that the desk can take. */
  interface Accepted {
    String sender();

    /** For the approver of its file. */
    String text();

    /** Returns whether it was recorded before. A refusal ends only this advice. */
    boolean record();

    /** Its row in the result of the file, once it is recorded. */
    CapturedFile.Row row(long line);
  }

  /** Checks an advice and records nothing. Fails with its refusal. */
  Accepted accept(NetAdvice advice);
}
