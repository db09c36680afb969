package io.tallystick.cards.settlement.payment;

import io.tallystick.cards.scheme.event.settlement.PayOutDue;
import io.tallystick.cards.scheme.event.settlement.PayOutEnded;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The ledger's records of automatic pay-outs. A settlement adds each creditor's net to the {@link
 * WithheldNets}, from where it is released as one pay-out or several. The amount of a pay-out is
 * fixed once, so that every program orders the same one. Not thread-safe.
 */
public final class DuePayOuts {
  private static final Pattern AUTOMATIC = Pattern.compile("out-[0-9]+-");

  private final Ledger ledger;
  private final WindowReads reads;
  private final WithheldNets withheld;
  private final CardPayments payments;
  private final Ids ids = new Ids();

  private final Projection<OpenPayOuts> open;

  /** The windows' states that {@link #fix} has read, but not handled. */
  private final Deque<Settled> unfixed = new ArrayDeque<>();

  /** Empty before the first {@link #fix}. */
  private Optional<Projection<?>> states = Optional.empty();

  public DuePayOuts(Ledger ledger) {
    this.ledger = ledger;
    this.reads = new WindowReads(ledger);
    this.withheld = new WithheldNets(ledger);
    this.open = OpenPayOuts.of(ledger);
    this.payments = new CardPayments(ledger);
  }

  /**
   * Takes in the creditors' nets of new settlements. The network's own money leaves only on
   * request.
   *
   * @param sinceNs by currency, the time from which settlements are paid out; not empty
   * @return whether there were any
   */
  public boolean fix(Map<String, Long> sinceNs) {
    states = states.or(() -> Optional.of(statesAfter(Collections.min(sinceNs.values()))));
    states.orElseThrow().catchUp();
    boolean hasSettled = false;
    for (; !unfixed.isEmpty(); unfixed.remove()) {
      StateChange state = StateChange.of(unfixed.element());
      long changedNs = unfixed.element().timestampNs();
      if (state.state() == WindowState.SETTLED
          && changedNs > sinceNs.getOrDefault(state.currency(), Long.MAX_VALUE)) {
        fix(state, changedNs);
        hasSettled = true;
      }
    }
    return hasSettled;
  }

  /** Begins after the last settlement that has its pay-outs. */
  private Projection<?> statesAfter(long firstNs) {
    Query fixed = Query.of(Code.PAY_OUTS_FIXED).between(firstNs, Long.MAX_VALUE);
    long fixedToNs = ledger.latest(fixed).map(last -> last.data().data64()).orElse(0L);
    Feed feed = Feed.ofCodes(Code.WINDOW_STATE).notBefore(() -> Math.max(firstNs, fixedToNs) + 1);
    return Projection.following(ledger, feed, unfixed::add);
  }

  private void fix(StateChange settled, long settledNs) {
    int window = settled.window();
    String currency = settled.currency();
    Nets nets = reads.nets(window, currency);
    if (nets.byMember().isEmpty()) {
      return;
    }
    Id id = ids.of("pay-outs/" + window + '/' + currency);
    List<Posting> rows = new ArrayList<>();
    rows.add(
        Posting.of(id, Code.PAY_OUTS_FIXED, Accounts.none())
            .with(new UserData(Id.ZERO, settledNs, 0)));
    List<AccountDraft> accounts = new ArrayList<>();
    nets.byMember()
        .forEach(
            (member, net) -> {
              if (net > 0 && !member.equals(MemberName.NETWORK)) {
                accounts.add(MemberAccounts.withheld(member, currency));
                Payment whole = new Payment(member, currency, net, reference(window, 1, member));
                rows.add(withheld.credit(whole, window, "net-settled"));
              }
            });
    ledger.open(accounts);
    submit(rows);
  }

  /** Fails unless this chain settles, or another program's with the same first id has. */
  private boolean submit(List<Posting> rows) {
    List<RowResult> results = ledger.submit(Ops.chain(rows)).join();
    if (!results.get(0).isCreated() && ledger.find(rows.get(0).id()).isEmpty()) {
      throw Answers.refused(results);
    }
    return results.get(0).isCreated();
  }

  /** {@code out-7-A}, then {@code out-7-2-A}: a recovery knows a net by its beginning and end. */
  private static String reference(int window, int part, String member) {
    return "out-" + window + '-' + (part == 1 ? "" : part + "-") + member;
  }

  /** Whether a reference has the form of those that the server gives to nets. */
  public static boolean isAutomatic(String reference) {
    return AUTOMATIC.matcher(reference).lookingAt();
  }

  private static int window(Payment payment) {
    return Integer.parseInt(payment.reference().split("-", -1)[1]);
  }

  /**
   * Makes pay-outs of withheld nets, one for each window, oldest first.
   *
   * @param spent minor units that end without a pay-out, before the others
   * @param share minor units to pay out
   * @return the nets that were spent; empty if another program was first
   */
  public List<Payment> release(WithheldNets.Account account, long spent, long share) {
    String member = account.member();
    String currency = account.currency();
    List<Posting> rows = new ArrayList<>();
    rows.add(withheld.debit(member, currency, account.balance(), spent + share));
    List<Payment> ended = new ArrayList<>();
    SortedMap<Integer, Long> paid = new TreeMap<>();
    long from = 0;
    for (WithheldNets.Part part : withheld.parts(account)) {
      long to = from + part.amount();
      if (from < spent) {
        ended.add(next(account, part.window(), Math.min(to, spent) - from));
      }
      long amount = Math.min(to, spent + share) - Math.max(from, spent);
      if (amount > 0) {
        paid.merge(part.window(), amount, Long::sum);
      }
      from = to;
    }
    paid.forEach(
        (window, amount) ->
            rows.add(new PayOutDue(next(account, window, amount).asPayOut()).posting(ids)));
    return submit(rows) ? ended : List.of();
  }

  /** An amount under the reference that the newest withheld net would be paid out with. */
  public Payment next(WithheldNets.Account account, long amount) {
    return next(account, withheld.parts(account).getLast().window(), amount);
  }

  private Payment next(WithheldNets.Account account, int window, long amount) {
    for (int part = 1; ; part++) {
      String reference = reference(window, part, account.member());
      Payment payment = new Payment(account.member(), account.currency(), amount, reference);
      if (ledger.find(new PayOutDue(payment.asPayOut()).posting(ids).id()).isEmpty()) {
        return payment;
      }
    }
  }

  /** The rows that end a net's pay-out that was not made, and withhold its amount again. */
  public List<Posting> withholding(Payment payment) {
    ledger.open(List.of(MemberAccounts.withheld(payment.member(), payment.currency())));
    return List.of(
        new PayOutEnded(payment.asPayOut()).posting(ids),
        withheld.credit(payment, window(payment), "net-withheld-again"));
  }

  /** The pay-outs of nets that are due, but not booked. */
  public List<Payment> unbooked(String currency) {
    return due().stream()
        .filter(payment -> payment.currency().equals(currency) && !payments.isPaidOut(payment))
        .filter(payment -> payments.purpose(payment) == Nostro.Use.SETTLEMENT)
        .toList();
  }

  /** Ends the pay-outs of the network's nets that releases up to 0.8 made due. */
  public void endOfNetwork() {
    due().stream()
        .filter(payment -> payment.member().equals(MemberName.NETWORK))
        .filter(payment -> payments.purpose(payment) == Nostro.Use.SETTLEMENT)
        .forEach(this::end);
  }

  /** When a pay-out that {@link #due} has returned was fixed, in nanoseconds since 1970. */
  public long fixedNs(Payment payment) {
    return open.state().fixedNs(payment);
  }

  /** The pay-outs of the last seven days that have not ended, oldest first. */
  public List<Payment> due() {
    OpenPayOuts payOuts = open.catchUp();
    open.saveIfDue();
    payOuts.shorten(open.cursorNs());
    return payOuts.all();
  }

  /**
   * When the window of a pay-out first had a file: a history that was lost from then on may have
   * closed it, settled it and paid it out.
   */
  public Due since(Payment payment) {
    int window = window(payment);
    long openedNs = reads.beganNs(window);
    if (ledger.lastRestore().filter(restore -> restore.covers(openedNs)).isEmpty()) {
      return Due.at(openedNs);
    }
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    List<Settled> files = ledger.find(Query.of(Code.FILE_TAKEN).between(openedNs, closedNs));
    return Due.at(files.isEmpty() ? closedNs : files.get(0).timestampNs());
  }

  /** Records that a pay-out is booked, or never will be. */
  public void end(Payment payment) {
    Answers.allSettled(
        ledger.submit(List.of(new PayOutEnded(payment.asPayOut()).posting(ids))).join());
  }
}
