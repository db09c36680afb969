package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.BankDoubts;
import io.tallystick.fx.bilateral.rules.UnappliedEntry;
import io.tallystick.fx.bilateral.rules.UnappliedEntry.Trait;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.item.FundingMatches;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.EntryWordings;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of all nostro accounts as the desk last read them. Not thread-safe. */
public final class NostroEntries implements BankDoubts {
  /** Stored. Marks own money that no person has decided on, so that it is still matched. */
  private static final String OTHER_BUSINESS = "other business";

  /** Spares each order of a long run its own reading of every account. */
  private static final Duration FRESH = Duration.ofSeconds(1);

  private final BilateralDesk desk;
  private final MemberMoney money;
  private final Registers registers;
  private final Map<Nostro, EntryWordings> wordings = new HashMap<>();
  private final Map<String, Located> byName = new LinkedHashMap<>();
  private final Map<String, Long> disputed = new HashMap<>();
  private final Map<Amount, List<Located>> unexplainedDebits = new HashMap<>();
  private final Map<Amount, String> heldNotices = new HashMap<>();
  private final Map<Nostro, FundingMatches> funding = new HashMap<>();

  private final List<PaymentOrder> refundsInDoubt = new ArrayList<>();

  /** By the payment's key, since each name costs a digest. */
  private Map<String, String> names = Map.of();

  private Instant staleAt = Instant.MIN;

  record Located(String name, Register register, BankPayment payment) {
    Nostro nostro() {
      return register.account().nostro();
    }

    LocalDate day() {
      return Report.date(payment.first().valueDay()).orElseGet(payment::day);
    }
  }

  NostroEntries(BilateralDesk desk) {
    this.desk = desk;
    this.money = new CounterpartyMoney(desk.ledger(), new BankBooks(), desk.timetable().tables());
    this.registers = new Registers(money);
  }

  MemberMoney money() {
    return money;
  }

  void expire() {
    staleAt = Instant.MIN;
  }

  private void read() {
    Instant now = desk.clock().instant();
    if (now.isBefore(staleAt) && !now.plus(FRESH).isBefore(staleAt)) {
      return;
    }
    byName.clear();
    disputed.clear();
    unexplainedDebits.clear();
    heldNotices.clear();
    funding.clear();
    refundsInDoubt.clear();
    long atNs = desk.ledger().newestNs();
    desk.timetable().banks().nostros().forEach(nostro -> read(registers.catchUp(nostro, atNs)));
    names =
        byName.values().stream().collect(Collectors.toMap(one -> one.payment.key(), Located::name));
    staleAt = desk.clock().instant().plus(FRESH);
  }

  private void read(Register register) {
    bank(register.account().nostro()).inFlight(register.atNs()).stream()
        .filter(one -> one.progress().isRefundInDoubt())
        .forEach(one -> refundsInDoubt.add(one.order().order()));
    Map<BankPayment, Long> inDoubt = register.disputed().credits();
    for (Finding finding : register.findings()) {
      if (finding.item().kind() == ItemKind.HELD_NOTICE) {
        Located notice =
            new Located(finding.item().name(), register, finding.payment().orElseThrow());
        heldNotices.putIfAbsent(amount(notice), notice.name);
      }
    }
    for (BankPayment payment : register.books().payments()) {
      if (payment.amount() == 0
          || !(payment.place().isOfMember() || payment.place() == Place.SUSPENSE)) {
        continue;
      }
      String name =
          Optional.ofNullable(names.get(payment.key()))
              .orElseGet(() -> money.ids().itemName(payment.key()));
      Located entry = new Located(name, register, payment);
      byName.put(name, entry);
      if (inDoubt.containsKey(payment)) {
        disputed.put(name, inDoubt.get(payment));
      }
      if (payment.amount() < 0 && (isOtherBusiness(entry) || isUnidentified(entry))) {
        unexplainedDebits.computeIfAbsent(amount(entry), any -> new ArrayList<>()).add(entry);
      }
    }
  }

  @Override
  public long disputed(Receipt receipt) {
    read();
    return disputed.getOrDefault(receipt.name(), 0L);
  }

  @Override
  public Optional<String> equalDebit(Amount payable, LocalDate valueDate) {
    read();
    return unexplainedDebits.getOrDefault(payable, List.of()).stream()
        .filter(one -> !one.day().plusDays(UnappliedEntry.EARLY_DAYS_MAX).isBefore(valueDate))
        .map(Located::name)
        .findFirst();
  }

  @Override
  public Map<String, Amount> paidAfterAll(String counterparty) {
    read();
    Map<String, Amount> orders = new LinkedHashMap<>();
    for (PaymentOrder order : refundsInDoubt) {
      if (order.payee().member().equals(counterparty)) {
        String currency = order.payee().currency();
        orders.put(
            order.payOut(), new Amount(currency, order.amount(), desk.scales().of(currency)));
      }
    }
    return orders;
  }

  @Override
  public Optional<String> heldNotice(Amount receivable) {
    read();
    return Optional.ofNullable(heldNotices.get(receivable));
  }

  /** The counterparties' open receipts, and the entries that have no owner yet. */
  List<UnappliedEntry> unapplied() {
    read();
    Map<String, Receipt> receipts = new LinkedHashMap<>();
    desk.settlements()
        .counterparties()
        .forEach(
            book ->
                book.receipts().stream()
                    .filter(Receipt::isOpen)
                    .forEach(one -> receipts.put(one.name(), one)));
    LocalDate first =
        desk.settlements()
            .fixings()
            .filter(one -> one.legs().stream().anyMatch(leg -> leg.isOpen() && !leg.isClaim()))
            .map(Fixing::valueDate)
            .min(Comparator.naturalOrder())
            .orElse(LocalDate.MAX)
            .minusDays(UnappliedEntry.EARLY_DAYS_MAX);
    List<UnappliedEntry> all =
        entries(
            one ->
                receipts.containsKey(one.name)
                    || (isUndecided(one) && !(isOtherBusiness(one) && one.day().isBefore(first))),
            receipts);
    receipts.values().stream()
        .filter(one -> !byName.containsKey(one.name()))
        .forEach(one -> all.add(withoutEntry(one)));
    return all;
  }

  /** The entries of a day that are booked as the bank's own money. */
  public List<UnappliedEntry> ownMoney(LocalDate day) {
    read();
    return entries(
        one -> one.payment.place().isOfMember() && !isOfCounterparty(one) && one.day().equals(day),
        Map.of());
  }

  private List<UnappliedEntry> entries(Predicate<Located> isWanted, Map<String, Receipt> receipts) {
    List<UnappliedEntry> all = new ArrayList<>();
    byName.values().stream()
        .filter(isWanted)
        .collect(Collectors.groupingBy(Located::register, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (register, some) -> {
              Map<String, List<Wording>> texts =
                  wordings
                      .computeIfAbsent(register.account().nostro(), any -> new EntryWordings())
                      .of(register, some.stream().map(Located::payment).toList());
              some.forEach(
                  one ->
                      all.add(
                          entry(
                              one,
                              Optional.ofNullable(receipts.get(one.name)),
                              texts.get(one.payment.key()))));
            });
    return all;
  }

  /** Any entry that people can apply: in suspense, the bank's own or a counterparty's. */
  Optional<UnappliedEntry> find(String name) {
    read();
    Optional<Receipt> receipt = desk.settlements().receipt(name);
    return Optional.ofNullable(byName.get(name))
        .filter(one -> receipt.isPresent() || !isOfCounterparty(one))
        .map(
            one ->
                entry(
                    one,
                    receipt,
                    new EntryWordings()
                        .of(one.register, List.of(one.payment))
                        .get(one.payment.key())))
        .or(() -> receipt.map(NostroEntries::withoutEntry));
  }

  private static UnappliedEntry withoutEntry(Receipt receipt) {
    LocalDate day =
        LocalDate.ofInstant(Instant.ofEpochSecond(0, receipt.bookedNs()), ZoneOffset.UTC);
    return new UnappliedEntry(
        receipt.name(),
        receipt.rest(),
        Optional.of(receipt),
        new UnappliedEntry.Details(day, receipt.counterparty(), receipt.remittance(), Set.of()),
        Set.of());
  }

  private UnappliedEntry entry(Located at, Optional<Receipt> receipt, List<Wording> texts) {
    BankPayment payment = at.payment;
    StatedPayer payer =
        receipt
            .map(one -> new StatedPayer(one.counterparty(), false))
            .orElseGet(
                () -> StatedPayer.of(payment, texts, desk.timetable().tables().members().values()));
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    if (receipt.map(one -> one.rest().equals(one.amount()) && isOfCounterparty(at)).orElse(true)) {
      traits.add(Trait.MOVABLE);
      if (receipt
          .map(one -> one.carriedTo().isEmpty() && payment.place() == Place.PAID_IN)
          .orElse(true)) {
        if (at.nostro().receipts().isShared()) {
          traits.add(Trait.SHARED);
        } else if (!at.nostro().statesShared()) {
          traits.add(Trait.MAYBE_SHARED);
        }
      }
    }
    if (confirmsFunding(at, payer.name(), funding.computeIfAbsent(at.nostro(), this::funding))) {
      // As on a shared account, it is our own money unless it fits a receivable.
      traits.add(Trait.SHARED);
    }
    if (payer.isStranger()) {
      traits.add(Trait.OF_STRANGER);
    }
    if (payment.placement().isForward()) {
      traits.add(Trait.FORWARD_DATED);
    }
    String text =
        texts.stream()
            .flatMap(
                one ->
                    Stream.of(
                        one.references().contains(one.text()) ? "" : one.text(), one.references()))
            .filter(one -> !one.isEmpty())
            .distinct()
            .collect(Collectors.joining(" "));
    Set<Long> references =
        payment.reports().stream()
            .flatMap(one -> one.references().all().boxed())
            .collect(Collectors.toSet());
    return new UnappliedEntry(
        at.name,
        receipt.map(Receipt::rest).orElseGet(() -> amount(at)),
        receipt,
        new UnappliedEntry.Details(at.day(), payer.name(), text, references),
        traits);
  }

  /** Only people can tell a counterparty's loan from its payment for a trade. */
  boolean confirmsFunding(Located at, String payer, FundingMatches matches) {
    return isUnidentified(at)
        && (payer.equals(own().subject())
            || !desk.timetable().tables().members().containsKey(payer))
        && matches.confirmedBy(at.payment.amount(), at.day()).isPresent();
  }

  FundingMatches funding(Nostro nostro) {
    return new FundingMatches(bank(nostro));
  }

  private Amount amount(Located entry) {
    String currency = entry.nostro().currency();
    return new Amount(currency, entry.payment.amount(), desk.scales().of(currency));
  }

  /** An item with a remark names an order, is a return or was reopened, so only people end it. */
  private boolean isUndecided(Located entry) {
    return isOtherBusiness(entry)
        || (isUnidentified(entry)
            && (entry.payment.amount() > 0 || entry.nostro().receipts().isShared()));
  }

  private static boolean isUnidentified(Located entry) {
    return entry.payment.placement().atOnce().equals(Placement.SUSPENSE);
  }

  boolean isOtherBusiness(Located entry) {
    return entry.payment.placement().atOnce().equals(otherBusiness());
  }

  boolean isOfCounterparty(Located entry) {
    return entry.payment.place().isOfMember()
        && !entry.payment.placement().subject().equals(own().subject());
  }

  Placement own() {
    return Placement.of(Place.ASSIGNED, desk.timetable().ownBank().member());
  }

  Placement otherBusiness() {
    return own().because(OTHER_BUSINESS);
  }

  /** Where the last reading found an entry that it returned. */
  Located locate(UnappliedEntry entry) {
    return byName.get(entry.name());
  }

  BankLedger bank(Nostro nostro) {
    return new BankLedger(money, nostro, desk.timetable().banks(), registers);
  }
}
