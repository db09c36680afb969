/**
 * Reads tables as people save them: CSV with any common format, and spreadsheets. Rows are returned
 * in a normal form; errors name the cause and the remedy. Start with {@link TableReader}; {@link
 * TableWriter} writes CSV.
 *
 * <p>Uses only {@code base} and Apache POI, and is independent of ledgers and accounts: programs
 * declare their {@linkplain Column columns}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>Ambiguous cells are never guessed. Each cell has one meaning, by itself or through its
 *       column, or is refused.
 *   <li>Nothing is skipped silently: the {@link TableSummary} counts and names it.
 *   <li>Memory does not grow with the number of rows. {@link TableLimits} limits every length.
 *   <li>All errors are {@code TallystickException}s, or {@code IOException}s for failing disks.
 * </ul>
 */
package io.tallystick.tables;
