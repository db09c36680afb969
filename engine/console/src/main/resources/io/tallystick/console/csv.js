// Files that the reader saves.

/**
 * Rows as CSV (RFC 4180). Numbers have no thousands separators, so that any program can add them up.
 *
 * @param {import('./table.js').Column[]} columns
 * @param {object[]} rows
 */
export function csv(columns, rows) {
  const saved = columns.filter((column) => column.only !== 'screen');
  const value = (column, row) => {
    const text = String(column.text(row) ?? '');
    return column.number && /^[+-]?[\d,]+(\.\d+)?$/.test(text) ? text.replace(/[+,]/g, '') : text;
  };
  const lines = [saved.map((column) => column.title), ...rows.map((row) => saved.map((column) => value(column, row)))];
  return `${lines.map((line) => line.map(csvCell).join(',')).join('\r\n')}\r\n`;
}

/** Quoted where needed. A text that a spreadsheet would run as a formula gets an apostrophe. */
function csvCell(text) {
  const formula = /^[=+\-@\t\r]/.test(text) && !/^[+-][\d,.]+$/.test(text);
  const safe = formula ? `'${text}` : text;
  return /[",;\t\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/**
 * Lets the reader save a file.
 *
 * @param {string} name
 * @param {string} type media type
 * @param {BlobPart[]} parts
 */
export function save(name, type, parts) {
  const url = URL.createObjectURL(new Blob(parts, { type }));
  Object.assign(document.createElement('a'), { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
