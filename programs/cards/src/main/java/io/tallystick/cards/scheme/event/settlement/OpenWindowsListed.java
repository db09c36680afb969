package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A part of a list of unsettled windows. Only the ledgers of earlier releases contain these. */
record OpenWindowsListed(List<Listed> windows) implements Event {
  record Listed(int window, String currency) {}

  static OpenWindowsListed of(TransferRow row) {
    String[] words = row.note().split(" ", -1);
    List<Listed> windows = new ArrayList<>();
    for (int at = 0; at + 1 < words.length; at += 2) {
      windows.add(new Listed(Integer.parseInt(words[at]), words[at + 1]));
    }
    return new OpenWindowsListed(List.copyOf(windows));
  }

  @Override
  public int code() {
    return Code.OPEN_WINDOWS;
  }

  @Override
  public String note() {
    return windows.stream()
        .map(one -> one.window() + " " + one.currency())
        .collect(Collectors.joining(" "));
  }

  @Override
  public String text() {
    return windows.stream()
        .map(one -> one.window() + " in " + one.currency())
        .collect(Collectors.joining(", ", "Unsettled windows: ", "."));
  }
}
