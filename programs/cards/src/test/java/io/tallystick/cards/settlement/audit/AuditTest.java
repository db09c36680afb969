package io.tallystick.cards.settlement.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.card.CardEntry;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.card.FileApproval;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * B's card has 90.00, less a sale of 10.00 in the file A/1. A chain is written as rows {@code CODE
 * DEBIT CREDIT AMOUNT}, joined by {@code +}; names with a colon get the currency.
 */
class AuditTest {
  private final Issuing scheme = new Issuing();
  private final InMemoryLedger ledger = scheme.ledger;
  private final Ids ids = new Ids();

  @BeforeEach
  void clearASale() {
    Issuing.clear(ledger, scheme.file(Samples.sale(1, "1000")));
    ledger.open(
        Stream.of("cards-world:", "cards-bank:")
            .map(name -> new AccountDraft(account(name), "EUR", 900, Set.of()))
            .toList());
    ledger.openOther(account("air:"), "EUR");
  }

  private String account(String name) {
    return switch (name) {
      case "card" -> scheme.token;
      case "debt" -> "owes:" + scheme.token;
      default -> name.contains(":") ? name + ":EUR" : name;
    };
  }

  private Posting row(String text) {
    String[] word = text.strip().split(" +", -1);
    String code = word[1].equals("mark") || word[1].equals("control") ? Ops.LEDGER : "EUR";
    return Posting.of(
        ids.of(ledger.size() + text),
        Integer.parseInt(word[0]),
        new Movement(account(word[1]), account(word[2]), Long.parseLong(word[3]), code));
  }

  private void submit(List<Posting> rows) {
    int before = ledger.size();
    ledger.submit(Ops.chain(rows)).join();
    ledger.approveAll();
    assertThat(ledger.size()).isEqualTo(before + rows.size());
  }

  private void submit(String chain) {
    submit(Stream.of(chain.split("\\+", -1)).map(this::row).toList());
  }

  private List<Long> unbacked() {
    return new Audit(ledger).unbacked().stream().map(one -> one.movement().amount()).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # chain                                                      ; amounts that are found
      722 ext:A set:A 7                                            ; 7
      722 ext:A col:A 7                                            ; 7
      610 ext:A set:A 7                                            ; 7
      820 ext:A set:A 7                                            ; 7
      720 pos:A set:A 7                                            ; 7
      904 ext:A set:A 7                                            ; 7
      910 cards-world: set:A 7                                     ; 7
      917 cards-owes:A set:A 7                                     ; 7
      917 ext:A cards-owes:A 7                                     ; 7
      722 ext:A set:A 7 + 706 mark marked 1                        ; 7
      722 ext:A set:A 7 + 706 control marked 0                     ; 7
      722 ext:A set:A 7 + 706 control marked 1                     ;
      901 cards-world: cards-bank: 7 + 722 ext:A set:A 7           ;
      901 cards-world: cards-bank: 6 + 722 ext:A set:A 7           ; 7
      901 cards-bank: cards-world: 7 + 722 ext:A set:A 7           ; 7
      901 cards-world: cards-bank: 7 + 722 ext:A set:A 7 + 722 ext:B set:B 5 ; 5
      722 ext:A set:A 7 + 909 cards-world: cards-bank: 0           ;
      917 cards-owes:A set:A 7 + 723 set:A ext:A 7                 ;
      913 mark control 0 + 904 ext:A set:A 7                       ;
      701 mark marked 0 + 720 pos:A set:A 7                        ; 7
      730 pos:B pos:A 7                                            ; 7
      610 pos:B pos:A 7 + 620 pos:B pos:A 5                        ; 7 5
      621 pos:B pos:NETWORK 7                                      ; 7
      740 pos:A pos:B 7 + 748 mark marked 0                        ; 7
      720 ext:A pos:A 7                                            ; 7
      761 cards-owes:A cards-covered:A 7                           ; 7
      730 pos:B pos:A 7 + 706 control marked 1                     ;
      652 iss:B card 7                                             ; 7
      652 iss:B card 7 + 656 card debt 0                           ; 7
      655 iss:B card 7                                             ; 7
      656 debt card 7                                              ; 7
      653 air: card 7                                              ; 7
      654 debt iss:B 9 + 656 iss:B debt 7                          ; 7
      654 debt iss:B 7 + 656 card debt 7                           ;
      656 card iss:B 7                                             ; 7
      722 ext:A set:A 0                                            ;
      """)
  void whatLacksItsBacking(String chain, String amounts) {
    // Without its limit, as a stolen key could open it, so that it takes any credit.
    ledger.open(List.of(new AccountDraft(account("cards-owes:A"), "EUR", 900, Set.of())));
    ledger.open(List.of(MemberAccounts.covered("A", "EUR")));
    submit(chain);

    assertThat(unbacked())
        .isEqualTo(
            Stream.ofNullable(amounts)
                .flatMap(all -> Stream.of(all.split(" ")))
                .map(Long::valueOf)
                .toList());
  }

  @Test
  void anotherParticipantsCreditCountsOnlyOnACard() {
    ledger.submitForeign(1, new Movement("air", "set:A:EUR", 5, "EUR"));
    ledger.submitForeign(652, new Movement("iss:B:EUR", scheme.token, 7, "EUR"));

    assertThat(unbacked()).containsExactly(7L);
  }

  @Test
  void aCopyOfARecordIsNoRecord() {
    Settled sale = ledger.find(Query.of(Kind.SALE.code())).get(0);
    Posting copy = row("610 pos:B pos:A 1000").with(sale.data());
    String arn = Disputes.arn(2);

    submit(List.of(copy.with(sale.note())));
    // With the id of its ARN, but in a file that has ended.
    submit(
        List.of(
            Posting.of(RecordCleared.id(arn, false, 0, 0, ids), copy.code(), copy.movement())
                .with(sale.data())
                .with(sale.note().replace(Disputes.arn(1), arn))));

    assertThat(unbacked()).containsExactly(1_000L, 1_000L);
  }

  @Test
  void anApprovedFileOfCardsLeavesNothingForOthers() {
    CardEntry first = topUp("first", 500);
    load(List.of(first));
    load(List.of(first, topUp("second", 30)));
    List<Settled> repayments = ledger.find(Query.of(Code.REPAYMENT));
    assertThat(unbacked()).isEmpty();

    submit(
        List.of(
            row("652 iss:B card 500"),
            row("656 card debt 0").with(repayments.get(repayments.size() - 1).data())));

    assertThat(unbacked()).containsExactly(500L);
  }

  private CardEntry topUp(String reference, long amount) {
    SealedCard card = new SealedCard(scheme.token, "", "411111");
    return new CardEntry(2, card, true, "EUR", null, amount, reference);
  }

  private void load(List<CardEntry> entries) {
    new CardLoading(ledger, line -> {}).load(entries, "anna");
    ledger.approveAll();
    new CardLoading(ledger, line -> {}).load(entries, "anna");
  }

  @Test
  void aFileThat77c28c75ApprovedBacksItsTotalAndNoMore() {
    List<CardEntry> entries = List.of(topUp("first", 100_000), topUp("second", 30));
    Id digest = ids.digest(entries.get(0).text() + '\n' + entries.get(1).text());
    String hex = KeyedIds.hex(digest);
    UserData amount = new UserData(ids.digest("100000"), 0, 0);
    String key = "card-funding/" + scheme.token;
    submit(
        List.of(
            Posting.of(ids.of("control/card-file/" + hex), 657, Ops.approval("marked"))
                .with(new UserData(digest, 2, 0))
                .with("card file " + hex + ": EUR 1,000.30 funded, 0.00 withdrawn by anna")));
    submit(
        List.of(
            Posting.of(ids.of(key + "/move/first"), 652, row("652 iss:B card 100000").movement())
                .with(amount)
                .with("funding first by anna"),
            row("656 card debt 0").with(amount)));

    assertThat(new CardLoading(ledger, line -> {}).load(entries, "anna").funding())
        .containsExactly(CardLoading.Funding.DONE_BEFORE, CardLoading.Funding.DONE);
    assertThat(unbacked()).isEmpty();
    submit("652 iss:B card 1 + 656 card debt 0");
    assertThat(unbacked()).containsExactly(1L);
  }

  @Test
  void anAcceptorsMarkUnderTheIdOfAnApprovalApprovesNothing() {
    List<CardEntry> entries = List.of(topUp("first", 500));
    Id id = new FileApproval(ids.digest(entries.get(0).text()), true).id(ids);
    submit(List.of(Posting.of(id, Code.MESSAGE, Accounts.none())));

    assertThatThrownBy(() -> load(entries)).hasMessageContaining("exists_with_different");
    assertThat(scheme.card()).isEqualTo("8000 0 0");
  }

  @Test
  void aPresentmentPostsNoHoldThatCreditsTheCard() throws IOException {
    try (scheme) {
      scheme.play("a 0100 10 -> 00");
      Settled hold = ledger.latest(Query.of(Code.HOLD)).orElseThrow();
      submit(
          List.of(row("650 iss:B card 10").with(hold.phase()).with(hold.data()).with(hold.note())));

      scheme.play("present 2 10 id=a -> matched; card 7990 0 0");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
      # credit             ; then                 ; keeps ; balances afterwards
      722 ext:A set:A 70   ; 723 set:A ext:A 0    ; false ; set:A 0, ext:A 0, cards-owes:A 0
      722 ext:A set:A 70   ; 723 set:A ext:A 50   ; false ; set:A 0, ext:A 50, cards-owes:A -50
      722 ext:A set:A 70   ; 723 set:A ext:A 0    ; true  ; set:A 70
      730 pos:B pos:C 70   ; 723 set:A ext:A 0    ; false ; pos:C 0
      655 iss:B card 70    ; 650 card iss:B 8050  ; false ; card 0, debt -50
      656 debt card 70     ; 723 set:A ext:A 0    ; false ; card 8000, debt 0
      656 card iss:B 70    ; 723 set:A ext:A 0    ; false ; card 8000
      """)
  void twoPeopleResolveACreditOnce(String credit, String then, boolean keeps, String balances) {
    submit(credit);
    submit(then);
    PublicId id = new Audit(ledger).unbacked().get(0).id();

    assertThat(new Audit(ledger).resolve(id, keeps, "anna")).isEqualTo(PaymentOutcome.WAITING);
    new Audit(ledger).resolve(id, !keeps, "ben");
    assertThat(unbacked()).hasSize(1);
    assertThat(ledger.approveAll()).containsExactly("created", "linked_event_failed");

    assertThat(unbacked()).isEmpty();
    assertThat(new Audit(ledger).resolve(id, keeps, "anna")).isEqualTo(PaymentOutcome.DONE_BEFORE);
    for (String balance : balances.split(", ", -1)) {
      String name = balance.substring(0, balance.indexOf(' '));
      assertThat(name + ' ' + ledger.net(account(name))).isEqualTo(balance);
    }
  }

  @ParameterizedTest
  @CsvSource({"debt iss:B", "iss:B card", "card debt"})
  void aHoldThatNoAuthorisationPlacesIsListedUntilItIsVoided(String accounts) {
    submit("654 debt iss:B 9");
    submit(List.of(row("650 " + accounts + " 2").with(Phase.holding(1))));
    ledger.pass(Duration.ofSeconds(2));
    submit(List.of(row("650 card iss:B 3").with(Phase.holding(600))));
    submit(List.of(row("650 " + accounts + " 4").with(Phase.holding(600))));
    Posting hold = row("650 " + accounts + " 5").with(Phase.holding(600));
    submit(List.of(hold));
    assertThat(unbacked()).containsExactly(4L, 5L);

    submit(List.of(row("650 " + accounts + " 5").with(Phase.voiding(ledger.publicId(hold.id())))));
    assertThat(unbacked()).containsExactly(4L);
    new Audit(ledger).resolve(new Audit(ledger).unbacked().get(0).id(), false, "anna");
    ledger.approveAll();

    assertThat(unbacked()).isEmpty();
    assertThat(scheme.card()).isEqualTo("8000 3 9");
  }

  @Test
  void aResolutionWithoutApprovalResolvesNothing() {
    submit("722 ext:A set:A 7");
    Id credit = new Audit(ledger).unbacked().get(0).id().number();

    submit(List.of(row("755 mark marked 0").with(new UserData(credit, 0, 0))));

    assertThat(unbacked()).containsExactly(7L);
  }

  @Test
  void theNextCheckReadsOnlyWhatIsNewAndForgetsNothing(@TempDir Path folder) {
    ledger.keepSnapshotsIn(folder);
    submit("722 ext:A set:A 7");
    RecordDraft[] sales =
        LongStream.range(2, 202).mapToObj(n -> Samples.sale(n, "1")).toArray(RecordDraft[]::new);
    Issuing.clear(ledger, scheme.file(sales));
    List<CardEntry> entries = List.of(topUp("first", 500));
    new CardLoading(ledger, line -> {}).load(entries, "anna");
    ledger.approveAll();
    assertThat(unbacked()).containsExactly(7L);
    load(entries);
    submit("730 pos:B pos:A 5");
    List<ChainRow> read = new ArrayList<>();
    Ledger counted =
        new ForwardingLedger(ledger) {
          @Override
          public void chains(long fromNs, long toNs, Consumer<List<ChainRow>> each) {
            super.chains(fromNs, toNs, each.andThen(read::addAll));
          }
        };

    assertThat(new Audit(counted).unbacked())
        .map(one -> one.movement().amount())
        .containsExactly(7L, 5L);
    assertThat(read).hasSizeLessThan(10);
  }
}
