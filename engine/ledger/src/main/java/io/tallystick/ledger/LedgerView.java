package io.tallystick.ledger;

import io.tallystick.protocol.Id;
import java.math.BigInteger;

/**
 * A declared ledger with its totals, which are sums over its accounts.
 *
 * @param number unsigned 32 bits
 * @param scale decimal places
 * @param issueAccount {@link Id#ZERO} unless it is issued
 * @param registrar a participant's number; -1 unless it is private
 * @param accounts number of accounts
 */
public record LedgerView(
    int number,
    String code,
    int scale,
    long timestamp,
    Id issueAccount,
    int registrar,
    long accounts,
    BigInteger debitsPending,
    BigInteger debitsPosted,
    BigInteger creditsPending,
    BigInteger creditsPosted) {}
