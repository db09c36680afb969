// Charts. Floating-point numbers only place the marks: every amount that is written out comes as exact text.
import { h, patch, table } from './view.js';
import { date, fullTime, time } from './format.js';

const HEIGHT = 180;
const STACKED_HEIGHT = 240;
const MINUTE = 60;
const DAY = 86_400;
const TONES = ['first', 'second', 'third'];

/** Seconds between the ticks of a time line. */
const STEPS = [60, 300, 900, 1800, 3600, 7200, 14_400, 21_600, 43_200, DAY, 2 * DAY, 7 * DAY, 28 * DAY];
const TICKS_MAX = 7;

/** Shares of a time line: a lane below this cannot be read, and labels need this distance. */
const LANE_SHARE_MIN = 0.05;
const TICK_SHARE_MIN = 0.17;

/** @typedef {import('./view.js').Tone} Tone */

/**
 * @typedef {object} Line
 * @property {string} label
 * @property {(number | null)[]} values one for each time; null where nothing was measured
 * @property {(value: number) => string} text a value with its unit
 * @property {string[]} [exact] the values as text, where a floating-point number would round them
 */

/**
 * @typedef {object} LineChart
 * @property {string} name of the table behind it
 * @property {string} title
 * @property {string[]} times RFC 3339, oldest first
 * @property {Line[]} lines at most three, or nine if they are stacked
 * @property {boolean} [stacked] the lines are parts of a whole, drawn as columns with the first at the bottom
 * @property {number} [least] the value axis reaches at least this, so that small noise stays small
 * @property {number} [minutes] time shown up to now; without it, that of the data, and lines are steps
 */

/**
 * Lines over time, with the same numbers in a table behind them. The page must load `uplot.js` and `uplot.css`.
 *
 * @param {LineChart} chart
 */
export function lineChart(chart) {
  const { name, title, times, lines } = chart;
  const columns = [{ title: 'Time', time: true, text: (i) => times[i], cell: (i) => time(times[i]) },
    ...lines.map((line) => ({
      title: line.label, number: true, text: (i) => line.exact?.[i] ?? line.values[i], cell: (i) => valueText(line, i),
    }))];
  return h('section', { class: 'chart', 'data-key': `chart ${name}` },
    h('div', { class: 'caption' }, h('h2', null, title),
      lines.length > 1 && legend(lines.map((line, i) => ({ label: line.label, tone: lineTone(chart, i) })))),
    Object.assign(h('line-plot', { role: 'img', 'aria-label': title, style: { height: `${plotHeight(chart)}px` } }), { chart }),
    h('details', null, h('summary', null, 'Table'),
      table(name, columns, times.map((at, i) => i).reverse(), 'Nothing was measured yet.', { pageRows: 8 })));
}

const lineTone = (chart, i) => (chart.stacked ? `part${i + 1}` : TONES[i]);
const plotHeight = (chart) => (chart.stacked ? STACKED_HEIGHT : HEIGHT);

/** The values of the plot's series. A stack is drawn from its top down, so that each part covers those above it. */
function plotted({ lines, stacked }) {
  if (!stacked) return lines.map((line) => line.values);
  const top = (part, i) => lines.slice(0, part + 1).reduce((sum, line) => sum + line.values[i], 0);
  return lines.map((line, part) => line.values.map((value, i) => (value === null ? null : top(part, i)))).reverse();
}

const valueText = (line, i) => line.exact?.[i] ?? (line.values[i] === null ? '' : line.text(line.values[i]));

function legend(entries) {
  return h('div', { class: 'legend' }, entries.map(({ label, tone }) => h('span', null, h('i', { class: `fill ${tone}` }), label)));
}

/** Keeps its canvas across refreshes. */
class LinePlot extends HTMLElement {
  connectedCallback() {
    this.removed = new AbortController();
    this.sizes = new ResizeObserver(() => this.draw());
    this.sizes.observe(this);
    matchMedia('(prefers-color-scheme: dark)')
      .addEventListener('change', () => { this.clear(); this.draw(); }, { signal: this.removed.signal });
  }

  disconnectedCallback() {
    this.removed.abort();
    this.sizes.disconnect();
    this.clear();
  }

  adopt(fresh) {
    if (fresh.chart.lines.length !== this.chart.lines.length) this.clear();
    this.chart = fresh.chart;
    this.draw();
  }

  clear() {
    this.plot?.destroy();
    this.plot = null;
    this.replaceChildren();
  }

  draw() {
    if (!this.clientWidth) return;
    const data = [this.chart.times.map((at) => Date.parse(at) / 1000), ...plotted(this.chart)];
    if (this.plot) {
      if (this.plot.width !== this.clientWidth) this.plot.setSize({ width: this.clientWidth, height: plotHeight(this.chart) });
      this.plot.setData(data);
    } else {
      this.tip = this.appendChild(h('div', { class: 'tip', hidden: true }));
      this.plot = new globalThis.uPlot(plotOptions(this), data, this);
    }
  }

  /** Shows the values under the pointer. */
  point({ idx, left }) {
    this.tip.hidden = idx === null || idx === undefined;
    if (this.tip.hidden) return;
    this.tip.classList.toggle('left', left > this.clientWidth / 2);
    patch(this.tip, h('div', { class: 'quiet' }, time(this.chart.times[idx])),
      this.chart.lines.map((line) => h('div', null, `${line.label} `, h('b', null, valueText(line, idx)))));
  }
}
customElements.define('line-plot', LinePlot);

function plotOptions(element) {
  const { lines, stacked, least = 1, minutes = 0 } = element.chart;
  const style = getComputedStyle(document.body);
  const colour = (name) => style.getPropertyValue(name).trim();
  const axis = {
    stroke: colour('--quiet'), font: `11px ${style.fontFamily}`, grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false },
  };
  const times = (plot, low, high) => {
    const now = Date.now() / 1000;
    // A node that has just started has few samples, which would be a speck at the edge.
    return minutes ? [Math.max(now - minutes * MINUTE, Math.min(low ?? now, now - MINUTE)), now] : [Math.min(low, high - MINUTE), high];
  };
  const values = (plot, low, high) => [Math.min(0, (low ?? 0) * 1.1), Math.max(least, (high ?? 0) * 1.1)];
  const width = (plot, labels) => 16 + 6.2 * Math.max(4, ...(labels ?? []).map((label) => label.length));
  const colours = lines.map((line, i) => colour(`--${lineTone(element.chart, i)}`));
  const curve = (stroke) => ({
    stroke, fill: `${stroke}1f`, width: 1.6, points: { show: false },
    // A balance stays as it is until the next transfer.
    ...(minutes ? {} : { paths: globalThis.uPlot.paths.stepped({ align: 1 }) }),
  });
  // A sample covers the time before it.
  const column = (fill) => ({ fill, width: 0, points: { show: false }, paths: globalThis.uPlot.paths.bars({ align: -1, size: [0.9, 90] }) });
  return {
    width: element.clientWidth,
    height: plotHeight(element.chart),
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, ...(stacked ? { points: { show: false } } : {}) },
    hooks: { setCursor: [(plot) => element.point(plot.cursor)] },
    scales: { x: { range: times }, y: { range: values } },
    axes: [
      { ...axis, size: 26, space: 80, values: (plot, ticks) => ticks.map((at) => clock(at, (ticks[1] ?? at + MINUTE) - ticks[0])) },
      { ...axis, size: width, values: (plot, ticks) => ticks.map((value) => element.chart.lines[0].text(value)) },
    ],
    series: [{}, ...(stacked ? colours.map(column).reverse() : colours.map(curve))],
  };
}

/** A tick's label, as exact as the seconds between ticks require. */
function clock(seconds, apart) {
  const at = new Date(seconds * 1000);
  const text = at.toTimeString().slice(0, apart < MINUTE ? 8 : 5);
  return apart >= DAY || text === '00:00' ? date(at) : text;
}

const percent = (share) => `${(100 * Math.min(1, Math.max(0, share))).toFixed(2)}%`;

/**
 * @typedef {object} Bar
 * @property {string} label
 * @property {number | string} value only sets the length; negative values point left
 * @property {string} text the exact value
 * @property {number | string} [limit] the bar shows `value` as a share of this, such as a cap
 * @property {Tone} [tone]
 * @property {string} [href]
 */

/**
 * Horizontal bars, each with its exact value.
 *
 * @param {string} title
 * @param {Bar[]} bars
 * @param {string} [empty] shown where there are none
 * @param {{label: string, tone: string}[]} [key] the meaning of the colours; only those in use are shown
 */
export function barChart(title, bars, empty = 'None.', key = []) {
  const colour = (bar) => bar.tone ?? (Number(bar.value) < 0 ? 'second' : 'first');
  const used = key.filter(({ tone }) => bars.some((bar) => Number(bar.value) !== 0 && colour(bar) === tone));
  const low = bars.reduce((least, bar) => Math.min(least, Number(bar.value)), 0);
  const range = bars.reduce((most, bar) => Math.max(most, Number(bar.value)), 0) - low || 1;
  const row = (bar) => {
    const value = Number(bar.value);
    const isShare = bar.limit !== undefined && bar.limit !== null;
    const style = isShare ? { left: '0', width: percent(value / (Number(bar.limit) || 1)) }
      : { left: percent((Math.min(0, value) - low) / range), width: percent(Math.abs(value) / range) };
    return h('div', { class: 'bar', 'data-key': bar.label },
      h(bar.href ? 'a' : 'span', { class: 'label', href: bar.href, title: bar.label }, bar.label),
      h('span', { class: isShare ? 'track share' : 'track' },
        !isShare && low < 0 && h('i', { class: 'zero', style: { left: percent(-low / range) } }),
        value !== 0 && h('i', { class: `fill ${colour(bar)}`, style })),
      h('span', { class: 'value' }, bar.text));
  };
  return h('section', { class: 'chart', 'data-key': `bars ${title}` }, h('div', { class: 'caption' }, h('h2', null, title)),
    bars.length ? h('div', { class: 'bars' }, bars.map(row)) : h('p', { class: 'empty' }, empty), used.length > 0 && legend(used));
}

/**
 * Upright bars for a series of periods. The tallest is written out, and each of the others under the pointer.
 *
 * @param {string} title
 * @param {Bar[]} bars at least one, in their order; none is negative
 */
export function columnChart(title, bars) {
  const tallest = bars.reduce((most, bar) => (Number(bar.value) > Number(most.value) ? bar : most));
  return h('section', { class: 'chart', 'data-key': `columns ${title}` },
    h('div', { class: 'caption' }, h('h2', null, title), legend([{ label: `highest ${tallest.text}, ${tallest.label}`, tone: 'first' }])),
    h('div', { class: 'uprights' }, bars.map((bar) => h('a', { href: bar.href, title: `${bar.label}: ${bar.text}`, 'aria-label': `${bar.label}: ${bar.text}` },
      h('i', { class: 'fill first', style: { height: percent(Number(bar.value) / (Number(tallest.value) || 1)) } })))),
    h('div', { class: 'caption legend' }, h('span', null, bars[0].label), h('span', null, bars.at(-1).label)));
}

/**
 * @typedef {object} Lane times are RFC 3339
 * @property {string} label
 * @property {string} [href]
 * @property {{from: string, to: string, label: string, tone?: Tone}[]} [spans] phases
 * @property {{at: string, label: string, tone?: Tone}[]} [marks] deadlines and events, also written out below the lane
 */

/**
 * Phases and deadlines on a common time axis, with a line at the present.
 *
 * @param {string} title
 * @param {Lane[]} lanes
 * @param {{now?: string, empty?: string, key?: {label: string, tone: Tone}[]}} [options] `now` where the server's clock counts, and
 *     not the reader's; `key` is the meaning of the colours
 */
export function timeLine(title, lanes, { now: given, empty = 'None.', key = [] } = {}) {
  const seconds = (text) => Date.parse(text) / 1000;
  const now = given ? seconds(given) : Date.now() / 1000;
  const { share, ticks, label: tickLabel, isStretched } = timeAxis(now, lanes.map(({ spans = [], marks = [] }) =>
    [...spans.flatMap((one) => [one.from, one.to]), ...marks.map((one) => one.at)].map(seconds)));
  const at = (when) => ({ left: percent(share(when)) });
  const minute = (text) => fullTime(text).slice(0, -3).replace(`${date(new Date(now * 1000))} `, '');
  const tones = new Set(lanes.flatMap(({ spans = [], marks = [] }) => [...spans, ...marks]).map((one) => one.tone));
  const lane = ({ label, href, spans = [], marks = [] }) => h('div', { class: 'lane', 'data-key': label },
    h(href ? 'a' : 'span', { class: 'label', href }, label),
    h('div', { class: 'track' }, ticks.map((tick) => h('i', { class: 'zero', style: at(tick) })),
      spans.map((one) => h('span', {
        class: `phase ${one.tone ?? 'info'}`, title: `${one.label}: ${minute(one.from)} to ${minute(one.to)}`,
        style: { ...at(seconds(one.from)), width: percent(share(seconds(one.to)) - share(seconds(one.from))) },
      }, h('span', null, one.label))),
      marks.map((one) => h('i', { class: `mark fill ${one.tone ?? 'quiet'}`, title: `${one.label} ${minute(one.at)}`, style: at(seconds(one.at)) })),
      h('i', { class: 'now', style: at(now) })),
    marks.length > 0 && legend(marks.map((one) => ({ label: `${one.label} ${minute(one.at)}`, tone: `mark ${one.tone ?? 'quiet'}` }))));
  return h('section', { class: 'chart', 'data-key': `time ${title}` },
    h('div', { class: 'caption' }, h('h2', null, title),
      legend([...key.filter(({ tone }) => tones.has(tone)), { label: `now, ${minute(now * 1000)}`, tone: 'now' }])),
    lanes.length === 0 ? h('p', { class: 'empty' }, empty) : h('div', { class: 'lanes' }, lanes.map(lane),
      h('div', { class: 'axis' }, ticks.map((tick) => h('span', { style: at(tick) }, tickLabel(tick))))),
    isStretched && h('p', { class: 'quiet note' }, 'Not to scale: long periods are shortened.'));
}

/** An axis in seconds. If a lane would be too short to read, each gap between two events takes the logarithm of its length. */
function timeAxis(now, lanes) {
  const events = [...new Set([now, ...lanes.flat()])].sort((a, b) => a - b);
  const length = events.at(-1) - events[0];
  const isCrushed = (lane) => Math.max(...lane) > Math.min(...lane) && Math.max(...lane) - Math.min(...lane) < length * LANE_SHARE_MIN;
  if (!lanes.some(isCrushed)) {
    const margin = Math.max(MINUTE, length * 0.04);
    const [step, ticks] = ticksBetween(events[0] - margin, events.at(-1) + margin);
    return { share: (at) => (at - events[0] + margin) / (length + 2 * margin), ticks, label: (at) => clock(at, step) };
  }
  const places = [0];
  for (let i = 1; i < events.length; i++) places.push(places[i - 1] + Math.log(2 + events[i] - events[i - 1]));
  const share = (at) => 0.04 + 0.92 * places[events.indexOf(at)] / places.at(-1);
  const ticks = events.reduce((kept, at) => (kept.length && share(at) - share(kept.at(-1)) < TICK_SHARE_MIN ? kept : [...kept, at]), []);
  const isOtherDay = (at) => date(new Date(at * 1000)) !== date(new Date(now * 1000));
  return { share, ticks, label: (at) => (isOtherDay(at) ? date(new Date(at * 1000)) : fullTime(at * 1000).slice(-8)), isStretched: true };
}

/** Round times of the reader's zone, and the seconds between them. */
function ticksBetween(start, end) {
  const step = STEPS.find((one) => (end - start) / one <= TICKS_MAX) ?? Math.ceil((end - start) / TICKS_MAX / DAY) * DAY;
  const offset = new Date(start * 1000).getTimezoneOffset() * MINUTE;
  const first = Math.ceil((start - offset) / step) * step + offset;
  return [step, Array.from({ length: Math.floor((end - first) / step) + 1 }, (unused, i) => first + i * step)];
}
