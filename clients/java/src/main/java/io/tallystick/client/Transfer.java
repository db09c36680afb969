package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.error.ProtocolError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A transfer from one account to another, made by {@link #withId(String)}:
 *
 * <pre>{@code
 * Transfer payment =
 *     Transfer.withId("invoice-4711")
 *         .debit("customer:1")
 *         .credit("nostro:YZ")
 *         .amount(12_50)
 *         .ledger("EUR")
 *         .code(1)
 *         .build();
 * }</pre>
 *
 * @param id takes effect once, for ever
 * @param debitAccount the debited account; null if a post or void inherits it
 * @param creditAccount the credited account; null if a post or void inherits it
 * @param amount minor units, 0 to 2^63-1, or {@link #NO_AMOUNT}
 * @param ledger the ledger's code or number, such as {@code EUR}; null if inherited
 * @param code the kind of transfer, 1 to 65535; 0 if inherited
 * @param flagBits see {@link #flags()}
 * @param pendingId the pending transfer that it posts or voids, or {@link TransferId#NONE}
 * @param timeoutSeconds until a pending transfer expires; 0 for never
 * @param userData numbers stored with it
 * @param note text stored with it; empty for none
 * @param escrow the agent or condition of a hold, or the fulfilment of a post
 */
public record Transfer(
    TransferId id,
    String debitAccount,
    String creditAccount,
    long amount,
    String ledger,
    int code,
    int flagBits,
    TransferId pendingId,
    int timeoutSeconds,
    UserData userData,
    String note,
    EscrowTerms escrow)
    implements JsonRecord {
  /** Means that the transfer names no amount. */
  public static final long NO_AMOUNT = -1;

  /** Begins a transfer with an id of any form that {@link TransferId#of(String)} reads. */
  public static Builder withId(String id) {
    return withId(TransferId.of(id));
  }

  /** Begins a transfer. */
  public static Builder withId(TransferId id) {
    return new Builder(id);
  }

  /** Begins a transfer with the same values. */
  public Builder toBuilder() {
    return toBuilder(id);
  }

  /** Begins a transfer with the same values under another id. */
  public Builder toBuilder(TransferId other) {
    return new Builder(other)
        .debit(debitAccount)
        .credit(creditAccount)
        .amountOrNone(amount)
        .ledger(ledger)
        .code(code)
        .flagBits(flagBits)
        .pendingId(pendingId)
        .timeoutSeconds(timeoutSeconds)
        .userData(userData)
        .note(note)
        .escrow(escrow);
  }

  /** A copy of its flags. */
  public Set<TransferFlag> flags() {
    return TransferFlag.of(flagBits);
  }

  /** Whether it settles only together with the next transfer of the list. */
  public boolean isLinked() {
    return (flagBits & TransferFlags.LINKED) != 0;
  }

  /**
   * Bytes of {@link LedgerClient#TEXT_BYTES_MAX} that its name, note and fulfilment use in a list
   * of either format.
   */
  public int textBytes() {
    int idBytes = id.name() == null ? TransferId.TEXT_BYTES_MAX : Id.nameBytes(id.name());
    int noteBytes = note.isEmpty() ? 0 : RecordsBody.ITEM_BYTES + Id.nameBytes(note);
    int secretBytes =
        escrow.fulfilment().isEmpty() ? 0 : RecordsBody.ITEM_BYTES + Escrows.CONDITION_BYTES;
    return RecordsBody.ITEM_BYTES + idBytes + noteBytes + secretBytes;
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().all(Json.onlyRow(TransferJson.transfers(List.of(this))));
  }

  /** Builds a transfer. Not thread-safe. */
  public static final class Builder {
    private final TransferId id;
    private String debitAccount;
    private String creditAccount;
    private long amount = NO_AMOUNT;
    private String ledger;
    private int code;
    private int flags;
    private TransferId pendingId = TransferId.NONE;
    private int timeoutSeconds;
    private UserData userData = UserData.NONE;
    private String note = "";
    private EscrowTerms escrow = EscrowTerms.NONE;

    private Builder(TransferId id) {
      this.id = id;
    }

    /** Sets the account to debit. */
    public Builder debit(String account) {
      debitAccount = account;
      return this;
    }

    /** Sets the account to credit. */
    public Builder credit(String account) {
      creditAccount = account;
      return this;
    }

    /**
     * Sets the amount.
     *
     * @param minorUnits 0 to 2^63-1, such as 1250 for 12.50 EUR. A post without an amount moves the
     *     whole hold
     */
    public Builder amount(long minorUnits) {
      if (minorUnits < 0) {
        throw invalid("amount", minorUnits, "must not be negative");
      }
      amount = minorUnits;
      return this;
    }

    /** Sets the ledger of both accounts, by a code such as {@code EUR} or by number. */
    public Builder ledger(String codeOrNumber) {
      ledger = codeOrNumber;
      return this;
    }

    /** Sets the kind of transfer, 1 to 65535; its meaning is up to you. */
    public Builder code(int kind) {
      code = kind;
      return this;
    }

    /** Adds a flag. */
    public Builder flag(TransferFlag flag) {
      flags |= flag.bit();
      return this;
    }

    /** Links it with the next transfer of the list: both settle or neither. */
    public Builder linked() {
      return flag(TransferFlag.LINKED);
    }

    /**
     * Holds the amount instead of moving it.
     *
     * @param timeout whole seconds after which the hold expires; zero for never
     */
    public Builder pending(Duration timeout) {
      if (timeout.isNegative() || timeout.compareTo(Duration.ofSeconds(Integer.MAX_VALUE)) > 0) {
        throw invalid("timeout", timeout, "must be from 0 to " + Integer.MAX_VALUE + " seconds");
      }
      // Rounded up: less than a second would otherwise become 0, a hold that never expires.
      timeoutSeconds = (int) timeout.toSeconds() + (timeout.getNano() > 0 ? 1 : 0);
      return flag(TransferFlag.PENDING);
    }

    /**
     * Makes a {@linkplain #pending hold} with a timeout an escrow: the payer cannot end it, and the
     * owner of this account decides; see {@link EscrowAgent}.
     */
    public Builder agent(String account) {
      return escrow(
          new EscrowTerms(
              Arguments.text("agent", account), escrow.condition(), escrow.fulfilment()));
    }

    /**
     * Makes a {@linkplain #pending hold} with a timeout a hash lock: the payer cannot end it, and
     * the payee posts it with the fulfilment. It takes the place of the 128 bits of user data.
     *
     * @param sha256 64 hex digits; see {@link EscrowTerms#conditionOf}
     */
    public Builder condition(String sha256) {
      return escrow(
          new EscrowTerms(
              escrow.agent(), Arguments.text("condition", sha256), escrow.fulfilment()));
    }

    /** Adds the secret, 64 hex digits, to the post of a hash lock. */
    public Builder fulfilment(String secret) {
      return escrow(new EscrowTerms(escrow.agent(), escrow.condition(), secret));
    }

    Builder escrow(EscrowTerms terms) {
      escrow = terms;
      return this;
    }

    /** Posts a pending transfer: all of it, or {@link #amount(long)}. */
    public Builder posts(TransferId pending) {
      pendingId = pending;
      return flag(TransferFlag.POST_PENDING_TRANSFER);
    }

    /** Releases a pending transfer. */
    public Builder voids(TransferId pending) {
      pendingId = pending;
      return flag(TransferFlag.VOID_PENDING_TRANSFER);
    }

    /** Stores numbers with it, for queries. */
    public Builder userData(UserData numbers) {
      userData = numbers;
      return this;
    }

    /** Stores a note with it: up to 1,024 bytes of UTF-8 without control characters. */
    public Builder note(String text) {
      note = text;
      return this;
    }

    private static TallystickException invalid(String field, Object value, String rule) {
      return ProtocolError.NUMBER_OUT_OF_RANGE.field(field, value.toString(), rule);
    }

    Builder amountOrNone(long minorUnits) {
      amount = minorUnits;
      return this;
    }

    Builder flagBits(int bits) {
      flags = bits;
      return this;
    }

    /**
     * Sets only the id of the pending transfer; {@link #posts} and {@link #voids} also set the
     * flag.
     */
    public Builder pendingId(TransferId pending) {
      pendingId = pending;
      return this;
    }

    Builder timeoutSeconds(int seconds) {
      timeoutSeconds = seconds;
      return this;
    }

    /** The transfer. */
    public Transfer build() {
      return new Transfer(
          id,
          debitAccount,
          creditAccount,
          amount,
          ledger,
          code,
          flags,
          pendingId,
          timeoutSeconds,
          userData,
          note,
          escrow);
    }
  }
}
