package io.tallystick.cards.scheme.ledger;

import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Settled;
import java.util.Map;

/** Codes of transfers other than the amounts of records, which {@link Kind} lists. */
public final class Code {
  public static final int INTERCHANGE = Codes.CARD_INTERCHANGE;
  public static final int SCHEME_FEE = Codes.CARD_SCHEME_FEE;
  public static final int HOLD = Codes.CARD_HOLD;
  public static final int CARD_STATE = Codes.CARD_STATE;
  public static final int CARD_FUNDING = Codes.CARD_FUNDING;
  public static final int MESSAGE = Codes.CARD_MESSAGE;

  /** The part of a presentment that no hold covers; 0 if there is none. */
  public static final int CHARGE = Codes.CARD_CHARGE;

  public static final int CREDIT = Codes.CARD_CREDIT;
  public static final int REPAYMENT = Codes.CARD_REPAYMENT;
  public static final int CARD_LOAD = Codes.CARD_LOAD;

  public static final int WRONG_EXPIRY = Codes.CARD_WRONG_EXPIRY;

  /** The wrong expiry dates of a card no longer count. */
  public static final int LOCK_OUT_LIFTED = Codes.CARD_LOCK_OUT_LIFTED;

  public static final int MARK = Codes.CARD_MARK;
  public static final int WINDOW_STATE = Codes.CARD_WINDOW_STATE;
  public static final int FILE_TAKEN = Codes.CARD_FILE_TAKEN;

  /** Puts a table in force. */
  public static final int TABLE = Codes.CARD_TABLE;

  /** A part of a table's text. */
  public static final int TABLE_PART = Codes.CARD_TABLE_PART;

  /** A part of a window's nets. */
  public static final int NETS = Codes.CARD_NETS;

  /** The debit of {@code control}, which requests an approval. */
  public static final int CONTROL = Codes.CARD_CONTROL;

  /** A list of the windows that were open at a time, or a part of it. */
  public static final int OPEN_WINDOWS = Codes.CARD_OPEN_WINDOWS;

  /** A file was cleared completely. */
  public static final int FILE_FINISHED = Codes.CARD_FILE_FINISHED;

  public static final int SETTLEMENT = Codes.CARD_SETTLEMENT;
  public static final int COLLATERAL_DRAWN = Codes.CARD_COLLATERAL_DRAWN;
  public static final int PAY_IN = Codes.CARD_PAY_IN;
  public static final int PAY_OUT = Codes.CARD_PAY_OUT;
  public static final int CORRECTION = Codes.CARD_CORRECTION;
  public static final int CHARGEBACK = Codes.CARD_CHARGEBACK;
  public static final int REPRESENTMENT = Codes.CARD_REPRESENTMENT;
  public static final int PRE_ARBITRATION = Codes.CARD_PRE_ARBITRATION;
  public static final int ARBITRATION = Codes.CARD_ARBITRATION;
  public static final int ACCEPTANCE = Codes.CARD_ACCEPTANCE;

  /** Interchange that a step of a dispute returns, or takes back. */
  public static final int DISPUTE_INTERCHANGE = Codes.CARD_DISPUTE_INTERCHANGE;

  public static final int DISPUTE_FEE = Codes.CARD_DISPUTE_FEE;

  /** A moment of the table {@code closes} has had its close. */
  public static final int SCHEDULED_CLOSE = Codes.CARD_SCHEDULED_CLOSE;

  /** A numbered step among the disputes of a sale. */
  public static final int DISPUTE_STEP = Codes.CARD_DISPUTE_STEP;

  /** Takes an id: that of a dispute record's line, or of a disputed sale's reversal. */
  public static final int DISPUTE_MARK = Codes.CARD_DISPUTE_MARK;

  /** Fixes the amount of an automatic pay-out. */
  public static final int PAY_OUT_DUE = Codes.CARD_PAY_OUT_DUE;

  /** The automatic pay-outs of a settlement are fixed. */
  public static final int PAY_OUTS_FIXED = Codes.CARD_PAY_OUTS_FIXED;

  /** An automatic pay-out was ordered, or never will be. */
  public static final int PAY_OUT_ENDED = Codes.CARD_PAY_OUT_ENDED;

  /** Numbers the chains of refunds or of earlier sales, or stores the decision on a record. */
  public static final int REFUND_MARK = Codes.CARD_REFUND_MARK;

  /** The sum of the refunds that name a sale, after a change. */
  public static final int REFUND_TOTAL = Codes.CARD_REFUND_TOTAL;

  /** A suspension has stopped a sale, which two people can admit. */
  public static final int SALE_REFERRED = Codes.CARD_SALE_REFERRED;

  /** The totals of a file's referred sales. */
  public static final int FILE_REFERRED = Codes.CARD_FILE_REFERRED;

  /** Two people have admitted a file's referred sales. */
  public static final int SALES_ADMITTED = Codes.CARD_SALES_ADMITTED;

  /** Two people have reversed or kept the unbacked transfer in {@code user_data_128}. */
  public static final int RESOLVED = Codes.CARD_RESOLVED;

  /** A record has cleared although the ledger refused its charge or credit on the card. */
  public static final int UNBOOKED = Codes.CARD_UNBOOKED;

  /** {@code user_data_128} is the check value of the network's token key. */
  public static final int TOKEN_KEY = Codes.CARD_TOKEN_KEY;

  /** How a sale compares with its routed authorisation. */
  public static final int ROUTED_MATCH = Codes.CARD_ROUTED_MATCH;

  /** Two people have dropped messages that an issuer was owed. */
  public static final int OWED_DROPPED = Codes.CARD_OWED_DROPPED;

  /** A member is suspended or reinstated. */
  public static final int SUSPENSION = Codes.CARD_SUSPENSION;

  /** The network pays a member's net and gets a claim on it, or is repaid. */
  public static final int COVERED_DEBT = Codes.CARD_COVERED_DEBT;

  /** The network bears a member's debt. */
  public static final int WRITE_OFF = Codes.CARD_WRITE_OFF;

  /** Two people have approved a return of collateral, which is then paid out. */
  public static final int COLLATERAL_RETURNED = Codes.CARD_COLLATERAL_RETURNED;

  /** A settled net begins or ceases to wait for its automatic pay-out. */
  public static final int NET_WITHHELD = Codes.CARD_NET_WITHHELD;

  private static final Map<Integer, String> NAMES =
      Map.ofEntries(
          Map.entry(INTERCHANGE, "INTERCHANGE"),
          Map.entry(SCHEME_FEE, "SCHEME_FEE"),
          Map.entry(HOLD, "HOLD"),
          Map.entry(CARD_STATE, "CARD_STATE"),
          Map.entry(CARD_FUNDING, "CARD_FUNDING"),
          Map.entry(MESSAGE, "MESSAGE"),
          Map.entry(CHARGE, "CHARGE"),
          Map.entry(CREDIT, "CREDIT"),
          Map.entry(REPAYMENT, "REPAYMENT"),
          Map.entry(CARD_LOAD, "CARD_LOAD"),
          Map.entry(WRONG_EXPIRY, "WRONG_EXPIRY"),
          Map.entry(LOCK_OUT_LIFTED, "LOCK_OUT_LIFTED"),
          Map.entry(MARK, "MARK"),
          Map.entry(WINDOW_STATE, "WINDOW_STATE"),
          Map.entry(FILE_TAKEN, "FILE_TAKEN"),
          Map.entry(TABLE, "TABLE"),
          Map.entry(TABLE_PART, "TABLE_PART"),
          Map.entry(NETS, "NETS"),
          Map.entry(CONTROL, "CONTROL"),
          Map.entry(OPEN_WINDOWS, "OPEN_WINDOWS"),
          Map.entry(FILE_FINISHED, "FILE_FINISHED"),
          Map.entry(SETTLEMENT, "SETTLEMENT"),
          Map.entry(COLLATERAL_DRAWN, "COLLATERAL_DRAWN"),
          Map.entry(PAY_IN, "PAY_IN"),
          Map.entry(PAY_OUT, "PAY_OUT"),
          Map.entry(CORRECTION, "CORRECTION"),
          Map.entry(CHARGEBACK, "CHARGEBACK"),
          Map.entry(REPRESENTMENT, "REPRESENTMENT"),
          Map.entry(PRE_ARBITRATION, "PRE_ARBITRATION"),
          Map.entry(ARBITRATION, "ARBITRATION"),
          Map.entry(ACCEPTANCE, "ACCEPTANCE"),
          Map.entry(DISPUTE_INTERCHANGE, "DISPUTE_INTERCHANGE"),
          Map.entry(DISPUTE_FEE, "DISPUTE_FEE"),
          Map.entry(SCHEDULED_CLOSE, "SCHEDULED_CLOSE"),
          Map.entry(DISPUTE_STEP, "DISPUTE_STEP"),
          Map.entry(DISPUTE_MARK, "DISPUTE_MARK"),
          Map.entry(REFUND_MARK, "REFUND_MARK"),
          Map.entry(REFUND_TOTAL, "REFUND_TOTAL"),
          Map.entry(SALE_REFERRED, "SALE_REFERRED"),
          Map.entry(FILE_REFERRED, "FILE_REFERRED"),
          Map.entry(SALES_ADMITTED, "SALES_ADMITTED"),
          Map.entry(RESOLVED, "RESOLVED"),
          Map.entry(UNBOOKED, "UNBOOKED"),
          Map.entry(TOKEN_KEY, "TOKEN_KEY"),
          Map.entry(ROUTED_MATCH, "ROUTED_MATCH"),
          Map.entry(OWED_DROPPED, "OWED_DROPPED"),
          Map.entry(NET_WITHHELD, "NET_WITHHELD"),
          Map.entry(SUSPENSION, "SUSPENSION"),
          Map.entry(COVERED_DEBT, "COVERED_DEBT"),
          Map.entry(WRITE_OFF, "WRITE_OFF"),
          Map.entry(COLLATERAL_RETURNED, "COLLATERAL_RETURNED"),
          Map.entry(PAY_OUT_DUE, "PAY_OUT_DUE"),
          Map.entry(PAY_OUTS_FIXED, "PAY_OUTS_FIXED"),
          Map.entry(PAY_OUT_ENDED, "PAY_OUT_ENDED"));

  private Code() {}

  /** Selects those of card clearing and its settlement banks among the programs' transfers. */
  public static boolean isOurs(Settled settled) {
    return name(settled.code()) != null || Codes.isOfBanks(settled.code());
  }

  /** The name of a code as statements show it; null for codes of other programs. */
  public static String name(int code) {
    return Kind.ofCode(code).map(Kind::name).orElseGet(() -> NAMES.get(code));
  }
}
