// Where the time of this node's requests goes. The server sends these figures only to readers of its metrics.
import { lineChart } from './chart.js';
import { rate } from './format.js';
import { figure, figures } from './view.js';

/** The stages that a caller waits for, in the order of a request. */
const STAGES = ['authentication', 'decode', 'to_actor', 'to_leader', 'ingress', 'log_fsync', 'log_majority', 'apply', 'response'];

/** Most stages take less than the tenth of a millisecond that other latencies show. */
const duration = (micros) => `${(micros / 1000).toLocaleString('en', { maximumFractionDigits: 3 })} ms`;

/**
 * The stacked chart, and the newest figures of batches; nothing for a reader who gets no stages.
 *
 * @param {object[]} samples of `/v1/activity`, oldest first
 * @param {number} minutes time shown up to now
 */
export function stages(samples, minutes) {
  const newest = samples.at(-1)?.stages;
  if (!newest) return null;
  const tile = (name, field, text, note) => figure(name, newest[field] === undefined ? 'none' : text(newest[field]), null, { note });
  return [
    lineChart({
      name: 'stages', title: 'Time by stage, mean of a request', stacked: true, least: 100, minutes, times: samples.map((one) => one.time),
      lines: STAGES.map((label) => ({ label, text: duration, values: samples.map((one) => one.stages?.mean_us?.[label] ?? null) })),
    }),
    figures(
      tile('seal', 'seal_us', duration, 'per batch; no caller waits for it'),
      tile('journal', 'journal_us', duration, 'per batch; no caller waits for it'),
      tile('rows per batch', 'rows_per_batch', rate, 'measured by the leader'),
      tile('messages per transfer', 'messages_per_transfer', (value) => value.toLocaleString('en'), 'from this node to the others')),
  ];
}
