package io.tallystick.ledger;

import static io.tallystick.ledger.MemberBench.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ledger.member.KeyView;
import io.tallystick.ledger.member.MemberLimits;
import io.tallystick.protocol.Names;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyResult;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.Roles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Results of key changes; each test ends with a replay. */
class KeyRulesTest {
  private static final String ALL = MemberBench.ALL;

  private final MemberBench bench = MemberBench.withTwoParticipants();

  @AfterEach
  void everythingReplaysToTheSameMemory() {
    bench.assertReplayIsSame();
  }

  private static void created(String result) {
    assertThat(result).isEqualTo("created");
  }

  @Test
  void aKeyIsReadAsItWasMade() {
    long now = bench.next();
    created(bench.add("a-admin", "bank-a", "k", "submit,read", now + SECOND, now + 5 * SECOND));
    KeyView view = bench.ledger.reads().members().key(MemberBench.keyId("k")).orElseThrow();
    assertThat(view.number()).isEqualTo(3);
    assertThat(view.publicKey()).isEqualTo(MemberBench.publicKey("k"));
    assertThat(view.participant()).isEqualTo(2);
    assertThat(view.type()).isEqualTo(1);
    assertThat(view.from()).isEqualTo(now + SECOND);
    assertThat(view.until()).isEqualTo(now + 5 * SECOND);
    assertThat(view.valid(now)).isFalse();
    assertThat(view.valid(now + SECOND)).isTrue();
    assertThat(view.valid(now + 5 * SECOND)).isFalse();
    assertThat(bench.ledger.reads().members().keysOf(2))
        .extracting(KeyView::number)
        .containsExactly(3, 2);
  }

  @Test
  void anAdministratorManagesKeysOfItsOwnParticipantOnly() {
    created(bench.participant("root", "bank-b", ALL, 0, 1));
    created(bench.add("a-admin", "bank-a", "a-submit", "submit"));
    assertThat(bench.add("a-admin", "bank-b", "k", "submit")).isEqualTo("not_permitted");
    assertThat(bench.add("a-admin", "nobody", "k", "submit")).isEqualTo("not_permitted");
    assertThat(bench.add("root", "nobody", "k", "submit")).isEqualTo("participant_not_found");
    assertThat(bench.add("a-submit", "bank-a", "k", "submit")).isEqualTo("not_permitted");
    assertThat(bench.revoke("a-submit", "bank-a", "a-admin", 0)).isEqualTo("not_permitted");
    assertThat(bench.revoke("a-admin", "bank-a", "root", 0)).isEqualTo("key_not_found");
    assertThat(bench.revoke("a-admin", "house", "root", 0)).isEqualTo("not_permitted");
  }

  @Test
  void anAdministratorMakesNoOperator() {
    created(bench.add("root", "house", "h-admin", "admin"));
    assertThat(bench.add("h-admin", "house", "k", "operator")).isEqualTo("not_permitted");
    assertThat(bench.revoke("h-admin", "house", "root", 0)).isEqualTo("not_permitted");
    assertThat(bench.rotate("h-admin", "house", "root", "k", "submit", 0))
        .isEqualTo("not_permitted");
    created(bench.add("h-admin", "house", "k", "submit"));
  }

  @Test
  void rolesOfAKeyStayWithinItsParticipants() {
    created(bench.participant("root", "bank-a", "submit,admin", 0, 2));
    assertThat(bench.add("a-admin", "bank-a", "k", "read")).isEqualTo("roles_not_granted");
    assertThat(bench.add("root", "bank-a", "k", "auditor")).isEqualTo("roles_not_granted");
    assertThat(bench.add("root", "bank-a", "k", "")).isEqualTo("roles_unknown");
    assertThat(bench.add("root", "bank-a", "k", "officer,submit"))
        .isEqualTo("officer_stands_alone");
    created(bench.add("root", "bank-a", "k", "submit"));
    created(bench.participant("root", "bank-a", "admin", 0, 3));
    created(bench.ledgerOf("root"));
    assertThat(bench.transfer("k", 1, 1, 2, 0, 0)).isEqualTo("submitter_not_authorised");
  }

  @Test
  void aKeyIsAddedOnceForEver() {
    created(bench.add("a-admin", "bank-a", "k", "submit"));
    assertThat(bench.add("a-admin", "bank-a", "k", "submit")).isEqualTo("exists");
    assertThat(bench.out.timestamps()[0])
        .isEqualTo(bench.ledger.reads().members().key(MemberBench.keyId("k")).get().addedAt());
    assertThat(bench.add("a-admin", "bank-a", "k", "read")).isEqualTo("key_already_used");
    assertThat(bench.add("root", "house", "k", "submit")).isEqualTo("key_already_used");
  }

  @Test
  void aDeadKeyIsNotToldToBeThere() {
    created(bench.add("a-admin", "bank-a", "k", "submit"));
    long later = bench.next() + 60 * SECOND;
    created(bench.revoke("a-admin", "bank-a", "k", later));
    assertThat(bench.add("a-admin", "bank-a", "k", "submit")).isEqualTo("exists");
    bench.clock = later;
    assertThat(bench.add("a-admin", "bank-a", "k", "submit")).isEqualTo("key_already_revoked");
    created(bench.add("a-admin", "bank-a", "old", "submit"));
    created(bench.rotate("a-admin", "bank-a", "old", "new", "submit", 0));
    assertThat(bench.add("a-admin", "bank-a", "old", "submit")).isEqualTo("key_already_revoked");
    assertThat(bench.rotate("a-admin", "bank-a", "old", "new", "submit", 0)).isEqualTo("exists");
    created(bench.revoke("a-admin", "bank-a", "new", 0));
    assertThat(bench.rotate("a-admin", "bank-a", "old", "new", "submit", 0))
        .isEqualTo("key_already_revoked");
    created(bench.ledgerOf("root"));
    assertThat(bench.account("k", 1, 0)).isEqualTo("submitter_not_authorised");
  }

  @Test
  void aPublicKeyThatIsNotTheIdsIsRefused() {
    byte[] row = MemberBench.adding(KeyAction.ADD, "bank-a", "k", "submit");
    assertThat(bench.key(row, null, null, "root")).isEqualTo("public_key_malformed");
    assertThat(bench.key(row, new byte[31], null, "root")).isEqualTo("public_key_malformed");
    assertThat(bench.key(row, new byte[32], null, "root")).isEqualTo("key_id_differs");
    byte[] type = row.clone();
    type[KeyRequest.TYPE] = 2;
    assertThat(bench.key(type, MemberBench.publicKey("k"), null, "root"))
        .isEqualTo("key_type_unknown");
    for (int at : new int[] {KeyRequest.REPLACES, KeyRequest.REPLACED_UNTIL, KeyRequest.ZERO}) {
      byte[] wrong = row.clone();
      wrong[at] = 1;
      assertThat(bench.key(wrong, MemberBench.publicKey("k"), null, "root"))
          .isEqualTo("reserved_field");
    }
    byte[] action = row.clone();
    action[KeyRequest.ACTION] = 9;
    assertThat(bench.key(action, MemberBench.publicKey("k"), null, "root"))
        .isEqualTo("action_unknown");
    byte[] flags = row.clone();
    flags[KeyRequest.FLAGS] = 1;
    assertThat(bench.key(flags, MemberBench.publicKey("k"), null, "root"))
        .isEqualTo("reserved_flag");
    byte[] stamped = row.clone();
    KeyRequest.timestamp(stamped, 0, 5);
    assertThat(bench.key(stamped, MemberBench.publicKey("k"), null, "root"))
        .isEqualTo("timestamp_must_be_zero");
  }

  @Test
  void aKeyWorksWithinItsTimesOnly() {
    created(bench.ledgerOf("root"));
    long now = bench.next();
    assertThat(bench.add("root", "bank-a", "k", "submit", now + 9, now + 9))
        .isEqualTo("validity_empty");
    assertThat(bench.add("root", "bank-a", "k", "submit", 0, now - 9)).isEqualTo("validity_empty");
    assertThat(bench.add("root", "bank-a", "k", "submit", -1, 0)).isEqualTo("validity_empty");
    now = bench.next();
    created(bench.add("root", "bank-a", "k", "submit", now + 5 * SECOND, now + 10 * SECOND));
    assertThat(bench.account("k", 1, 0)).isEqualTo("submitter_not_authorised");
    bench.clock = now + 5 * SECOND;
    created(bench.account("k", 1, 0));
    bench.clock = now + 10 * SECOND;
    assertThat(bench.account("k", 2, 0)).isEqualTo("submitter_not_authorised");
  }

  @Test
  void aRotationEndsTheOldKeyWhenItSays() {
    created(bench.ledgerOf("root"));
    created(bench.add("a-admin", "bank-a", "old", "submit"));
    long until = bench.next() + 60 * SECOND;
    created(bench.rotate("a-admin", "bank-a", "old", "new", "submit", until));
    assertThat(bench.rotate("a-admin", "bank-a", "old", "new", "submit", until))
        .isEqualTo("exists");
    assertThat(bench.rotate("a-admin", "bank-a", "old", "newer", "submit", 0))
        .isEqualTo("key_already_revoked");
    assertThat(bench.rotate("a-admin", "bank-a", "none", "newer", "submit", 0))
        .isEqualTo("key_not_found");
    created(bench.account("old", 1, 0));
    created(bench.account("new", 2, 0));
    bench.clock = until;
    assertThat(bench.account("old", 3, 0)).isEqualTo("submitter_not_authorised");
    created(bench.account("new", 3, 0));
    assertThat(bench.ledger.reads().members().key(MemberBench.keyId("old")).get().replaced())
        .isTrue();
  }

  @Test
  void aRevocationHoldsFromItsRecordOn() {
    created(bench.ledgerOf("root"));
    created(bench.add("a-admin", "bank-a", "k", "submit"));
    created(bench.account("k", 1, 0));
    created(bench.revoke("a-admin", "bank-a", "k", 0));
    assertThat(bench.account("k", 2, 0)).isEqualTo("submitter_not_authorised");
    assertThat(bench.revoke("a-admin", "bank-a", "k", 0)).isEqualTo("exists");
    assertThat(bench.revoke("a-admin", "bank-a", "k", bench.next() + SECOND))
        .isEqualTo("key_already_revoked");
  }

  @Test
  void aRevocationCanBeMovedForwardOnly() {
    created(bench.ledgerOf("root"));
    created(bench.add("a-admin", "bank-a", "k", "submit"));
    long later = bench.next() + 60 * SECOND;
    created(bench.revoke("a-admin", "bank-a", "k", later));
    created(bench.account("k", 1, 0));
    assertThat(bench.revoke("a-admin", "bank-a", "k", later)).isEqualTo("exists");
    assertThat(bench.revoke("a-admin", "bank-a", "k", later + 1)).isEqualTo("key_already_revoked");
    assertThat(bench.revoke("a-admin", "bank-a", "k", 5)).isEqualTo("validity_empty");
    created(bench.revoke("a-admin", "bank-a", "k", 0));
    assertThat(bench.account("k", 2, 0)).isEqualTo("submitter_not_authorised");
  }

  @Test
  void theLastOperatorCannotBeShutOut() {
    assertThat(bench.revoke("root", "house", "root", 0)).isEqualTo("last_operator_key");
    assertThat(bench.rotate("root", "house", "root", "k", "submit", 0))
        .isEqualTo("last_operator_key");
    created(bench.rotate("root", "house", "root", "root2", "operator", 0));
    assertThat(bench.revoke("root", "house", "root2", 0)).isEqualTo("submitter_not_authorised");
    created(bench.add("root2", "house", "root3", "operator"));
    created(bench.revoke("root2", "house", "root3", 0));
    assertThat(bench.revoke("root2", "house", "root2", 0)).isEqualTo("last_operator_key");
  }

  @Test
  void anOperatorsKeyIsReplacedWithoutAGapOnly() {
    long soon = bench.next() + 60 * SECOND;
    byte[] row = MemberBench.adding(KeyAction.ROTATE, "house", "k", "operator");
    KeyRequest.brings(row, 0, KeyType.ED25519, Roles.OPERATOR, soon, 0);
    for (long until : new long[] {0, soon - 1}) {
      KeyRequest.replaces(row, 0, MemberBench.keyId("root"), until);
      assertThat(bench.key(row, MemberBench.publicKey("k"), null, "root"))
          .isEqualTo("last_operator_key");
    }
    KeyRequest.replaces(row, 0, MemberBench.keyId("root"), soon);
    created(bench.key(row, MemberBench.publicKey("k"), null, "root"));
    bench.clock = soon;
    created(bench.participant("k", "bank-b", ALL, 0, 1));
  }

  @Test
  void operatorsKeysDoNotAllEndLater() {
    created(bench.add("root", "house", "root2", "operator"));
    long later = bench.next() + 60 * SECOND;
    created(bench.revoke("root", "house", "root", later));
    assertThat(bench.revoke("root", "house", "root2", later)).isEqualTo("last_operator_key");
    assertThat(bench.revoke("root", "house", "root2", later + SECOND))
        .isEqualTo("last_operator_key");
    created(bench.add("root", "house", "root3", "operator", later, 0));
    created(bench.revoke("root", "house", "root2", later));
    bench.clock = later;
    created(bench.participant("root3", "bank-b", ALL, 0, 1));
  }

  @Test
  void anOperatorsStolenKeyCanBeRevokedThoughTheOthersWillExpire() {
    long year = bench.next() + 1_000 * SECOND;
    created(bench.add("root", "house", "stolen", "operator", 0, year));
    created(bench.add("root", "house", "yearly", "operator", 0, year));
    assertThat(bench.revoke("root", "house", "root", 0)).isEqualTo("last_operator_key");
    created(bench.revoke("root", "house", "stolen", 0));
  }

  @Test
  void aStoredChangeThatShutTheOperatorsOutIsReadAsItStands() {
    created(bench.add("root", "house", "k", "submit"));
    created(bench.revoke("root", "house", "k", 0));
    MemberBench.Sealed revocation = bench.batches.get(bench.batches.size() - 1);
    byte[] row = revocation.records().clone();
    long timestamp = KeyRequest.timestamp(row, 0);
    KeyRequest.begin(row, 0, KeyAction.REVOKE, MemberBench.keyId("root"), "house");
    KeyRequest.timestamp(row, 0, timestamp);
    Ledger again = new Ledger(LedgerLimits.defaults(), new Harness.NoLookup());
    for (MemberBench.Sealed sealed : bench.batches) {
      byte[] records = sealed.equals(revocation) ? row : sealed.records();
      again.replay(
          sealed.timestamp(),
          sealed.first(),
          records,
          0,
          sealed.count(),
          sealed.names(),
          new ApplyOutput());
    }
    assertThat(again.reads().members().key(MemberBench.keyId("root")).get().revoked()).isTrue();
  }

  @Test
  void aRowIsJudgedWithThePowersThatEarlierRowsLeft() {
    // One body revokes the submitting key and then uses it.
    byte[] two = new byte[256];
    KeyRequest.begin(two, 0, KeyAction.REVOKE, MemberBench.keyId("a-admin"), "bank-a");
    byte[] adding = MemberBench.adding(KeyAction.ADD, "bank-a", "k", "submit");
    System.arraycopy(adding, 0, two, 128, 128);
    int key = bench.keyNumber("a-admin");
    bench.batch(2, () -> bench.ledger.applyKeys(two, 0, 2, Names.EMPTY, key));
    assertThat(bench.out.results()[0]).isZero();
    assertThat(bench.out.results()[1]).isEqualTo(KeyResult.SUBMITTER_NOT_AUTHORISED.number());
  }

  /** Keys are never removed, and all participants share one store. */
  @Tag("ci")
  @Test
  void aParticipantDoesNotUseUpTheKeysOfAll() {
    created(bench.participant("root", "bank-a", ALL, 1, 2));
    created(bench.add("root", "bank-a", "officer", "officer"));
    int own = MemberLimits.KEYS_OF_PARTICIPANT_MAX - MemberLimits.KEYS_FOR_RECOVERIES;
    assertThat(bench.addAll("a-admin", "bank-a", own)).isEqualTo(own - 2);
    assertThat(bench.rotate("a-admin", "bank-a", "a-admin", "k", "admin", 0))
        .isEqualTo("too_many_keys");
    created(bench.add("root", "house", "h-submit", "submit"));
    created(bench.add("root", "bank-a", "from-root", "read"));
    created(bench.recover("a-admin", "bank-a", "recovered", "admin", "officer"));
    created(bench.revoke("recovered", "bank-a", "recovered", bench.next() + SECOND));
  }
}
