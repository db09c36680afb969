package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The authorisations in a part of a card's history. Not thread-safe. */
public final class CardHistory {
  /** An authorisation that is older than this has no open hold. */
  public static final Duration REACH = Duration.ofSeconds(HoldTerms.SECONDS_MAX).plusDays(2);

  private final Map<Long, Authorisation> byNetworkId = new LinkedHashMap<>();
  private final ReferenceIndex index = new ReferenceIndex(byNetworkId);

  /** An authorisation, and the id of the request, increment or completion that a message names. */
  public record Named(Authorisation authorisation, Id message) {}

  /**
   * Rebuilds the authorisations whose requests are among these transfers.
   *
   * @param newestFirst without gaps, up to the present
   */
  public CardHistory(List<Settled> newestFirst) {
    for (int at = newestFirst.size() - 1; at >= 0; at--) {
      apply(newestFirst.get(at));
    }
  }

  /** Whether a transfer is the first hold of an authorisation. */
  public static boolean isOrigin(Settled row) {
    return MessageAnswered.isFirstHold(row) && !isMisdirected(row);
  }

  /**
   * An acceptor's key can hold between any cardholders' accounts. Posting that could fund a card.
   */
  private static boolean isMisdirected(Settled row) {
    return row.phase().type() == Phase.Type.HOLD
        && !CardholderAccounts.isIssuer(row.movement().credit());
  }

  /** Adds the next transfer. */
  public void apply(Settled row) {
    if (isMisdirected(row)) {
      return;
    }
    long networkId = row.data().data64();
    if (isOrigin(row)) {
      MessageAnswered.read(row)
          .ifPresent(event -> byNetworkId.put(networkId, new Authorisation(row, event)));
    } else if (byNetworkId.containsKey(networkId)) {
      byNetworkId.get(networkId).apply(row);
    }
    index.changed(networkId);
  }

  /** An acquirer's authorisation by its network id. */
  public Optional<Authorisation> find(String acquirer, long networkId) {
    return Optional.ofNullable(byNetworkId.get(networkId))
        .filter(one -> one.request().acquirer().equals(acquirer));
  }

  /** An acquirer's latest authorisation with a request, increment or completion of this id. */
  public Optional<Authorisation> find(String acquirer, Id message) {
    return of(acquirer)
        .filter(one -> one.approval(message).isPresent())
        .reduce((old, last) -> last);
  }

  /**
   * What the element 90 of a reversal or completion names. That is the message with its own key and
   * the original's STAN, unless the time and acquirer in element 90 fit another one better.
   *
   * @param byKey the id of that key
   */
  public Optional<Named> original(CardRequest message, Id byKey) {
    CardRequest.Original named = message.original();
    Optional<Named> own = named(message.acquirer(), byKey);
    return own.filter(one -> named.mayBe(one.authorisation().approval(byKey).orElseThrow().event()))
        .or(() -> byTransmission(message))
        .or(() -> named.key().flatMap(key -> named(message.acquirer(), key.id(new Ids()))))
        .or(() -> own)
        .or(() -> byCode(message));
  }

  private Optional<Named> named(String acquirer, Id message) {
    return find(acquirer, message).map(one -> new Named(one, message));
  }

  private Optional<Named> byTransmission(CardRequest message) {
    return onlyNamed(message, one -> one.messagesNamedBy(message.original()));
  }

  /**
   * For an element 90 without a time. RRNs and STANs recur, so only the authorisation code proves
   * that the message does not mean a request that was lost.
   */
  private Optional<Named> byCode(CardRequest message) {
    String code = message.authorisationCode().strip();
    String stan = message.original().stan();
    if (code.isEmpty() || !message.original().transmission().isEmpty()) {
      return Optional.empty();
    }
    Predicate<MessageAnswered> isNamed =
        event ->
            event.authorisationCode().equals(code)
                && event.rrn().equals(message.key().rrn().strip())
                && event.terminal().equals(message.key().terminal().strip())
                && (stan.isEmpty() || event.stan().equals(stan));
    return onlyNamed(message, one -> one.messageWith(isNamed).stream());
  }

  private Optional<Named> onlyNamed(
      CardRequest message, Function<Authorisation, Stream<Id>> messages) {
    List<Named> all =
        of(message.acquirer())
            .flatMap(one -> messages.apply(one).map(id -> new Named(one, id)))
            .toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }

  /** The authorisation of an advice by the {@link CompletionRule}. */
  public Optional<CompletionRule.Match<Authorisation>> completedBy(CardRequest advice) {
    return new CompletionRule(advice)
        .find(
            of(advice.acquirer())
                .filter(one -> !one.isAdvised() && !one.isDeclined())
                .map(one -> one.candidateFor(advice))
                .toList());
  }

  /** The authorisation of a presentment: by network id, else by code, else by RRN. */
  public Optional<Authorisation> match(String acquirer, References references) {
    return find(acquirer, references.networkId())
        .or(() -> index.only(acquirer, Field.AUTHORISATION, references.code()))
        .or(() -> index.only(acquirer, Field.RRN, references.rrn()))
        .filter(one -> !one.isDeclined());
  }

  private Stream<Authorisation> of(String acquirer) {
    return byNetworkId.values().stream().filter(one -> one.request().acquirer().equals(acquirer));
  }

  /** Oldest first. */
  public List<Authorisation> all() {
    return List.copyOf(byNetworkId.values());
  }

  /**
   * Records that a hold's time is up. The ledger refuses to post or void it from then on, but may
   * write its expiry later.
   */
  public void expire(PublicId hold, long networkId) {
    if (byNetworkId.containsKey(networkId)) {
      byNetworkId.get(networkId).end(hold, Phase.Type.EXPIRY);
      index.changed(networkId);
    }
  }
}
