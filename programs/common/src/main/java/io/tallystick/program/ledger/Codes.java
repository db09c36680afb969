package io.tallystick.program.ledger;

import io.tallystick.options.lease.LeasedProgram;

/**
 * Codes of transfers of all programs. A ledger holds the transfers of several programs, so each new
 * kind takes an unused number from its program's range here. A code never changes: a retry with
 * another code would be a different transfer.
 *
 * <pre>
 * 600 to 799  card clearing
 * 800 to 859  currency desk, and 899
 * 860 to 869  liquidity queue; 860 and 861 are tables of the currency desk, too
 * 870 to 879  bilateral settlement of the currency desk
 * 900 to 919  settlement banks
 * 920 to 922  quarantine of foreign money
 * 923         evidence for approvers, of all programs
 * 924         settlement banks
 * 925 to 926  approval of imports, of all programs
 * 927         files of pay-outs, of cards and the desk
 * 928         pay-outs of all programs that a recovery has left in doubt
 * 929         snapshots of all programs
 * </pre>
 *
 * <p>860 and 861 have two meanings, distinguished by the debit account: {@code turn} for the desk,
 * {@code queue} for the queue.
 */
public final class Codes {
  // --- card clearing ---

  public static final int CARD_PRINCIPAL = 610;
  public static final int CARD_REFUND = 613;
  public static final int CARD_CASH = 614;
  public static final int CARD_INTERCHANGE = 620;
  public static final int CARD_SCHEME_FEE = 621;

  /** A hold on a card, and its post or void. */
  public static final int CARD_HOLD = 650;

  /** A card's expiry date and status; moves no money. */
  public static final int CARD_STATE = 651;

  public static final int CARD_FUNDING = 652;

  /** Takes the id of an ISO 8583 message that is not itself a hold; moves no money. */
  public static final int CARD_MESSAGE = 653;

  public static final int CARD_CHARGE = 654;
  public static final int CARD_CREDIT = 655;
  public static final int CARD_REPAYMENT = 656;

  /** A file of cards was opened or approved. */
  public static final int CARD_LOAD = 657;

  /** An acquirer has sent a wrong expiry date for a card; moves no money. */
  public static final int CARD_WRONG_EXPIRY = 658;

  public static final int CARD_MARK = 700;
  public static final int CARD_WINDOW_STATE = 701;
  public static final int CARD_FILE_TAKEN = 702;
  public static final int CARD_TABLE = 703;
  public static final int CARD_TABLE_PART = 704;
  public static final int CARD_NETS = 705;
  public static final int CARD_CONTROL = 706;
  public static final int CARD_OPEN_WINDOWS = 707;
  public static final int CARD_FILE_FINISHED = 708;
  public static final int CARD_SETTLEMENT = 720;
  public static final int CARD_COLLATERAL_DRAWN = 721;
  public static final int CARD_PAY_IN = 722;
  public static final int CARD_PAY_OUT = 723;
  public static final int CARD_CORRECTION = 730;
  public static final int CARD_CHARGEBACK = 740;
  public static final int CARD_REPRESENTMENT = 741;
  public static final int CARD_PRE_ARBITRATION = 742;

  /** The filing of an arbitration, and its decision. */
  public static final int CARD_ARBITRATION = 743;

  public static final int CARD_ACCEPTANCE = 744;
  public static final int CARD_DISPUTE_INTERCHANGE = 745;
  public static final int CARD_DISPUTE_FEE = 746;
  public static final int CARD_SCHEDULED_CLOSE = 747;
  public static final int CARD_DISPUTE_STEP = 748;
  public static final int CARD_DISPUTE_MARK = 749;
  public static final int CARD_PAY_OUT_DUE = 750;
  public static final int CARD_PAY_OUTS_FIXED = 751;
  public static final int CARD_PAY_OUT_ENDED = 752;
  public static final int CARD_REFUND_MARK = 753;
  public static final int CARD_REFUND_TOTAL = 754;
  public static final int CARD_RESOLVED = 755;
  public static final int CARD_UNBOOKED = 756;
  public static final int CARD_TOKEN_KEY = 757;
  public static final int CARD_LOCK_OUT_LIFTED = 775;
  public static final int CARD_ROUTED_MATCH = 776;
  public static final int CARD_OWED_DROPPED = 777;
  public static final int CARD_SUSPENSION = 760;
  public static final int CARD_COVERED_DEBT = 761;
  public static final int CARD_WRITE_OFF = 762;
  public static final int CARD_COLLATERAL_RETURNED = 763;
  public static final int CARD_NET_WITHHELD = 764;
  public static final int CARD_SALE_REFERRED = 765;
  public static final int CARD_FILE_REFERRED = 766;
  public static final int CARD_SALES_ADMITTED = 767;

  /** The lease of {@code cards serve}; moves no money. */
  public static final int CARD_LEASE = LeasedProgram.CARDS_CODE;

  // --- currency desk ---

  public static final int FX_LEG = 800;
  public static final int FX_LIMIT = 810;
  public static final int FX_PAY_IN = 820;
  public static final int FX_PAY_OUT = 821;
  public static final int FX_DEFAULT_ORDER = 830;
  public static final int FX_DEFAULT_APPROVAL = 831;
  public static final int FX_DEFAULT_RECORD = 832;
  public static final int FX_DEFAULT_DEBT = 833;
  public static final int FX_COVER = 834;
  public static final int FX_LOSS_SHARE = 835;
  public static final int FX_RECOVERY = 836;
  public static final int FX_SHARES_SHOWN = 837;
  public static final int FX_NOSTRO = 838;
  public static final int FX_LATE_TRADE = 842;
  public static final int FX_ADMISSION = 843;
  public static final int FX_ADVANCE = 845;

  /** An execution report that the desk has refused, and the end of its task; moves no money. */
  public static final int FX_REPORT_REFUSED = 846;

  /** The lease of {@code fx serve}; moves no money. */
  public static final int FX_LEASE = LeasedProgram.FX_CODE;

  /** A task of a FIX session that connects out, or its remedy; moves no money. */
  public static final int FX_SESSION = 848;

  public static final int FX_TRADE = 850;
  public static final int FX_MATCH = 851;
  public static final int FX_END = 852;
  public static final int FX_UTI = 853;

  /** A copy of the desk's snapshot; moves nothing. */
  public static final int FX_SNAPSHOT = 854;

  public static final int FX_SNAPSHOT_PART = 855;

  /** The capture of a trade that replaces another. */
  public static final int FX_REPLACEMENT = 856;

  /** Orders the banks' requests to cancel or replace one matched trade. */
  public static final int FX_REQUEST = 857;

  /** A further reference of a trade, such as that of its cancellation. */
  public static final int FX_REFERENCE = 858;

  /** The claim of an execution by a trade that was reported over FIX. */
  public static final int FX_EXECUTION = 859;

  /** Also {@link #QUEUE_ENTERED}. */
  public static final int FX_TABLES = 860;

  /** Also {@link #QUEUE_STEP}. */
  public static final int FX_TABLE_PART = 861;

  /** A record of a bank's own desk, such as a fixing or its agreement; moves no money. */
  public static final int FX_BILATERAL = 870;

  public static final int FX_PAYABLE = 871;
  public static final int FX_RECEIVABLE = 872;
  public static final int FX_WRITE_OFF = 873;

  public static final int FX_TURN = 899;

  // --- liquidity queue ---

  public static final int QUEUE_ENTERED = 860;
  public static final int QUEUE_STEP = 861;
  public static final int QUEUE_PAID = 862;
  public static final int QUEUE_ADVANCE = 863;
  public static final int QUEUE_ADVANCE_BACK = 864;
  public static final int QUEUE_LEVEL = 865;
  public static final int QUEUE_RUN = 866;
  public static final int QUEUE_PAY_IN = 867;
  public static final int QUEUE_PAY_OUT = 868;
  public static final int QUEUE_CONTROL = 869;

  // --- settlement banks ---

  /** A bank's reference of a payment; moves no money. */
  public static final int BANK_REFERENCE = 900;

  public static final int BANK_ENTRY = 901;

  /** A payment order for approval by two people; moves no money. */
  public static final int BANK_ORDER = 902;

  public static final int BANK_STATE = 903;

  /** Returned money of a payment order. */
  public static final int BANK_BACK = 904;

  public static final int BANK_STATEMENT = 905;

  /** Two people end an open item. */
  public static final int BANK_ASSIGNED = 906;

  /** Orders the loads of a nostro account; moves no money. */
  public static final int BANK_TURN = 907;

  /** A further report of a payment; moves no money. */
  public static final int BANK_REPEAT = 908;

  /** A payment is booked elsewhere than before. */
  public static final int BANK_MOVE = 909;

  /** A payment's money enters or leaves suspense, a member's account or the network's. */
  public static final int BANK_MONEY = 910;

  /** A statement, a dispute about one, or a decision; moves no money. */
  public static final int BANK_RECORD = 911;

  /** A part of a statement's page that waits for the other pages; moves no money. */
  public static final int BANK_PAGE = 912;

  /** A later step of a payment order; moves no money. */
  public static final int BANK_ORDER_STEP = 913;

  /** A payment order that waits for approval; moves no money. */
  public static final int BANK_ORDER_REQUEST = 914;

  /** Numbers the payment orders from one account; moves no money. */
  public static final int BANK_ORDER_TURN = 915;

  public static final int BANK_ORDER_WITHDRAWN = 916;

  /** A member's debt arises or is repaid. */
  public static final int BANK_DEBT = 917;

  /** A change of the table {@code nostros} for approval, or a program's claim to a bank account. */
  public static final int BANK_NOSTROS = 918;

  /** A credit waits for its value date, or stops waiting. */
  public static final int BANK_FORWARD = 919;

  // --- quarantine ---

  /** Removes an account's foreign transfers up to the time in {@code user_data_64}. */
  public static final int QUARANTINE = 920;

  /** Foreign money that was spent becomes a debt, or a bank of the queue repays that debt. */
  public static final int QUARANTINE_DEBT = 921;

  public static final int QUARANTINE_CONTROL = 922;

  /** Evidence in a request for approval; moves no money. */
  public static final int EVIDENCE = 923;

  /** Takes the id of a requested credit that another has replaced; moves no money. */
  public static final int BANK_SUPERSEDED = 924;

  /** The arguments or the end of an {@link #IMPORT_REQUEST}; moves no money. */
  public static final int IMPORT_APPROVAL = 925;

  /** The approval of changed tables or of a file; moves no money. */
  public static final int IMPORT_REQUEST = 926;

  /** The file of a booked pay-out is due, or has been written; moves no money. */
  public static final int PAY_OUT_FILE = 927;

  /** Begins the note of a {@link #PAY_OUT_FILE} that records the file as written. */
  public static final String FILE_WRITTEN_PREFIX = "file written ";

  /** A fact or a decision about a pay-out after a recovery; moves no money. */
  public static final int FORGOTTEN_PAY_OUT = 928;

  /** Vouches for a snapshot file with the digest in {@code user_data_128}; moves nothing. */
  public static final int SNAPSHOT_ANCHOR = 929;

  private static final int FIRST = 600;
  private static final int LAST = 929;

  private Codes() {}

  /** Whether a code is in the range of any program. */
  public static boolean isOfPrograms(int code) {
    return code >= FIRST && code <= LAST;
  }

  /** Whether every program finds such a transfer by its id or code. None has it in its feed. */
  public static boolean isShared(int code) {
    return code == SNAPSHOT_ANCHOR
        || code == IMPORT_APPROVAL
        || code == IMPORT_REQUEST
        || isOfLease(code);
  }

  public static boolean isOfLease(int code) {
    return code == CARD_LEASE || code == FX_LEASE;
  }

  /** Whether a code is used on {@link CardholderAccounts}. */
  public static boolean isOfCardholders(int code) {
    return (code >= CARD_HOLD && code <= CARD_LOAD) || code == CARD_OWED_DROPPED;
  }

  /** Whether a transfer concerns settlement banks. Each program has its own ids and accounts. */
  public static boolean isOfBanks(int code) {
    return (code >= BANK_REFERENCE && code <= BANK_FORWARD)
        || code == BANK_SUPERSEDED
        || code == PAY_OUT_FILE
        || code == FORGOTTEN_PAY_OUT;
  }
}
