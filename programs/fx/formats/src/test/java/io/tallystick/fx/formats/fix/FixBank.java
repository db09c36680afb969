package io.tallystick.fx.formats.fix;

import static org.awaitility.Awaitility.await;

import io.tallystick.base.tls.KeyStores;
import io.tallystick.config.tls.DevCertificates;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.FixVersions;
import quickfix.InvalidMessage;
import quickfix.LogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.MsgType;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.Text;

/** A bank's QuickFIX/J client. It keeps its messages, so it resends them after a reconnect. */
public final class FixBank extends ApplicationAdapter implements AutoCloseable {
  static final String PASSWORD = "password";
  private static final DataDictionary DICTIONARY = dictionary();

  private final SessionID id;
  private final SocketInitiator initiator;
  private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
  private final List<String> sequenceFaults = new CopyOnWriteArrayList<>();
  private volatile Consumer<Message> receiver = received::add;

  /**
   * Connects to a port of this machine.
   *
   * @param own folder with the bank's {@code tls.crt} and {@code tls.key}, and the desk's {@code
   *     ca.crt}
   */
  public FixBank(String compId, int port, Path own)
      throws IOException, GeneralSecurityException, ConfigError {
    this(compId, port, own, FixDictionary.write(own).toString());
  }

  /** The client validates as QuickFIX/J does by default, and rejects what its dictionary lacks. */
  FixBank(String compId, int port, Path own, String dictionary)
      throws IOException, GeneralSecurityException, ConfigError {
    this(compId, port, own, Map.of("DataDictionary", dictionary));
  }

  /** The same with further settings of QuickFIX/J, which must name the dictionary. */
  FixBank(String compId, int port, Path own, Map<String, String> more)
      throws IOException, GeneralSecurityException, ConfigError {
    id = new SessionID(FixVersions.BEGINSTRING_FIX44, compId, "TALLYSTICK", "client" + port);
    SessionSettings settings = new SessionSettings();
    Map.ofEntries(
            Map.entry("ConnectionType", "initiator"),
            Map.entry("SocketConnectHost", "127.0.0.1"),
            Map.entry("SocketConnectPort", Integer.toString(port)),
            Map.entry("HeartBtInt", "30"),
            Map.entry("ReconnectInterval", "1"),
            Map.entry("NonStopSession", "Y"),
            Map.entry("SocketUseSSL", "Y"),
            Map.entry(
                "SocketKeyStore",
                store(
                    own.resolve("own.p12"),
                    KeyStores.pair(
                        own.resolve("tls.crt"), own.resolve("tls.key"), PASSWORD.toCharArray()))),
            Map.entry("SocketKeyStorePassword", PASSWORD),
            Map.entry(
                "SocketTrustStore",
                store(own.resolve("trusted.p12"), KeyStores.authorities(own.resolve("ca.crt")))),
            Map.entry("SocketTrustStorePassword", PASSWORD))
        .forEach((key, value) -> settings.setString(id, key, value));
    more.forEach((key, value) -> settings.setString(id, key, value));
    initiator =
        new SocketInitiator(
            this,
            new MemoryStoreFactory(),
            settings,
            new CompositeLogFactory(new LogFactory[0]),
            new quickfix.fix44.MessageFactory());
    initiator.start();
  }

  /** Folders of certificates from one CA. The first is the desk's. */
  public static List<Path> certificates(Path folder, int banks) {
    return DevCertificates.withShortKeys().make(folder, banks, List.of());
  }

  static String store(Path file, KeyStore keys) throws IOException, GeneralSecurityException {
    try (OutputStream out = Files.newOutputStream(file)) {
      keys.store(out, PASSWORD.toCharArray());
    }
    return file.toString();
  }

  private static DataDictionary dictionary() {
    try {
      DataDictionary dictionary = new DataDictionary("FIX44.xml");
      dictionary.setCheckUnorderedGroupFields(false);
      dictionary.setAllowUnknownMessageFields(true);
      return dictionary;
    } catch (ConfigError e) {
      throw new IllegalStateException(e);
    }
  }

  /** A message from its type and fields, such as {@code 35=AD 568=q 569=0}. */
  public static Message message(String fields) {
    try {
      Message message = new Message();
      message.fromString(
          ("8=FIX.4.4 9=0 " + fields.strip().replaceAll(" +", " ") + " 10=000 ")
              .replace(' ', '\u0001'),
          DICTIONARY,
          false);
      return message;
    } catch (InvalidMessage e) {
      throw new IllegalArgumentException(fields, e);
    }
  }

  /** The same as it is sent, with its length and checksum. */
  static String wire(String fields) {
    String body = fields.strip().replaceAll(" +", " ") + ' ';
    String text = ("8=FIX.4.4 9=" + body.length() + ' ' + body).replace(' ', '\u0001');
    return text + "10=%03d\u0001".formatted(text.chars().sum() % 256);
  }

  /** The fields of a report in which the sender buys (1) or sells (2) euros for dollars at 1.1. */
  public static String report(String reference, int side, long euros, String counterparty) {
    return "35=AE 571=%s 487=0 570=N 55=EUR/USD 32=%d 31=1.1 75=20261110 64=20261112 60=20261110-12:00:00 552=1 54=%d 37=o 453=1 448=%s 447=D 452=17 15=EUR"
        .formatted(reference, euros, side, counterparty);
  }

  /** The same trade as a drop copy, which has its ExecType and ExecID in {@code kind}. */
  static String dropCopy(String kind, int side, long euros, String counterparty) {
    return "35=8 %s 37=o 39=2 55=EUR/USD 54=%d 15=EUR 32=%d 31=1.1 14=%3$d 151=0 6=1.1 75=20261110 64=20261112 453=1 448=%s 447=D 452=17"
        .formatted(kind, side, euros, counterparty);
  }

  /** The values of some fields, separated by spaces; {@code -} for a missing one. */
  public static String fields(FieldMap message, int... tags) {
    return IntStream.of(tags)
        .mapToObj(tag -> message.getOptionalString(tag).orElse("-"))
        .collect(Collectors.joining(" "));
  }

  public Session session() {
    return Session.lookupSession(id);
  }

  public FixBank awaitLogon() {
    await().atMost(Duration.ofMinutes(1)).until(session()::isLoggedOn);
    return this;
  }

  /** Sends a message, or keeps it for a resend while there is no connection. */
  public void send(String fields) {
    session().send(message(fields));
  }

  /** The next application message or rejection. */
  public Message next() throws InterruptedException {
    return Objects.requireNonNull(received.poll(1, TimeUnit.MINUTES), "no answer within a minute");
  }

  /** Passes messages to a consumer instead of {@link #next}. */
  public void onMessage(Consumer<Message> each) {
    receiver = each;
  }

  @Override
  public void fromApp(Message message, SessionID session) {
    receiver.accept(message);
  }

  /** The messages of either side that have reset the sequence numbers, or found one too low. */
  List<String> sequenceFaults() {
    return List.copyOf(sequenceFaults);
  }

  private void checkSequence(Message message) {
    if (fields(message, ResetSeqNumFlag.FIELD).equals("Y")
        || fields(message, Text.FIELD).contains("too low")) {
      sequenceFaults.add(message.toString());
    }
  }

  @Override
  public void fromAdmin(Message message, SessionID session) throws FieldNotFound {
    checkSequence(message);
    if (message.getHeader().getString(MsgType.FIELD).equals(MsgType.REJECT)) {
      receiver.accept(message);
    }
  }

  /** Its own rejections of the desk's messages are received too. */
  @Override
  public void toAdmin(Message message, SessionID session) {
    checkSequence(message);
    if (fields(message.getHeader(), MsgType.FIELD).equals(MsgType.REJECT)) {
      receiver.accept(message);
    }
  }

  @Override
  public void close() {
    initiator.stop(/* forceDisconnect= */ true);
  }
}
