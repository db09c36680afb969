package io.tallystick.cards.scheme.file;

import java.util.List;

/**
 * Result of the first pass over a file with a correct trailer.
 *
 * @param header the first line
 * @param records number of all records
 * @param disputes number of those that are steps of disputes
 * @param currencies totals, in the order of their codes
 * @param digest SHA-256 of all bytes before the trailer, in hex: the file's identity
 */
public record FileSummary(
    FileHeader header, int records, int disputes, List<CurrencyTotal> currencies, String digest) {}
