package io.tallystick.campaign.network;

import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.error.CampaignError;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.load.process.Required;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A switch that sends ISO 8583 authorisations for one card, and adds up the approved amounts. */
final class Acquirer {
  static final String CARD = "4111111111111111";
  static final String EXPIRY = "9912";
  static final int PORT = 8583;

  private static final int REQUEST = 100;
  private static final int REVERSAL = 420;
  private static final String APPROVED = "00";
  private static final Set<String> UNDECIDED = Set.of("91", "96");
  private static final int RESPONSE_MS_MAX = 20_000;
  private static final long REVERSED_MS_MAX = 120_000;
  private static final long RETRY_MS = 500;

  private final ZonedDateTime localTime = ZonedDateTime.now(ZoneOffset.UTC);
  private final AtomicInteger stans = new AtomicInteger();
  private final AtomicLong held = new AtomicLong();
  private final Queue<Integer> abandoned = new ConcurrentLinkedQueue<>();

  /** Presents the card until a request is approved. Each request's amount is its trace number. */
  void purchase() {
    while (true) {
      int stan = stans.incrementAndGet();
      String code = send(message(REQUEST, stan));
      if (code.equals(APPROVED)) {
        held.addAndGet(stan);
        return;
      }
      Required.that(
          UNDECIDED.contains(code), CampaignError.DECLINED, "a valid request got " + code);
      abandoned.add(stan);
      Waiting.pause(RETRY_MS);
    }
  }

  /** Reverses the requests that got 91 or 96, as a switch must. Returns their number. */
  int reverseAbandoned() {
    int count = abandoned.size();
    while (!abandoned.isEmpty()) {
      int stan = abandoned.remove();
      MessageDraft reversal =
          message(REVERSAL, stan)
              .set(Elements.STAN, stans.incrementAndGet())
              .set(Elements.ORIGINAL, "0100" + MessageDraft.digits(stan, 6) + "0".repeat(32));
      Required.that(
          Waiting.until(() -> send(reversal).equals(APPROVED), REVERSED_MS_MAX),
          CampaignError.NOT_REVERSED,
          "the acceptor did not reverse request " + stan);
    }
    return count;
  }

  /** In minor units. */
  long held() {
    return held.get();
  }

  boolean connects() {
    try {
      return send(Management.request(Management.ECHO, 2, Instant.now())).equals(APPROVED);
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  private MessageDraft message(int type, int stan) {
    return new MessageDraft(type)
        .sentAt(Instant.now())
        .set(Elements.CARD_NUMBER, CARD)
        .set(Elements.PROCESSING_CODE, 0)
        .set(Elements.AMOUNT, stan)
        .set(Elements.STAN, stan)
        .set(Elements.LOCAL_TIME, DateTimeFormatter.ofPattern("HHmmss").format(localTime))
        .set(Elements.LOCAL_DATE, DateTimeFormatter.ofPattern("MMdd").format(localTime))
        .set(Elements.EXPIRY, EXPIRY)
        .set(Elements.MCC, "5812")
        .set(Elements.ENTRY_MODE, "051")
        .set(Elements.ACQUIRER, "541333")
        .set(Elements.RRN, stan)
        .set(Elements.TERMINAL, "T")
        .set(Elements.MERCHANT, "M")
        .set(Elements.MERCHANT_NAME, "Cafe")
        .set(Elements.CURRENCY, "978");
  }

  /** Returns the response code. Each message has its own link, so responses need no matching. */
  private static String send(MessageDraft message) {
    try (Socket link = new Socket(InetAddress.getLoopbackAddress(), PORT)) {
      link.setSoTimeout(RESPONSE_MS_MAX);
      exchange(link, Management.request(Management.SIGN_ON, 1, Instant.now()));
      return exchange(link, message);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static String exchange(Socket link, MessageDraft message) throws IOException {
    link.getOutputStream().write(message.frame());
    DataInputStream in = new DataInputStream(link.getInputStream());
    return new ReceivedMessage(in.readNBytes(in.readUnsignedShort())).text(Elements.RESPONSE_CODE);
  }
}
