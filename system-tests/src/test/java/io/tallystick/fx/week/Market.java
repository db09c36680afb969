package io.tallystick.fx.week;

import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Our dealers and the counterparties. A counterparty knows only its deals and our messages. */
final class Market {
  static final long CHARGE_CENTS = 1_500;
  private static final String CANCELLING_BANK = "K";

  /** Added to the number of a deal that is booked again. */
  private static final int FIRST_REBOOKED = 100_000;

  /** One element for each occurrence. */
  final List<Incident> incidents = new ArrayList<>();

  /** The deals that each lump sum pays, as its payer explains on the telephone. */
  final Map<Payment, List<Deal>> lumpSums = new LinkedHashMap<>();

  private final BackOffice office;
  private final Random random;
  private final List<Deal> deals = new ArrayList<>();
  private final List<Deal> cancelled = new ArrayList<>();
  private final List<Payment> delayed = new ArrayList<>();

  /** The terms of the deals whose MT300 never arrives. */
  private final Set<Deal> unconfirmed = new HashSet<>();

  /** Our reference of each net, by the counterparty's. */
  private final Map<String, String> ourNettings = new HashMap<>();

  /** By new deal: our payment for the cancelled one, which the counterparty keeps. */
  private final Map<Deal, Payment> kept = new HashMap<>();

  /** The deals that the book of a netting bank lacks, although it has confirmed them. */
  private final Set<Deal> unbooked = new HashSet<>();

  private int dealt;

  Market(BackOffice office, Random random) {
    this.office = office;
    this.random = random;
  }

  void deal(LocalDate day, int count) throws IOException {
    StringBuilder ours = new StringBuilder(Deal.COLUMNS);
    Map<String, StringBuilder> theirs = new TreeMap<>();
    Set<Deal> affirmed = new HashSet<>(unconfirmed);
    for (int n = 0; n < count; n++) {
      dealt++;
      Deal deal = Deal.random(random, dealt, Tables.BANKS.get(dealt % Tables.BANKS.size()), day);
      deals.add(deal);
      ours.append(deal.row());
      if (deal.bank().equals(Incident.WRONG_ADVICE.bank)
          && deal.base() == Currency.EUR
          && unbooked.stream().noneMatch(one -> one.valueDate().equals(deal.valueDate()))
          && deals.stream()
                  .filter(
                      one ->
                          one.bank().equals(deal.bank())
                              && one.base() == Currency.EUR
                              && one.valueDate().equals(deal.valueDate()))
                  .count()
              > 1) {
        unbooked.add(deal);
        incidents.add(Incident.WRONG_ADVICE);
      }
      String text = deal.confirmation();
      if (n < Tables.BANKS.size() && strikes(Incident.NO_CONFIRMATION, deal.bank())) {
        unconfirmed.add(deal.terms());
        continue;
      }
      // No desk can tell this MT300 from the one that is missing, so the new trade lacks one now.
      if (affirmed.remove(deal.terms())) {
        incidents.add(Incident.NO_CONFIRMATION);
      }
      if (dealt <= Tables.BANKS.size() && strikes(Incident.OTHER_AGENT, deal.bank())) {
        text = text.replace("AGNT", "OTHR");
      }
      theirs.computeIfAbsent(deal.bank(), bank -> new StringBuilder()).append(text);
    }
    office.deliver("in/A", "csv", ours.toString());
    for (Map.Entry<String, StringBuilder> file : theirs.entrySet()) {
      office.deliver("in/" + file.getKey(), "fin", file.getValue().toString());
    }
  }

  private boolean strikes(Incident incident, String bank) {
    return incident.bank.equals(bank) && incidents.add(incident);
  }

  /**
   * A counterparty cancels a deal of the next value date. Our dealer follows only in the morning.
   */
  void cancelTheirSide(LocalDate day) throws IOException {
    deals.stream()
        .filter(
            one ->
                one.bank().equals(CANCELLING_BANK)
                    && one.valueDate().equals(Currency.USD.dayAfter(day)))
        .findFirst()
        .ifPresent(cancelled::add);
    for (Deal deal : cancelled) {
      deals.remove(deal);
      office.deliver("in/" + deal.bank(), "fin", deal.cancellation());
    }
  }

  void cancelOurSide() throws IOException {
    for (Deal deal : cancelled) {
      office.deliver("in/A", "csv", Deal.COLUMNS + deal.cancellingRow());
    }
    cancelled.clear();
  }

  /**
   * Both banks cancel a deal whose dollars have left today, and book it again at a corrected rate.
   */
  void rebook(LocalDate day, Collection<Payment> paid) throws IOException {
    boolean isKept = Collections.frequency(incidents, Incident.RECALLED_DEAL) > kept.size();
    Incident incident = isKept ? Incident.SET_OFF_DEAL : Incident.RECALLED_DEAL;
    Optional<Deal> found =
        deals.stream()
            .filter(
                one ->
                    one.bank().equals(incident.bank)
                        && one.quote() == Currency.USD
                        && one.bought() > 0
                        && one.valueDate().equals(day))
            .filter(one -> paid.contains(one.legs().get(0)))
            .findFirst();
    if (found.isPresent()) {
      Deal old = found.get();
      Deal corrected = old.rebooked(FIRST_REBOOKED + old.number());
      deals.set(deals.indexOf(old), corrected);
      incidents.add(incident);
      if (isKept) {
        kept.put(corrected, old.legs().get(0));
      }
      office.deliver("in/A", "csv", Deal.COLUMNS + old.cancellingRow() + corrected.row());
      office.deliver("in/" + old.bank(), "fin", old.cancellation() + corrected.confirmation());
    }
  }

  /**
   * Whether a counterparty says on the telephone that it keeps our payment for a cancelled deal.
   */
  boolean keepsPaymentFor(String ourId) {
    return isSetOff("T" + (FIRST_REBOOKED + Integer.parseInt(ourId.substring(1))));
  }

  /** Whether such a payment is for this new deal. */
  boolean isSetOff(String ourId) {
    return kept.keySet().stream().anyMatch(one -> one.ourId().equals(ourId));
  }

  /** All payments that the deals require, in both directions. */
  List<Payment> obligations() {
    return obligations(deals);
  }

  private List<Payment> obligations(List<Deal> book) {
    List<Payment> all = new ArrayList<>();
    Map<String, Payment> nets = new TreeMap<>();
    for (Deal deal : book) {
      for (Payment leg : deal.legs()) {
        if (Tables.NETTING.contains(deal.bank())) {
          String reference = Swift.netting(leg.bank(), leg.currency(), leg.date());
          nets.merge(reference, leg.quoting(reference), (sum, more) -> sum.plus(more.amount()));
        } else if (leg.amount() < 0 && kept.containsKey(deal)) {
          all.addAll(List.of(kept.get(deal), leg.plus(-kept.get(deal).amount())));
        } else {
          all.add(leg);
        }
      }
    }
    all.addAll(nets.values());
    return all;
  }

  private List<Payment> due(Currency currency, LocalDate day) {
    return obligations().stream()
        .filter(one -> one.currency() == currency && one.date().equals(day))
        .toList();
  }

  /** Each netting bank adds up its own book. */
  void advise(Currency currency, LocalDate valueDate) throws IOException {
    for (Payment net :
        obligations(deals.stream().filter(one -> !unbooked.contains(one)).toList())) {
      if (Tables.NETTING.contains(net.bank())
          && net.currency() == currency
          && net.date().equals(valueDate)) {
        office.deliver(
            "in/" + net.bank(), "fin", Swift.advice(net.bank(), currency, valueDate, net.amount()));
      }
    }
  }

  /** Two of the netting banks quote our reference when they pay. The others quote their own. */
  private void readOurAdvices() throws IOException {
    for (String bank : Tables.NETTING.subList(0, 2)) {
      Pattern.compile("(?s):20C::NETT//(\\S+).*?:19A::NETT//N?([A-Z]{3}).*?:98A::VALU//(\\d{8})")
          .matcher(String.join("", office.collect("messages/" + bank, "fin")))
          .results()
          .forEach(net -> ourNettings.put(bank + net.group(2) + net.group(3), net.group(1)));
    }
  }

  /** The credits that the counterparties send for a value date. */
  List<Payment> pay(Currency currency, LocalDate day) throws IOException {
    readOurAdvices();
    List<Payment> credits = new ArrayList<>();
    Set<String> payers = new HashSet<>();
    for (Payment one : due(currency, day).stream().filter(leg -> leg.amount() > 0).toList()) {
      boolean isExposed = currency == Currency.USD && payers.add(one.bank());
      if (isExposed && strikes(Incident.CHARGE, one.bank())) {
        credits.add(one.plus(-CHARGE_CENTS));
      } else if (isExposed && strikes(Incident.LATE_PAYMENT, one.bank())) {
        delayed.add(one);
        // It is overdue on the dollar holiday too. A release covers only the payables that its
        // approver saw.
        if (currency.dayAfter(day).isAfter(Currency.EUR.dayAfter(day))) {
          incidents.add(Incident.LATE_PAYMENT);
        }
        credits.add(one.on(currency.dayAfter(day)));
      } else {
        credits.add(one.quoting(ourNettings.getOrDefault(one.reference(), one.reference())));
      }
    }
    if (currency == Currency.EUR) {
      combine(credits, day);
    }
    Collections.shuffle(credits, random);
    return credits;
  }

  private void combine(List<Payment> credits, LocalDate day) {
    String bank = Incident.LUMP_SUM.bank;
    List<Payment> parts = credits.stream().filter(one -> one.bank().equals(bank)).toList();
    if (parts.size() > 1) {
      Payment sum =
          new Payment(
              bank,
              Currency.EUR,
              day,
              parts.stream().mapToLong(Payment::amount).sum(),
              "NOTPROVIDED");
      credits.removeAll(parts);
      credits.add(sum);
      incidents.add(Incident.LUMP_SUM);
      lumpSums.put(sum, deals.stream().filter(one -> parts.contains(one.legs().get(1))).toList());
    }
  }

  /**
   * Tokyo closes before the office opens, so yen are late if their bank fell overdue in the night,
   * or if the staff would not release them.
   */
  LocalDate lastDayToPay(Payment ours) {
    if (ours.currency() == Currency.JPY && ours.bank().equals(Staff.DISTRUSTED)) {
      return Currency.JPY.dayAfter(ours.date());
    }
    return isHeldByTheirDelay(ours)
        ? lastDayToPay(ours.on(ours.currency().dayAfter(ours.date())))
        : ours.date();
  }

  private boolean isHeldByTheirDelay(Payment ours) {
    return ours.currency() == Currency.JPY
        && delayed.stream()
            .anyMatch(
                one ->
                    one.bank().equals(ours.bank())
                        && one.currency().dayAfter(one.date()).equals(ours.date()));
  }
}
