package io.tallystick.api.http;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs requests that failed, with the caller's {@link CallerTrace}. A fault of the server is always
 * logged; a refusal only if the caller sent an id, and at a limited rate. The lines contain no
 * other text of the caller's. Thread-safe.
 */
public final class ErrorLog {
  /** For 4xx, and again for 5xx, so that one caller's mistakes do not hide an outage. */
  static final int LINES_PER_SECOND_MAX = 20;

  private static final Logger LOG = LoggerFactory.getLogger(ErrorLog.class);
  private static final int SERVER_ERRORS = 500;

  private final LongSupplier nanoTime;
  private final Budget callers = new Budget();
  private final Budget server = new Budget();

  ErrorLog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * @param route method and path template
   * @param header returns a header of the request, or null
   */
  void failed(String route, Function<String, String> header, Problem problem) {
    if (problem.fault() != null) {
      fault(route, header, problem);
      return;
    }
    String trace = CallerTrace.of(header);
    if (trace.isEmpty()) {
      return;
    }
    boolean ofServer = problem.status() >= SERVER_ERRORS;
    long omitted = (ofServer ? server : callers).take(nanoTime.getAsLong());
    if (omitted == Budget.SPENT) {
      return;
    }
    String line = line(route, problem, trace) + (omitted == 0 ? "" : " omitted_before=" + omitted);
    if (ofServer) {
      LOG.warn("{}", line);
    } else {
      LOG.info("{}", line);
    }
  }

  /** Logs the cause of a 500; does nothing for other problems. */
  public static void fault(String route, Function<String, String> header, Problem problem) {
    Throwable fault = problem.fault();
    if (fault == null) {
      return;
    }
    String line = line(route, problem, CallerTrace.of(header));
    if (fault instanceof TallystickException known && known.kind() == ErrorKind.DAMAGED) {
      // The message identifies the damaged bytes; a stack trace would add nothing.
      LOG.error("A request requires damaged data: {}: {}", line, fault.getMessage());
    } else {
      LOG.error("A request failed: {}", line, fault);
    }
  }

  private static String line(String route, Problem problem, String trace) {
    return route + " status=" + problem.status() + " code=" + problem.code() + trace;
  }

  private static final class Budget {
    static final long SPENT = -1;

    private long second = Long.MIN_VALUE;
    private int lines;
    private long omitted;

    /** Returns the number of lines omitted since the last one, or {@link #SPENT}. */
    synchronized long take(long nowNanos) {
      long now = TimeUnit.NANOSECONDS.toSeconds(nowNanos);
      if (now != second) {
        second = now;
        lines = 0;
      }
      if (lines == LINES_PER_SECOND_MAX) {
        omitted++;
        return SPENT;
      }
      lines++;
      long before = omitted;
      omitted = 0;
      return before;
    }
  }
}
