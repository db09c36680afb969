package io.tallystick.gatling.transfer;

import com.fasterxml.jackson.databind.node.TextNode;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes transfers as a JSON array. Only notes need escaping: all other texts are digits or fixed
 * names.
 */
final class JsonTransfers {
  private static final int ROW_CHARS = 220;

  private JsonTransfers() {}

  static byte[] encode(List<Transfer> transfers) {
    StringBuilder text = new StringBuilder(transfers.size() * ROW_CHARS);
    char before = '[';
    for (Transfer transfer : transfers) {
      text.append(before);
      add(text, transfer);
      before = ',';
    }
    return text.append(']').toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void add(StringBuilder text, Transfer transfer) {
    text.append("{\"id\":\"").append(transfer.id().text()).append('"');
    if (transfer.pendingId().equals(TransferId.NONE)) {
      if (transfer.details().isPresent()) {
        addDetails(text, transfer.details().get());
      } else {
        text.append(",\"debit_account_id\":\"").append(transfer.debitAccount());
        text.append("\",\"credit_account_id\":\"").append(transfer.creditAccount()).append('"');
      }
      text.append(",\"ledger\":").append(Integer.toUnsignedString(transfer.ledger()));
      text.append(",\"code\":").append(transfer.code());
    } else {
      text.append(",\"pending_id\":\"").append(transfer.pendingId().text()).append('"');
      transfer.details().ifPresent(details -> addUserData(text, details));
    }
    // A void without an amount releases the whole hold. Every other row has an amount.
    if (!transfer.has(TransferFlag.VOID_PENDING_TRANSFER)) {
      text.append(",\"amount\":\"").append(transfer.amount()).append('"');
    }
    if (transfer.timeoutSeconds() > 0) {
      text.append(",\"timeout\":").append(transfer.timeoutSeconds());
    }
    addFlags(text, transfer);
    text.append('}');
  }

  private static void addDetails(StringBuilder text, Details details) {
    text.append(",\"debit_account_id\":\"").append(details.debit().toHex());
    text.append("\",\"credit_account_id\":\"").append(details.credit().toHex()).append('"');
    addUserData(text, details);
  }

  private static void addUserData(StringBuilder text, Details details) {
    if (!details.userData128().equals(Id.ZERO)) {
      text.append(",\"user_data_128\":\"").append(details.userData128().toDecimal()).append('"');
    }
    if (details.userData64() != 0) {
      text.append(",\"user_data_64\":\"");
      text.append(Long.toUnsignedString(details.userData64())).append('"');
    }
    if (details.userData32() != 0) {
      text.append(",\"user_data_32\":").append(Integer.toUnsignedString(details.userData32()));
    }
    if (!details.note().isEmpty()) {
      text.append(",\"note\":").append(TextNode.valueOf(details.note()));
    }
  }

  private static void addFlags(StringBuilder text, Transfer transfer) {
    if (transfer.flags() == 0) {
      return;
    }
    text.append(",\"flags\":");
    char before = '[';
    for (String name : TransferFlags.names(transfer.flags())) {
      text.append(before).append('"').append(name).append('"');
      before = ',';
    }
    text.append(']');
  }
}
