package io.tallystick.campaign.history;

import io.tallystick.base.TallystickException;
import io.tallystick.load.http.HttpConnection;
import io.tallystick.load.http.RequestHead;
import io.tallystick.load.http.ResponseParser;
import io.tallystick.load.process.Sleep;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One client. It sends the bodies of its workload one after another and retries each with the same
 * ids until it is answered. It records every attempt before making it, and every response before
 * the next body.
 */
final class Client implements Runnable {
  private static final long FIRST_BACK_OFF_MS = 20;

  /** Passing an open gate takes less than this. */
  private static final long GATE_OPEN_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

  /** After this many answered bodies a client returns to its first node. */
  private static final int HOME_EVERY = 64;

  private final LoadPlan plan;
  private final int home;
  private final Availability availability;
  private final Workload workload;
  private final Recorder recorder;
  private final Gate gate;
  private final long nanosPerRow;
  private final long offsetNanos;
  private volatile HttpConnection connection;
  private int at;
  private int lastRows = 1;
  private long answeredBodies;
  private long dueNanos;

  /**
   * @param home index of the server that it starts with, from 0
   * @param rowsPerSecond maximum rate, so that the checks can keep up
   * @param offsetNanos delay of its schedule, so that clients take turns
   */
  Client(
      LoadPlan plan,
      int home,
      Availability availability,
      Workload workload,
      Recorder recorder,
      Gate gate,
      int rowsPerSecond,
      long offsetNanos) {
    this.plan = plan;
    this.home = home % plan.servers().size();
    this.availability = availability;
    this.workload = workload;
    this.recorder = recorder;
    this.gate = gate;
    this.offsetNanos = offsetNanos;
    this.nanosPerRow = TimeUnit.SECONDS.toNanos(1) / rowsPerSecond;
    this.at = this.home;
    this.connection = new HttpConnection(server());
  }

  private URI server() {
    return plan.servers().get(at);
  }

  /** The connection, so that a watchdog can abort a wait. */
  HttpConnection connection() {
    return connection;
  }

  @Override
  public void run() {
    try {
      while (enter()) {
        long start = System.nanoTime();
        try {
          deliver(workload.next());
        } finally {
          gate.leave();
        }
        dueNanos = (plan.open() ? dueNanos : start) + lastRows * nanosPerRow;
        Sleep.until(dueNanos);
      }
    } catch (RuntimeException e) {
      recorder.findings().add("a client failed: " + e);
    } finally {
      connection.close();
    }
  }

  /** Passes the gate. Bodies that would have been due while it was closed are skipped. */
  private boolean enter() {
    long before = System.nanoTime();
    boolean goesOn = gate.enter();
    long now = System.nanoTime();
    if (dueNanos == 0 || now - before > GATE_OPEN_NANOS_MAX) {
      dueNanos = now + offsetNanos;
      Sleep.until(dueNanos);
    }
    return goesOn;
  }

  /** Sends a body until it is answered; false if the campaign ended first. */
  boolean deliver(ClientBody body) {
    lastRows = body.rows();
    recorder.sending(body);
    byte[] bytes = body.binary() ? body.records() : JsonBodies.write(body);
    long backOffMs = FIRST_BACK_OFF_MS;
    long sentNanos = System.nanoTime();
    boolean first = true;
    while (!gate.ended()) {
      recorder.counts().increment(first ? "first_attempts" : "repeated_attempts");
      first = false;
      if (attempt(body, bytes)) {
        availability.answered(dueNanos, sentNanos, System.nanoTime());
        if (++answeredBodies % HOME_EVERY == 0) {
          turnTo(home);
        }
        return true;
      }
      turnTo((at + 1) % plan.servers().size());
      Sleep.forMs(backOffMs);
      backOffMs = Math.min(2 * backOffMs, plan.backOffMsMax());
    }
    return false;
  }

  private void turnTo(int next) {
    if (next != at) {
      at = next;
      connection.close();
      connection = new HttpConnection(server());
    }
  }

  private boolean attempt(ClientBody body, byte[] bytes) {
    try {
      connection.connect();
    } catch (IOException e) {
      recorder.counts().increment("not_connected");
      return false;
    }
    ResponseParser response;
    try {
      response = connection.exchange(request(body, bytes));
    } catch (IOException | TallystickException e) {
      recorder.lost(body);
      return false;
    }
    if (response.status() == 200) {
      workload.learn(body, recorder.answered(body, response.body(), response.bodyLength()));
      return true;
    }
    recorder.failed(body, response.status());
    switch (response.status()) {
      case 429, 503 -> {
        if (response.retryAfterMs() < 0) {
          recorder
              .findings()
              .add(response.status() + " without Retry-After for body " + body.number());
        }
        return false;
      }
      case 504 -> {
        return false;
      }
      default -> {
        recorder
            .findings()
            .add("body %s answered %s %s", body.number(), response.status(), response.bodyText());
        return true;
      }
    }
  }

  private ByteBuffer request(ClientBody body, byte[] bytes) {
    String path = body.kind() == BodyKind.ACCOUNTS ? "/v1/accounts" : "/v1/transfers";
    byte[] head =
        RequestHead.post(
            server(),
            path,
            body.binary() ? RequestHead.TRANSFERS : RequestHead.JSON,
            body.binary() ? RequestHead.RESULTS : RequestHead.JSON,
            bytes.length,
            plan.operator()
                .map(signer -> signer.sign("POST", path, bytes, bytes.length))
                .orElse(Map.of()));
    return ByteBuffer.allocate(head.length + bytes.length).put(head).put(bytes).flip();
  }
}
