package io.tallystick.fx.formats.file;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.formats.swift.Mt300File;
import io.tallystick.fx.formats.swift.Mt370File;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.approval.ShownRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The MT370 of a file that is being captured, with their rows in its result. */
final class AdviceRows {
  private final Optional<AdviceReceiver> receiver;
  private final Deque<Mt370File.Read> left;
  private final Set<Long> lines;
  private final Scales scales;

  AdviceRows(Optional<AdviceReceiver> receiver, Path file, Scales scales) throws IOException {
    List<Mt370File.Read> advices =
        receiver.isPresent() && Mt300File.isMt(file) ? Mt370File.read(file) : List.of();
    this.receiver = receiver;
    this.scales = scales;
    this.left = new ArrayDeque<>(advices);
    this.lines = advices.stream().map(Mt370File.Read::line).collect(Collectors.toSet());
  }

  boolean has(long line) {
    return lines.contains(line);
  }

  /** Returns each advice once. */
  List<Mt370File.Read> upTo(long lastLine) {
    List<Mt370File.Read> due = new ArrayList<>();
    while (!left.isEmpty() && left.peek().line() <= lastLine) {
      due.add(left.remove());
    }
    return due;
  }

  /** Fails with the refusal of the message. */
  AdviceReceiver.Accepted accept(Mt370File.Read read) {
    return receiver
        .orElseThrow()
        .accept(
            read.advice().orElseThrow(() -> read.refusal().orElseThrow()).inCurrenciesOf(scales));
  }

  /** Describes the advices to the approver of their file. */
  void show(ShownRows rows) {
    for (Mt370File.Read read : left) {
      try {
        AdviceReceiver.Accepted advice = accept(read);
        rows.name(advice.sender()).add(advice.text());
      } catch (TallystickException refusal) {
        rows.add("Line " + read.line() + " is refused: " + refusal.code() + '.');
      }
    }
  }
}
