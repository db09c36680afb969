// A program's notes to an approver, for the node's console and the program's pages. `RequestNotes.java` does the same.
import { h, notice } from './view.js';

/** As in `Evidence.java`. */
const SUMMARY = 'Summary: ';
const RECORD = /^([a-z-]+ )?\{(".*)\}$/;
const TOKEN = /"((?:[^"\\]|\\.)*)"(:?)|[,{}[\]]/g;
const PUNCTUATION = { ',': ', ', '{': '(', '[': '(', '}': ')', ']': ')' };

/** Whether a row is that of `Evidence.java`. A waiting one counts only if the approval covers its note. */
export const isEvidence = (row) => row.code === 923 && row.isNoteSigned !== false;

/** Evidence may span notes, which have `\n` for a line feed. */
const lines = (rows) => rows.filter(isEvidence).map((row) => row.note).join('')
  .replace(/\\(.)/g, (escape, next) => (next === 'n' ? '\n' : next)).split('\n').filter(Boolean);

/** Whether the evidence has a doubt that the approver should see at once. */
export const hasWarning = (rows) => lines(rows).some((line) => line.includes('Warning: '));

/**
 * The request in the program's words; undefined if it has stated none.
 *
 * @param {{code: number, note?: string}[]} rows
 */
export function summary(rows) {
  const [first] = lines(rows);
  return first?.startsWith(SUMMARY) ? first.slice(SUMMARY.length) : undefined;
}

/**
 * The evidence of a request, if it has any.
 *
 * @param {{code: number, note?: string}[]} rows
 * @param {string} [headline] is shown above, and not repeated
 */
export function evidenceNotice(rows, headline) {
  const rest = lines(rows).filter((line) => line !== SUMMARY + headline);
  return rest.length > 0 && notice('warn', rest.length === 1 ? rest[0] : h('ul', null, rest.map((line) => h('li', null, line))));
}

/**
 * A JSON record as `name: value, name: value`; any other note as it is. It is not parsed, so no field is dropped and no
 * number rounded. A value keeps its quotes if it could pose as further fields.
 *
 * @param {string} [note]
 */
export function noteText(note) {
  const [, kind, json] = RECORD.exec(note ?? '') ?? [];
  if (!json) return note;
  const fields = json.replace(TOKEN, (token, text, colon) => PUNCTUATION[token]
    ?? `${/^[^,:()\\]+$/.test(text) ? text : `"${text}"`}${colon && ': '}`);
  return kind ? `${kind}(${fields})` : fields;
}
