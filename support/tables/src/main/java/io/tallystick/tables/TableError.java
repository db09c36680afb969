package io.tallystick.tables;

import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors in CSV files and workbooks. */
public enum TableError implements ErrorCode {
  AMOUNT_AMBIGUOUS(INVALID, "An amount such as 1,250 could mean 1250 or 1.25."),
  AMOUNT_CURRENCY_DIFFERS(
      INVALID, "An amount carries a currency sign that the row's currency does not confirm."),
  AMOUNT_INEXACT(INVALID, "An amount has more decimal places than its currency."),
  AMOUNT_MALFORMED(INVALID, "An amount is not written in the expected form."),
  AMOUNT_ROUNDED(INVALID, "A spreadsheet saved an amount without all its digits."),
  AMOUNT_TOO_LARGE(INVALID, "An amount, or a sum of amounts, is above the program's maximum."),
  CELL_ERROR(INVALID, "A spreadsheet cell holds an error, or a formula without a result."),
  CODE_MALFORMED(INVALID, "A spreadsheet has turned a code into a date or a long number."),
  COLUMNS_INVALID(INVALID, "The header of a table does not have the required columns."),
  DATE_AMBIGUOUS(INVALID, "A date such as 04/06/26 could be read with day or month first."),
  DATE_INVALID(INVALID, "A cell does not contain a date."),
  DIGITS_LOST(INVALID, "A spreadsheet has dropped digits of a long number."),
  ENCODING_DIFFERS(INVALID, "`--encoding` contradicts the content of the file."),
  ENCODING_UNCLEAR(
      INVALID, "A line is not valid UTF-8, or not valid in the encoding that `--encoding` names."),
  FILE_CHANGED(INVALID, "The file changed while it was being read."),
  FILE_NOT_WRITTEN(
      UNAVAILABLE, "An output file cannot be written, usually because the disk is full."),
  FILE_UNSUPPORTED(INVALID, "The file is neither CSV nor a readable `.xlsx` spreadsheet."),
  NAME_UNCLEAR(INVALID, "A spreadsheet has turned a name into a date or a decimal number."),
  ROW_MALFORMED(INVALID, "A row of a table cannot be split into the header's columns."),
  SHEET_AMBIGUOUS(INVALID, "Several sheets of the spreadsheet have the required columns."),
  SHEET_NOT_FOUND(INVALID, "The spreadsheet has no sheet with this name, or none at all."),
  SPREADSHEET_UNREADABLE(INVALID, "The spreadsheet is damaged."),
  VALUE_MISSING(INVALID, "A required cell is empty.");

  private final ErrorKind kind;
  private final String meaning;

  TableError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
