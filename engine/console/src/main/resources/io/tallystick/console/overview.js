// How the ledger is doing: the newest figures, 15 minutes of them, and each ledger's totals.
import { get } from './api.js';
import { chart } from './chart.js';
import { amount, bytes, count, millis, rate } from './format.js';
import { figure, h, table } from './view.js';

export const title = 'Overview';
const INTERVAL_MS = 5000;
const SAMPLES_MAX = 180;

const MINUTES = 15;

/** Charts that a gateway has nothing for: it stores no batches. */
const STORED = ['journal', 'holds', 'disk'];

/** Name, heading, least top of the value axis, and lines: label, field or function, text. */
const CHARTS = [
  ['transfers', 'Transfers a second', 5, [['settled', 'transfers_per_second', rate]]],
  ['latency', 'Submission latency', 2000, [['median', 'latency_p50_us', millis], ['p99', 'latency_p99_us', millis]]],
  ['journal', 'Batches behind the settled ones', 5, [
    ['not sealed', (one) => one.settled_height - one.sealed_height, count],
    ['not journalled', (one) => (one.journalled_height ? one.settled_height - one.journalled_height : null), count]]],
  ['holds', 'Open holds', 5, [['open', 'open_pending_transfers', count]]],
  ['heap', 'Heap in use', 1 << 20, [['heap', 'heap_used_bytes', bytes]]],
  ['disk', 'Free disk space', 1 << 20, [['free', 'disk_free_bytes', bytes]]],
];

export function show(page) {
  const figures = h('div', { class: 'figures' });
  const totals = h('div');
  const drawn = CHARTS.map(([name, heading, least, lines]) =>
    ({ name, lines, chart: chart(name, heading, lines.map(([label, , text]) => ({ label, text })), least, MINUTES) }));
  page.draw(h('h1', null, title), figures,
    h('div', { class: 'charts' }, drawn[0].chart.element, drawn[1].chart.element),
    h('h2', null, 'Ledgers'), totals,
    h('h2', null, 'Node'), h('div', { class: 'charts' }, drawn.slice(2).map((one) => one.chart.element)));
  let samples = [];
  page.live(INTERVAL_MS, async () => {
    const after = samples.length ? `?after=${samples.at(-1).timestamp}` : '';
    const [status, activity, ledgers] =
      await Promise.all([get('/v1/status'), get(`/v1/activity${after}`), get('/v1/ledgers')]);
    samples = [...samples, ...activity.samples].slice(-SAMPLES_MAX);
    return { status, ledgers: ledgers.ledgers };
  }, ({ status, ledgers }) => {
    const isGateway = status.role === 'gateway';
    figures.replaceChildren(...newest(status, samples.at(-1), isGateway));
    for (const { name, chart: one } of drawn) one.element.hidden = isGateway && STORED.includes(name);
    totals.replaceChildren(ledgerTable(ledgers));
    const times = samples.map((one) => one.time);
    for (const { lines, chart: one } of drawn) {
      one.update(times, lines.map(([, value]) =>
        samples.map((sample) => (typeof value === 'function' ? value(sample) : sample[value]))));
    }
  });
}

function newest(status, sample, isGateway) {
  const lag = status.settled_height - status.journalled_height;
  const passing = [
    figure('transfers a second', sample ? rate(sample.transfers_per_second) : 'measuring'),
    figure('p99 latency', sample ? millis(sample.latency_p99_us) : 'measuring'),
  ];
  return isGateway ? passing : [
    ...passing,
    figure('batches settled', count(status.settled_height)),
    status.journal === 'off' ? figure('journal', 'off') : figure('batches not journalled', count(lag), lag > 1000 ? 'warn' : null),
    figure('open holds', count(status.open_pending_transfers)),
    figure('accounts', count(status.accounts)),
  ];
}

/** Members see which ledgers there are, and no totals. */
function ledgerTable(ledgers) {
  const sum = (heading, field) => ({
    title: heading, number: true, text: (row) => (row[field] === undefined ? '' : amount(row[field], row.scale)),
  });
  const isEven = (row) => row.debits_posted === row.credits_posted && row.debits_pending === row.credits_pending;
  const columns = [{ title: 'Ledger', text: (row) => row.code }];
  if (ledgers.some((row) => row.accounts !== undefined)) {
    columns.push({ title: 'Accounts', number: true, text: (row) => row.accounts, cell: (row) => count(row.accounts) },
      sum('Debits', 'debits_posted'), sum('Credits', 'credits_posted'), sum('Held', 'debits_pending'),
      {
        title: 'Balanced', text: (row) => (isEven(row) ? 'yes' : 'no'),
        cell: (row) => (isEven(row) ? h('span', { class: 'good' }, 'yes') : h('b', { class: 'bad' }, 'no')),
      });
  }
  return table('ledgers', columns, ledgers, 'There is no ledger yet.');
}
