package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A deliberate defect between the programs and the ledger, with the check that must find it. */
enum Defect {
  /** The bank's balance looks higher than it is, so orders overdraw the account. */
  CASH_IS_OVERSTATED(Check.CASH_IS_THERE, 5) {
    @Override
    Balances read(String account, Balances real) {
      return account.matches("(fx|cards)-(bank|network):.*")
          ? new Balances(0, 0, 0, 1L << 40)
          : real;
    }
  },
  /** The desk's nostro position stays as it is after a pay-out. */
  PAY_OUTS_LEAVE_THE_POSITION(Check.CASH_IS_THERE, 1) {
    @Override
    Posting write(Posting row) {
      return row.movement().debit().startsWith("nostro:") ? withAmount(row, 0) : row;
    }
  },
  /** The collateral that a member pays in is credited to another. */
  CREDIT_GOES_ASTRAY(Check.CREDITED_ONCE, 1) {
    @Override
    Posting write(Posting row) {
      Movement money = row.movement();
      return money.credit().startsWith("col:")
          ? moving(row, new Movement(money.debit(), "col:A:EUR", money.amount(), money.ledger()))
          : row;
    }
  },
  /** A suspension pays a cent of the bank's balance in the queue out. */
  QUEUE_PAYS_THE_DEFAULTER(Check.NO_DEFAULTER_IS_PAID, 3) {
    @Override
    void after(Posting row, InMemoryLedger ledger) {
      if (row.code() == Codes.FX_DEFAULT_RECORD && row.note().startsWith("suspended ")) {
        String account = row.note().split(" ", -1)[1] + ":CHF";
        Movement money = new Movement("pay:" + account, "ext:" + account, 1, "CHF");
        ledger
            .submit(
                List.of(Posting.of(new KeyedIds("defect").of(account), Codes.QUEUE_PAY_OUT, money)))
            .join();
      }
    }
  },
  /** A bank that has no trades bears every loss. */
  PROVIDER_BEARS_THE_LOSS(Check.NO_BYSTANDER_LOSES, 10) {
    @Override
    Posting write(Posting row) {
      return row.with(row.note().replaceFirst("^(claim \\w+ \\w+) \\w+", "$1 " + Scheme.PROVIDER));
    }
  },
  /** The desk overlooks that the provider has paid in during a shortage. */
  PROVIDERS_PAY_IN_IS_SHARED(Check.NO_BYSTANDER_LOSES, 3) {
    @Override
    void play(Rehearsal rehearsal) {
      rehearsal.playUnusedPayIn();
    }

    @Override
    boolean isFound(Settled row) {
      return !row.movement().credit().startsWith("fx:" + Scheme.PROVIDER + ':');
    }
  },
  /** Clearing finds no holds, and its first file suspends every member. */
  HOLDS_ARE_NOT_FOUND(Check.APPROVED_SALES_CLEAR, 2) {
    @Override
    void after(Posting row, InMemoryLedger ledger) {
      if (row.code() == Codes.CARD_FILE_TAKEN) {
        Scheme.MEMBERS.forEach(
            member -> new Suspensions(ledger).suspend(member, "a defect", "clerk"));
        ledger.approveAll();
      }
    }
  },
  /** A partial reversal reaches the issuer as a full one. */
  REVERSAL_TAKES_ALL(Check.APPROVALS_STAND, 9) {
    @Override
    Posting write(Posting row) {
      return MessageOwed.read(row)
          .map(
              owed ->
                  new MessageOwed(
                      owed.key(),
                      owed.step(),
                      owed.cause(),
                      0,
                      owed.original(),
                      owed.originalTransmitted(),
                      owed.authorisationCode(),
                      owed.message(),
                      owed.forwardedStan(),
                      owed.details()))
          .map(owed -> row.with(owed.note()))
          .orElse(row);
    }
  },

  /** The switch passes on the acquirers' messages, but reverses nothing by itself. */
  SWITCH_REVERSES_NOTHING(Check.ISSUERS_HOLDS_ARE_KNOWN, 9) {
    @Override
    Posting write(Posting row) {
      return MessageOwed.read(row)
          .filter(owed -> owed.isReversal() && owed.cause() != MessageOwed.Cause.ACQUIRER_REVERSAL)
          .map(owed -> row.with(""))
          .orElse(row);
    }
  },

  /** What a bank pays in for its trades is reserved for something else until the close. */
  FUNDING_IS_TAKEN(Check.FUNDED_TRADES_SETTLE, 5) {
    @Override
    void after(Posting row, InMemoryLedger ledger) {
      String account = row.movement().credit();
      Instant now = Instant.ofEpochSecond(0, ledger.newestNs());
      boolean isOpen = LocalTime.ofInstant(now, ZoneOffset.UTC).isBefore(Scheme.DESK_CLOSES);
      if (isOpen
          && account.startsWith("fx:")
          && Accounts.isPayIn(row.movement().debit(), account)) {
        ledger.hold(account, ledger.balance(account).available());
      } else if (!isOpen && row.code() == Codes.FX_TURN) {
        for (String currency : Program.FX.currencies) {
          Scheme.BANKS.forEach(bank -> ledger.release("fx:" + bank + ':' + currency));
        }
      }
    }
  },
  /** The pay-outs of the desk's close never reach the approver. */
  REQUESTS_ARE_LOST(Check.PAYABLE_MONEY_MOVES, 3) {
    @Override
    void after(Posting row, InMemoryLedger ledger) {
      if (row.code() == Codes.BANK_ORDER && row.note().contains("\"day-")) {
        ledger.expireAll();
      }
    }
  },
  /** The card network forgets the nets that it has withheld. */
  NETS_ARE_FORGOTTEN(Check.PAYABLE_MONEY_MOVES, 1) {
    @Override
    Balances read(String account, Balances real) {
      return account.startsWith("withheld:") ? Balances.ZERO : real;
    }
  },
  /** Every scheme fee is a cent too high. */
  FEE_IS_ROUNDED_UP(Check.WINDS_UP, 1) {
    @Override
    Posting write(Posting row) {
      return row.code() == Codes.CARD_SCHEME_FEE
          ? withAmount(row, row.movement().amount() + 1)
          : row;
    }
  },
  /** Collateral looks empty, so it can be neither drawn nor returned. */
  COLLATERAL_IS_STRANDED(Check.WINDS_UP, 1) {
    @Override
    Balances read(String account, Balances real) {
      return account.startsWith("col:") ? Balances.ZERO : real;
    }
  },
  /** A note is written without an event. */
  NOTE_IS_FREE_TEXT(Check.NOTES_ARE_EVENTS, 1) {
    @Override
    Posting write(Posting row) {
      return row.code() == Codes.FX_LEG ? row.with("as agreed") : row;
    }
  };

  final Check check;

  /** A short run that shows it. */
  final int seed;

  Defect(Check check, int seed) {
    this.check = check;
    this.seed = seed;
  }

  /** Plays the days in which the defect shows. */
  void play(Rehearsal rehearsal) {
    rehearsal.play();
  }

  /** What a program reads instead of an account's balances. */
  Balances read(String account, Balances real) {
    return real;
  }

  /** Whether a program's search finds a transfer. */
  boolean isFound(Settled row) {
    return true;
  }

  /** What the ledger gets instead of a program's row. */
  Posting write(Posting row) {
    return row;
  }

  /** Runs after a row was submitted. */
  void after(Posting row, InMemoryLedger ledger) {}

  private static Posting withAmount(Posting row, long amount) {
    Movement money = row.movement();
    return moving(row, new Movement(money.debit(), money.credit(), amount, money.ledger()));
  }

  private static Posting moving(Posting row, Movement money) {
    return new Posting(
        row.id(),
        row.code(),
        money,
        row.linked(),
        row.data(),
        row.note(),
        row.levels(),
        row.balancesDebit(),
        row.phase());
  }

  /** The world's ledger with this defect. */
  Ledger in(World world) {
    return new ForwardingLedger(world.ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        CompletableFuture<List<RowResult>> results =
            super.submit(rows.stream().map(Defect.this::write).toList());
        rows.forEach(row -> after(row, world.ledger));
        return results;
      }

      @Override
      public Map<String, Balances> balances(Collection<String> accounts, long atNs) {
        return altered(super.balances(accounts, atNs));
      }

      @Override
      public List<Settled> find(Query query) {
        return super.find(query).stream().filter(Defect.this::isFound).toList();
      }

      @Override
      public void histories(List<HistoryRead> reads) {
        super.histories(Defect.this == HOLDS_ARE_NOT_FOUND ? List.of() : reads);
      }

      private Map<String, Balances> altered(Map<String, Balances> balances) {
        balances.replaceAll(Defect.this::read);
        return balances;
      }
    };
  }
}
