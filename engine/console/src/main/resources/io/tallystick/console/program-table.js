// A table that the program filters, sorts and pages.
import { address, remember } from './address.js';
import { count } from './format.js';
import { cellContent, phrase } from './program-cells.js';
import { h, table, tableState } from './view.js';

/**
 * @typedef {object} ServedTable
 * @property {string} name
 * @property {string} title
 * @property {string} note
 * @property {string} empty
 * @property {{title: string, number: boolean, sorts: boolean, state: boolean}[]} columns
 * @property {import('./program-cells.js').Cell[][]} rows one page
 * @property {string[]} [keys] of those rows, if they can be selected
 * @property {number} total rows that pass the filters
 * @property {number} page_rows
 * @property {Record<string, number>} states rows in each state
 */

/**
 * @typedef {object} Source
 * @property {(changes?: Record<string, string>) => Promise<*>} read reads the page with other parameters
 * @property {() => void} changed reads and draws the page again
 */

/** A list of at most so many rows is read at a glance. */
const GLANCE_ROWS = 8;

/**
 * @param {ServedTable} block
 * @param {Source} source
 */
export function servedTable(block, { read, changed }) {
  const all = async () => {
    const whole = await read({ [`${block.name}.page`]: 'all' });
    return whole.rows.flat().find((one) => one.name === block.name)?.rows ?? [];
  };
  const columns = block.columns.flatMap((column, at) => columnsOf(column, at, block.rows));
  if (block.keys) columns[0].cell = (row) => h('label', { class: 'choice' }, tickBox(block.keys[block.rows.indexOf(row)], changed), cellContent(row[0]));
  const element = table(block.name, columns, block.rows, block.empty, {
    title: block.title, pageRows: block.page_rows, served: { total: block.total, changed }, all,
    key: (row) => row.slice(0, 3).map((cell) => cell.text).join('|'),
  });
  element.querySelector('.tools h2').after(...[stateChips(block, changed), block.note && h('p', { class: 'note' }, block.note)].filter(Boolean));
  element.querySelectorAll('th').forEach((head, at) => {
    if (!block.columns[at].sorts) head.replaceChildren(h('span', { class: 'fixed' }, block.columns[at].title));
  });
  if (block.keys) element.querySelector('.tools').append(selectionButtons(block.keys, changed));
  return element;
}

const selection = () => address().parameters.get('selected')?.split('-') ?? [];

function select(keys, changed) {
  remember({ selected: [...new Set(keys)].join('-') });
  changed();
}

function tickBox(key, changed) {
  const box = h('input', {
    type: 'checkbox', checked: selection().includes(key),
    change: (event) => select(event.currentTarget.checked ? [...selection(), key] : selection().filter((one) => one !== key), changed),
  });
  // Once a box has been clicked, it no longer follows its attribute.
  box.adopt = (fresh) => {
    box.checked = fresh.checked;
  };
  return box;
}

function selectionButtons(keys, changed) {
  const button = (text, chosen) => h('button', { type: 'button', 'data-key': text, click: () => select(chosen(), changed) }, text);
  return h('div', { class: 'chips', role: 'group', 'aria-label': 'Selection', 'data-key': 'selection' },
    button('Select these rows', () => [...selection(), ...keys]), selection().length > 0 && button('Clear the selection', () => []));
}

/** In a saved file a currency and a second line have columns of their own, so that amounts can be added up. */
function columnsOf(column, at, rows) {
  const has = (part) => rows.some((row) => row[at][part]);
  const extra = (part, name) => (has(part) ? [{ title: `${column.title}: ${name}`, only: 'file', text: (row) => row[at][part] }] : []);
  const hasUnit = has('unit');
  return [{
    ...column,
    time: rows.some((row) => row[at].form === 'time'),
    text: (row) => row[at].exact ?? (hasUnit ? row[at].text : phrase(row[at])),
    cell: (row) => cellContent(row[at]),
  }, ...extra('unit', 'currency'), ...extra('detail', 'detail')];
}

function stateChips({ name, states }, changed) {
  const { state } = tableState(name);
  const counts = Object.entries(state ? { [state]: 0, ...states } : states).sort(([a], [b]) => a.localeCompare(b));
  const total = counts.reduce((sum, [, rows]) => sum + rows, 0);
  if (!state && (counts.length < 2 || total <= GLANCE_ROWS)) return null;
  const chip = (chosen, label, rows) => h('button', {
    type: 'button', 'data-key': `state ${chosen}`, 'aria-pressed': String(chosen === state),
    click: () => {
      remember({ [`${name}.state`]: chosen, [`${name}.page`]: null });
      changed();
    },
  }, label, ' ', h('span', null, count(rows)));
  return h('div', { class: 'chips', role: 'group', 'aria-label': 'State' },
    chip('', 'All', total), counts.map(([text, rows]) => chip(text, text, rows)));
}
