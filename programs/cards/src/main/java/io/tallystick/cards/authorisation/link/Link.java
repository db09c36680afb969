package io.tallystick.cards.authorisation.link;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.routed.Payload;
import io.tallystick.cards.authorisation.routed.Router;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.LinkRow;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;

/** The connection of an acquirer, an issuer or both. Runs on its channel's thread. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close ends in channelInactive.
final class Link extends ChannelInboundHandlerAdapter {
  /** Advices and reversals may take as many places again. */
  static final int IN_FLIGHT_MAX = 256;

  private static final int MISSED_ECHOES_MAX = 3;

  private final CardDirectory directory;
  private final Deadlines deadlines;
  private final Router router;
  private final LinkLimits limits;
  private final RequestLimit requests;
  private final LinkReads reads = new LinkReads(System::nanoTime);
  private final RequestReader reader;
  private final InstantSource clock;
  private final AcceptorEvents events;

  /**
   * By routed issuer, so that a slow one delays no other; kept cards count under the empty name.
   */
  private final Map<String, AtomicInteger> inFlight = new HashMap<>();

  private volatile List<IssuerLink> issuers = List.of();
  private String peer = "";

  /** The fingerprint; empty for plain TCP. Null until the TLS handshake has ended. */
  private String certificate;

  /** Fixed when the peer is admitted, since frames may be in transit when the table changes. */
  private Dialect dialect = Dialect.DEFAULT;

  /** The digits of element 32 in the last sign-on. */
  private String signOnBin = "";

  /** Once those digits have named an issuer, the link takes on no other. */
  private boolean hasNamedIssuer;

  private boolean isSignedOn;
  private int unansweredEchoes;
  private long echoes;
  private String endedBy = "closed by the peer";

  /** The acceptor sends this user event to each link, as often as the tables are refreshed. */
  enum Reminder {
    READ_TABLES
  }

  Link(
      CardDirectory directory,
      Deadlines deadlines,
      Router router,
      LinkLimits limits,
      RequestLimit requests,
      CardKeys keys,
      InstantSource clock,
      AcceptorEvents events) {
    this.directory = directory;
    this.deadlines = deadlines;
    this.router = router;
    this.limits = limits;
    this.requests = requests;
    this.reader = new RequestReader(keys);
    this.clock = clock;
    this.events = events;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.pipeline().addFirst(reads);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    peer = String.valueOf(context.channel().remoteAddress()).replaceFirst("^/", "");
    if (context.pipeline().get(SslHandler.class) == null) {
      certificate = "";
      admit(context);
    } else {
      limits.beginHandshake(context.channel());
    }
  }

  private void admit(ChannelHandlerContext context) {
    dialect = directory.tables().dialect(certificate);
    context.pipeline().get(FrameDecoder.class).expect(dialect);
    if (!limits.admit(context.channel(), certificate)) {
      close(context, "this acquirer has " + LinkLimits.LINKS_MAX + " links already");
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object received) {
    ReceivedMessage message = (ReceivedMessage) received;
    try {
      unansweredEchoes = 0;
      if (message.type() < 0) {
        close(
            context,
            "a message does not begin with a type of four digits: check the dialect in the table links");
      } else if (message.type() / 10 % 2 == 1) {
        // An odd third digit marks a response, which is never answered.
        router.answered(
            issuers.stream()
                .filter(IssuerLink::isAdmitted)
                .map(IssuerLink::issuer)
                .collect(Collectors.toSet()),
            message);
      } else if (servesIssuer()
          && context.channel().bytesBeforeWritable() > 2 * IssuerLink.UNWRITTEN_BYTES_MAX) {
        close(context, "the peer does not read its responses");
      } else if (context.channel().isActive()) {
        answer(context, message);
      }
    } finally {
      message.erase();
    }
  }

  private void answer(ChannelHandlerContext context, ReceivedMessage message) {
    RequestRules.hideCardNumber(message);
    ResponseDraft draft = new ResponseDraft(message);
    if (isSignedOn
        && reads.isBehind()
        && RequestRules.type(message) == RequestRules.AUTHORISATION) {
      refuseEarly(context, draft);
      return;
    }
    OptionalInt keptFault = RequestRules.fault(message, RequestRules.Card.KEPT);
    boolean isManagement = RequestRules.type(message) == Management.REQUEST;
    if (!isManagement && !isSignedOn) {
      respond(context, draft, CardResponse.of(ResponseCode.ACQUIRER_NOT_PERMITTED));
    } else if (keptFault.isPresent()
        && RequestRules.fault(message, RequestRules.Card.ROUTED).isPresent()) {
      refuseFormat(context, draft, RequestRules.fault(message, card(message)).orElseThrow());
    } else if (isManagement) {
      int code = (int) message.number(Elements.MANAGEMENT_CODE);
      send(context, draft.frame(CardResponse.of(manage(code))));
      if (code == Management.SIGN_ON) {
        signOnIssuers(context, message);
      }
    } else {
      authorise(context, message, draft, keptFault);
    }
  }

  /** By the range of element 2, in a message that may be malformed. */
  private RequestRules.Card card(ReceivedMessage message) {
    long first = message.number(Elements.CARD_NUMBER, 0, BinRange.DIGITS_MAX);
    return first >= 0
            && directory.tables().bins().isRouted(MessageDraft.digits(first, BinRange.DIGITS_MAX))
        ? RequestRules.Card.ROUTED
        : RequestRules.Card.KEPT;
  }

  private ResponseCode manage(int code) {
    if (code == Management.SIGN_OFF) {
      isSignedOn = false;
      signOffIssuers();
    } else if (code == Management.SIGN_ON) {
      List<String> members =
          directory.tables().links(certificate).stream().map(LinkRow::member).toList();
      if (members.isEmpty()) {
        events.link(peer, "sign-on refused: " + notAdmitted());
        return ResponseCode.ACQUIRER_NOT_PERMITTED;
      }
      if (!isSignedOn) {
        events.link(peer, "signed on for " + String.join(", ", members));
      }
      isSignedOn = true;
    }
    return ResponseCode.APPROVED;
  }

  private void signOnIssuers(ChannelHandlerContext context, ReceivedMessage signOn) {
    signOnBin = RequestRules.acquirerDigits(signOn);
    List<IssuerLink> next = findIssuers(context);
    next.forEach(this::serve);
    signOffIssuers();
    issuers = next;
  }

  /** A host signs on once, which may be before the tables have its issuer. */
  private void signOnNewIssuers(ChannelHandlerContext context) {
    if (!isSignedOn || hasNamedIssuer || !context.channel().isActive()) {
      return;
    }
    for (IssuerLink link : findIssuers(context)) {
      if (isNew(link)) {
        serve(link);
        issuers = Stream.concat(issuers.stream(), Stream.of(link)).toList();
      }
    }
  }

  private void serve(IssuerLink link) {
    reads.serveIssuer();
    router.issuers().signOn(link.issuer(), link);
    if (isNew(link)) {
      events.link(peer, "serves the issuer " + link.issuer());
    }
  }

  private boolean isNew(IssuerLink link) {
    return issuers.stream().noneMatch(served -> served.issuer().equals(link.issuer()));
  }

  /** All plain links share one certificate, so there only element 32 shows who is an issuer. */
  private List<IssuerLink> findIssuers(ChannelHandlerContext context) {
    Tables tables = directory.tables();
    List<LinkRow> rows = issuerRows(tables);
    Optional<LinkRow> named = RequestReader.named(signOnBin, rows, tables.bins());
    hasNamedIssuer = named.isPresent();
    return named.map(List::of).orElse(certificate.isEmpty() ? List.of() : rows).stream()
        .map(row -> new IssuerLink(context.channel(), dialect, row, directory))
        .toList();
  }

  private List<LinkRow> issuerRows(Tables tables) {
    return tables.links(certificate).stream().filter(LinkRow::isIssuer).toList();
  }

  /** They get no further messages, but may still answer those that they have. */
  private void signOffIssuers() {
    issuers.forEach(link -> router.issuers().signOff(link.issuer(), link));
  }

  /** Called on any thread. */
  boolean servesIssuer() {
    return !issuers.isEmpty();
  }

  private String notAdmitted() {
    return "the table links has no row "
        + (certificate.isEmpty() ? "without a certificate" : "with " + certificate);
  }

  private void authorise(
      ChannelHandlerContext context,
      ReceivedMessage message,
      ResponseDraft draft,
      OptionalInt keptFault) {
    Tables tables = directory.tables();
    Optional<LinkRow> link =
        RequestReader.acquirer(message, tables.links(certificate), tables.bins());
    if (link.isEmpty()) {
      if (keptFault.isPresent() && card(message) == RequestRules.Card.KEPT) {
        refuseFormat(context, draft, keptFault.getAsInt());
      } else {
        respond(context, draft, CardResponse.of(ResponseCode.ACQUIRER_NOT_PERMITTED));
      }
      return;
    }
    CardRequest request =
        reader.read(
            message, link.get(), tables, LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC));
    Optional<String> issuer = directory.everRoutedTo(request);
    boolean isRouted = issuer.isPresent() && tables.bins().isRouted(request.first());
    if (issuer.isEmpty() && keptFault.isPresent()) {
      refuseFormat(context, draft, keptFault.getAsInt());
      return;
    }
    AtomicInteger unanswered =
        inFlight.computeIfAbsent(issuer.orElse(""), any -> new AtomicInteger());
    boolean isRequest = request.type().isRequest();
    if (unanswered.get() >= (isRequest ? IN_FLIGHT_MAX : 2 * IN_FLIGHT_MAX)) {
      deadlines.count(Overload.LINK_FULL);
      respond(
          context,
          draft,
          CardResponse.of(isRouted ? ResponseCode.LEDGER_UNAVAILABLE : ResponseCode.SYSTEM_ERROR));
      return;
    }
    if (isRequest && !requests.admit(request.acquirer())) {
      refuseEarly(context, draft);
      return;
    }
    unanswered.incrementAndGet();
    deadlines.respond(
        request,
        kept -> issuer.isPresent() ? router.decider(new Payload(message, keptFault), kept) : kept,
        response -> {
          unanswered.decrementAndGet();
          if (isRequest) {
            requests.answered(request.acquirer());
          }
          respond(context, draft, response);
        });
  }

  private void refuseEarly(ChannelHandlerContext context, ResponseDraft draft) {
    deadlines.count(Overload.LEDGER_BUSY);
    respond(context, draft, CardResponse.of(ResponseCode.SYSTEM_ERROR));
  }

  private void refuseFormat(ChannelHandlerContext context, ResponseDraft draft, int element) {
    respond(context, draft, CardResponse.formatError(dialect.renumbered(element)));
  }

  private void respond(ChannelHandlerContext context, ResponseDraft draft, CardResponse response) {
    events.responded(response.code());
    send(context, draft.frame(response));
  }

  private static void send(ChannelHandlerContext context, byte[] frame) {
    context.writeAndFlush(Unpooled.wrappedBuffer(frame), context.voidPromise());
  }

  /**
   * A peer that does not read its responses is not read either, until it misses its echoes. An
   * issuer is: it may read its next request only once it has written an answer.
   */
  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    context.channel().config().setAutoRead(context.channel().isWritable() || servesIssuer());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event)
      throws GeneralSecurityException, IOException {
    if (event instanceof IdleStateEvent) {
      if (unansweredEchoes++ == MISSED_ECHOES_MAX) {
        close(context, MISSED_ECHOES_MAX + " echoes were not answered");
      } else {
        send(
            context, Management.request(Management.ECHO, ++echoes, clock.instant()).frame(dialect));
      }
    } else if (event == Reminder.READ_TABLES) {
      signOnNewIssuers(context);
    } else if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (!handshake.isSuccess()) {
        // Netty closes the channel itself.
        endedBy = "closed: no TLS handshake: " + reason(handshake.cause());
        return;
      }
      SSLSession session = context.pipeline().get(SslHandler.class).engine().getSession();
      X509Certificate shown = (X509Certificate) session.getPeerCertificates()[0];
      certificate =
          HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(shown.getEncoded()));
      if (directory.tables().links(certificate).isEmpty()) {
        close(context, notAdmitted());
      } else {
        directory.presented(certificate, shown);
        admit(context);
      }
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    close(context, reason(thrown));
  }

  private static String reason(Throwable thrown) {
    Throwable cause =
        thrown instanceof DecoderException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    // Netty's message for plain text on a TLS port may quote the bytes, with a card number.
    return cause instanceof NotSslRecordException
        ? "the peer sent plain text"
        : Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
  }

  private void close(ChannelHandlerContext context, String reason) {
    if (context.channel().isActive()) {
      endedBy = "closed: " + reason;
      context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    signOffIssuers();
    events.link(peer, endedBy);
  }
}
