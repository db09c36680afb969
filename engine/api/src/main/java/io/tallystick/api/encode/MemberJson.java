package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.member.KeyView;
import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.ledger.member.PositionView;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.Views.ListedMember;
import io.tallystick.settlement.Views.MemberRow;
import io.tallystick.settlement.Views.Page;
import java.io.IOException;
import java.util.List;

/** Writes participants and their keys. */
public final class MemberJson {
  private MemberJson() {}

  public static void writePage(JsonGenerator json, Page<ListedMember> page) throws IOException {
    Fields.page(
        json, "participants", page, (out, row) -> fields(out, row.participant(), row.positions()));
  }

  public static void write(JsonGenerator json, MemberRow row, long nowNanos) throws IOException {
    json.writeStartObject();
    fields(json, row.participant(), row.positions());
    Fields.objects(json, "keys", row.keys(), (out, key) -> key(out, key, nowNanos));
    json.writeEndObject();
  }

  public static void writeKeys(JsonGenerator json, MemberRow row, long nowNanos)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("participant", row.participant().code());
    Fields.objects(json, "keys", row.keys(), (out, key) -> key(out, key, nowNanos));
    json.writeEndObject();
  }

  private static void fields(
      JsonGenerator json, ParticipantView participant, List<PositionView> positions)
      throws IOException {
    json.writeStringField("code", participant.code());
    json.writeStringField("name", participant.name());
    Fields.names(json, "roles", Roles.names(participant.roles()));
    json.writeBooleanField("suspended", participant.suspended());
    json.writeNumberField("recovery_quorum", participant.quorum());
    Fields.unsigned(json, "version", participant.version());
    Fields.digits(json, "created", participant.createdAt());
    Fields.time(json, participant.changedAt());
    Fields.objects(json, "positions", positions, MemberJson::position);
  }

  private static void key(JsonGenerator json, KeyView key, long nowNanos) throws IOException {
    json.writeStringField("id", KeyIds.text(key.id()));
    json.writeStringField("type", type(key.type()));
    json.writeStringField("public_key", PublicKeyText.write(key.publicKey()));
    Fields.names(json, "roles", Roles.names(key.roles()));
    if (!key.limits().isEmpty()) {
      Fields.objects(json, "limits", key.limits(), MemberJson::limit);
    }
    json.writeStringField("state", state(key, nowNanos));
    Fields.digits(json, "valid_from", key.from());
    if (key.until() == 0) {
      json.writeNullField("valid_until");
    } else {
      Fields.digits(json, "valid_until", key.until());
    }
    Fields.time(json, key.addedAt());
  }

  private static void limit(JsonGenerator json, KeyLimit limit) throws IOException {
    json.writeStringField("kind", limit.kind().wireName());
    json.writeNumberField("code", limit.code());
    json.writeNumberField("debit_account_code", limit.debitAccountCode());
    json.writeNumberField("credit_account_code", limit.creditAccountCode());
    if (limit.ownAccounts()) {
      json.writeBooleanField("own_accounts", true);
    }
  }

  private static void position(JsonGenerator json, PositionView position) throws IOException {
    json.writeStringField("ledger", position.ledgerCode());
    json.writeNumberField("scale", position.scale());
    json.writeStringField("net_debit", position.netDebit().toString());
    if (position.cap().isPresent()) {
      Fields.digits(json, "cap", position.cap().getAsLong());
    } else {
      json.writeNullField("cap");
    }
    json.writeBooleanField("own_cap", position.isOwnCap());
    json.writeBooleanField("alarm", position.isAlarming());
  }

  private static String state(KeyView key, long nowNanos) {
    if (key.until() != 0 && nowNanos >= key.until()) {
      return key.revoked() ? "revoked" : key.replaced() ? "replaced" : "expired";
    }
    return nowNanos < key.from() && key.from() > key.addedAt() ? "not_yet_valid" : "valid";
  }

  private static String type(int number) {
    return KeyType.of(number).map(KeyType::wireName).orElse("unknown_" + number);
  }

  /** Writes the fields of a stored participant or key record. */
  static void record(JsonGenerator json, byte[] record) throws IOException {
    if (StoredRecord.type(record, 0) == RecordType.PARTICIPANT_CHANGED) {
      json.writeStringField("code", ParticipantRequest.code(record, 0));
      Fields.names(json, "roles", Roles.names(ParticipantRequest.roles(record, 0)));
      json.writeBooleanField(
          "suspended", (ParticipantRequest.flags(record, 0) & ParticipantRequest.SUSPENDED) != 0);
      json.writeNumberField("recovery_quorum", ParticipantRequest.quorum(record, 0));
      Fields.unsigned(json, "version", ParticipantRequest.version(record, 0));
      return;
    }
    json.writeStringField("participant", KeyRequest.code(record, 0));
    json.writeStringField(
        "action", KeyAction.of(KeyRequest.action(record, 0)).orElseThrow().wireName());
    json.writeStringField("id", KeyIds.text(KeyRequest.id(record, 0)));
    Fields.names(json, "roles", Roles.names(KeyRequest.roles(record, 0)));
    Id replaces = KeyRequest.replaces(record, 0);
    if (!replaces.equals(Id.ZERO)) {
      json.writeStringField("replaces", KeyIds.text(replaces));
    }
  }
}
