package io.tallystick.fx.bilateral.messages;

import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.bilateral.rules.SwiftReferences;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.formats.swift.Mt300Writer;
import io.tallystick.fx.formats.swift.Mt370Writer;
import io.tallystick.fx.formats.swift.NetAdvice;
import io.tallystick.fx.formats.swift.Party;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeReference;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.event.trade.ReferenceAdded;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The Swift message that an event of the desk's history calls for. */
final class MessageTexts {
  private final BilateralDesk desk;
  private final Timetable timetable;
  private final String ownBank;

  /**
   * A message whose text is built only when it is written.
   *
   * @param text for whether it is a possible duplicate
   */
  record Message(String counterparty, long timestampNs, Function<Boolean, String> text) {}

  MessageTexts(BilateralDesk desk) {
    this.desk = desk;
    this.timetable = desk.timetable();
    this.ownBank = timetable.ownBank().member();
  }

  /**
   * Empty for most transfers. The result reads the desk, so it is called after the history is read.
   */
  Optional<Supplier<Message>> of(Settled row) {
    long atNs = row.timestampNs();
    if (row.code() == Code.TRADE || row.code() == Code.REPLACEMENT) {
      TradeId id = TradeCaptured.of(row).trade().id();
      return id.bank().equals(ownBank)
          ? Optional.of(() -> confirmation(id, atNs))
          : Optional.empty();
    }
    if (row.code() == Code.REFERENCE) {
      TradeReference reference = ReferenceAdded.of(row).reference();
      boolean isChange = reference.action() == Action.CANCEL || reference.action() == Action.AMEND;
      return isChange && reference.id().bank().equals(ownBank)
          ? Optional.of(() -> change(reference, atNs))
          : Optional.empty();
    }
    BilateralEvent event = BilateralEvents.read(row).orElse(null);
    if (event instanceof FixingEvent.Made made && made.basis() == FixingEvent.Basis.NET) {
      return Optional.of(() -> advice(made, NetAdvice.Function.NEW, atNs));
    }
    if (event instanceof FixingEvent.Voided voided
        && voided.terms().basis() == FixingEvent.Basis.NET) {
      return Optional.of(() -> advice(voided.terms(), NetAdvice.Function.CANCEL, atNs));
    }
    if (event instanceof FixingEvent.Replaced replaced
        && replaced.terms().basis() == FixingEvent.Basis.NET) {
      return Optional.of(() -> advice(replaced.terms(), NetAdvice.Function.CANCEL, atNs));
    }
    if (event instanceof TermsEvent.Routed route && route.isGross()) {
      return Optional.of(() -> leavingNets(route, atNs));
    }
    return Optional.empty();
  }

  /** Restates our latest version, or its cancellation: an earlier one would withdraw our change. */
  private Message leavingNets(TermsEvent.Routed route, long atNs) {
    TradeView latest = desk.trade(TradeId.parse(route.side()));
    while (latest.change().replacement().isPresent()) {
      latest = desk.trade(latest.change().replacement().get());
    }
    boolean isCancelled =
        latest.state() == TradeState.CANCELLED
            || latest.change().kind() == ChangeState.Kind.CANCEL_REQUESTED;
    TradeId message = new TradeId(ownBank, KeyedIds.hex(new Ids().digest(route.note())));
    return mt300(
        isCancelled ? Mt300Writer.Function.CANC : Mt300Writer.Function.AMND,
        message,
        Optional.of(latest.id()),
        latest.trade(),
        atNs);
  }

  private Message confirmation(TradeId id, long atNs) {
    Trade ours = desk.trade(id).trade();
    Mt300Writer.Function function =
        ours.replaces().isPresent() ? Mt300Writer.Function.AMND : Mt300Writer.Function.NEWT;
    return mt300(function, id, ours.replaces(), ours, atNs);
  }

  /** A cancellation, or an amendment that restates the terms and so withdraws an earlier change. */
  private Message change(TradeReference reference, long atNs) {
    Mt300Writer.Function function =
        reference.action() == Action.CANCEL ? Mt300Writer.Function.CANC : Mt300Writer.Function.AMND;
    return mt300(
        function,
        reference.id(),
        Optional.of(reference.trade()),
        desk.trade(reference.trade()).trade(),
        atNs);
  }

  private Message mt300(
      Mt300Writer.Function function,
      TradeId message,
      Optional<TradeId> related,
      Trade ours,
      long atNs) {
    return new Message(
        ours.counterparty(),
        atNs,
        isRepeated ->
            Mt300Writer.write(
                new Mt300Writer.Confirmation(
                    function,
                    SwiftReferences.of(message),
                    related.map(SwiftReferences::of).orElse(""),
                    ours,
                    desk.scales().of(ours.receivedCurrency()),
                    desk.scales().of(ours.paidCurrency()),
                    payee(ownBank, ours.receivedCurrency()),
                    payee(ours.counterparty(), ours.paidCurrency()),
                    desk.termsRules().nets(ours),
                    isRepeated),
                desk.termsRules().system(ours)));
  }

  private Message advice(FixingEvent.Made terms, NetAdvice.Function function, long atNs) {
    String counterparty = terms.fixing().counterparty();
    String reference = terms.fixing().reference();
    boolean isNew = function == NetAdvice.Function.NEW;
    List<NetAdvice.Position> positions =
        terms.amounts().stream()
            .map(
                amount ->
                    new NetAdvice.Position(
                        amount.currency(),
                        amount.units(),
                        desk.tradeCount(terms.fixing(), amount.currency()),
                        payee(amount.minor() < 0 ? counterparty : ownBank, amount.currency()),
                        SwiftReferences.of(terms.fixing())))
            .toList();
    NetAdvice advice =
        new NetAdvice(
            isNew ? reference : reference + "C",
            isNew ? "" : reference,
            function,
            bic(ownBank),
            bic(counterparty),
            terms.valueDate(),
            positions);
    return new Message(
        counterparty,
        atNs,
        isRepeated -> Mt370Writer.write(advice, Instant.ofEpochSecond(0, atNs), isRepeated));
  }

  private Party payee(String member, String currency) {
    return timetable
        .banks()
        .findInstruction(member, currency)
        .map(
            one ->
                new Party(
                    bic(member), one.agent().isEmpty() ? one.bic() : one.agent(), one.account()))
        .orElse(new Party(bic(member), "", ""));
  }

  private String bic(String member) {
    return timetable.tables().members().get(member).bic();
  }
}
