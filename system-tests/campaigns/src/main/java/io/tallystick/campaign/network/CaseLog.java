package io.tallystick.campaign.network;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;

/** Prints the events of a case with their time in UTC, and keeps its findings. Thread-safe. */
final class CaseLog {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final String name;
  private final PrintWriter out;
  private final Set<String> findings = new LinkedHashSet<>();

  CaseLog(String name, PrintWriter out) {
    this.name = name;
    this.out = out;
  }

  void note(String event) {
    out.println(TIME.format(Instant.now()) + " " + name + ": " + event);
    out.flush();
  }

  /** A finding that recurs is printed once. */
  synchronized void found(String finding) {
    if (findings.add(finding)) {
      note("FOUND " + finding);
    }
  }

  synchronized boolean isClean() {
    return findings.isEmpty();
  }
}
