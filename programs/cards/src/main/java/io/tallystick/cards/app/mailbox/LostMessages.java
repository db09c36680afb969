package io.tallystick.cards.app.mailbox;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.OwedReader;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.OwedSetAside;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lists the owed messages that were set aside, or whose card numbers are lost, in a file for their
 * issuer, which ends them. The file is written first, so a crash can list a message twice, but
 * cannot omit it. Not thread-safe.
 */
public final class LostMessages {
  private static final String COLUMNS =
      "network_id,stan,message,original_stan,kind,amount,remains,currency,card,acquirer,time,step,original_step,response\n";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Ledger ledger;
  private final OwedReader owed;
  private final Outboxes outboxes;

  /**
   * @param out contains a folder for each member
   */
  public LostMessages(Ledger ledger, Path out) {
    this.ledger = ledger;
    this.owed = new OwedReader(ledger);
    this.outboxes = new Outboxes(out);
  }

  /** Writes one file for each issuer that has such messages. */
  public void run() throws IOException {
    OwedMessages messages = owed.read();
    Map<RouteKey, OwedMessages.SetAside> setAside = messages.setAside();
    Map<String, List<OwedMessages.Owed>> byIssuer =
        messages.all().stream()
            .filter(one -> one.isNumberLost() || setAside.containsKey(one.message().key()))
            .collect(
                Collectors.groupingBy(
                    one -> one.message().issuer(), TreeMap::new, Collectors.toList()));
    for (Map.Entry<String, List<OwedMessages.Owed>> lost : byIssuer.entrySet()) {
      // The name comes from an acceptor's note, and becomes part of a path.
      if (MemberName.isValid(lost.getKey())) {
        list(lost.getKey(), lost.getValue(), setAside);
      }
    }
  }

  private void list(
      String issuer, List<OwedMessages.Owed> lost, Map<RouteKey, OwedMessages.SetAside> setAside)
      throws IOException {
    String text =
        lost.stream().map(one -> row(one, setAside)).collect(Collectors.joining("", COLUMNS, ""));
    // With the digest in its name, a file never replaces one that lists other messages.
    String name =
        "%s-%s-%08x.messages.csv"
            .formatted(
                MemberName.NETWORK,
                TIME.format(lost.get(0).since()),
                (int) new Ids().digest(text).low());
    outboxes.deliverOrKeep(issuer, name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    List<List<Posting>> ends =
        lost.stream()
            .map(
                one ->
                    List.of(
                        new OwedEnded(one.message().id(), OwedEnded.Way.LISTED, name).posting()))
            .toList();
    for (Body body : Body.of(ends)) {
      Answers.allSettled(
          ledger.submit(body.rows()).join().stream()
              .filter(result -> !result.isTakenOtherwise())
              .toList());
    }
  }

  private static String row(OwedMessages.Owed lost, Map<RouteKey, OwedMessages.SetAside> setAside) {
    MessageOwed owed = lost.message();
    RouteKey key = owed.key();
    RoutedMessage message = owed.message();
    Optional<OwedSetAside> cause =
        Optional.ofNullable(setAside.get(key)).map(OwedMessages.SetAside::cause);
    return String.join(
            ",",
            Long.toString(key.networkId()),
            owed.stan(),
            owed.isReversal() ? "reversal" : WireNames.of(message.type()),
            owed.original() == owed.step() ? "" : owed.originalStan(),
            WireNames.of(message.kind()),
            Long.toString(message.amount()),
            owed.isReversal() ? Long.toString(owed.remains()) : "",
            message.currency(),
            cause
                .map(OwedSetAside::issuerToken)
                .filter(token -> CardTokenForm.read(token).isPresent())
                .orElse(key.token()),
            key.acquirer(),
            lost.since().truncatedTo(ChronoUnit.SECONDS).toString(),
            Integer.toString(owed.step()),
            owed.original() == owed.step() ? "" : Integer.toString(owed.original()),
            cause
                .filter(one -> one.owed().equals(owed.id()))
                .map(OwedSetAside::response)
                .orElse(""))
        + '\n';
  }
}
