// The programs' requests and a command's failures, in words. Pure.
import { isApproval, movesMoney } from './action-check.js';
import { summary } from './evidence.js';
import { money } from './format.js';

const member = (row) => row.credit_account_id.split(':')[1];
const payIn = (row) => `Pay-in of ${money(row.amount, row)} by ${member(row)}`;

/** By code: the titles of requests whose member and amount are in the transfer, and not in its note. */
const TITLES = { 722: payIn, 762: (row) => `Write off ${money(row.amount, row)} of the debt of ${member(row)}`, 820: payIn };

const sentences = (text) => /^(.+?)(?:\. (.*)|\.?)$/s.exec(text ?? '')?.slice(1) ?? [];

/**
 * A chain's decision: its summary, the event of its debit of `control`, or else that of its first record, or of its first row.
 *
 * @param {import('./action-check.js').Row[]} rows with the texts of their events
 * @returns {{title?: string, rest?: string, text?: string}} `rest` continues the title. `text` is always that of the event
 */
export function decision(rows) {
  const noted = rows.filter((one) => one.note && one.code !== 923);
  const row = noted.find(isApproval) ?? noted.find((one) => one.ledger === 'OPS' || TITLES[one.code]) ?? noted[0];
  if (row && movesMoney(row) && TITLES[row.code]) return { title: TITLES[row.code](row), rest: row.text, text: row.text };
  const [title, rest] = sentences(summary(rows) ?? row?.text);
  return { title, rest, text: row?.text };
}

/**
 * A command's failure without the program's name, the error code and hints for a terminal.
 *
 * @param {string} output
 */
export function failureText(output) {
  if (/\brole_missing\b/.test(output)) return 'Your key lacks the role for this step.';
  const text = output.replace(/\s*See: \.\/tallystick .*/g, '').replace(/^(tallystick|cards|fx): /gm, '').replace(/^[a-z]+(_[a-z]+)+: /gm, '')
    .replace('confirm it with --rates-checked', 'accept it with the box above')
    .replace('confirm with --leave-balances', 'confirm with the box above').trim();
  return text.charAt(0).toUpperCase() + text.slice(1);
}
