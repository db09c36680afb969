// What needs somebody: each thing with the command that solves it.
import { get, Problem } from './api.js';
import { count, time } from './format.js';
import { command, h } from './view.js';

export const title = 'Now';

/** Batches behind which the journal is more than briefly late. */
const LAG_MAX = 10_000;

export function show(page) {
  page.live(3000, async () => {
    const [status, cluster, waiting] =
      await Promise.all([ifAllowed(get('/v1/status')), ifAllowed(get('/v1/cluster')), ifAllowed(get('/v1/approvals'))]);
    return [...(status ? ofNode(status) : []), ...ofCluster(cluster), ...ofApprovals(waiting)];
  }, (todo) => {
    page.draw(h('h1', null, title), todo.length ? todo.map(card) : h('p', { class: 'done' },
      h('b', { class: 'good' }, 'Nothing needs attention'),
      h('span', { class: 'quiet' }, 'Approvals and trouble of this ledger appear here.')));
  });
}

/** Data that some keys may not read: null for them. */
async function ifAllowed(asked) {
  try {
    return await asked;
  } catch (problem) {
    if (problem instanceof Problem && problem.status === 403) return null;
    throw problem;
  }
}

function card({ what, why, solve, urgent, more }) {
  return h('section', { class: urgent ? 'todo urgent' : 'todo' }, h('h2', null, what), why ? h('p', null, why) : null,
    solve ? command(solve) : null, more ?? null);
}

/** The command line's options that lead to this ledger. */
const here = () => (location.port === '8080' && location.protocol === 'http:' ? '' : ` --url ${location.origin}`);

/** A word of a command line. */
const word = (text) => (/^[\w.:/@+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

function ofNode(status) {
  const todo = [];
  if (!status.ready) {
    todo.push({ urgent: true, what: 'No transfers settle', why: status.not_ready_because, solve: `./tallystick status${here()}` });
  }
  if (status.journal_lag_batches > LAG_MAX) {
    todo.push({ what: `${count(status.journal_lag_batches)} batches wait for the journal`, why: `Journal: ${status.journal}`, solve: `./tallystick status${here()}` });
  }
  if (status.public_log?.startsWith('log_forked')) {
    todo.push({ urgent: true, what: 'The public log signs nothing', why: status.public_log });
  }
  for (const witness of (status.witnesses ?? []).filter((one) => one.problem)) {
    todo.push({ urgent: witness.disputes, what: `Witness ${witness.name} does not sign`, why: `It ${witness.problem}` });
  }
  if (status.upgrade_waits_for) {
    todo.push({ what: 'An upgrade is unfinished', why: `Nodes to upgrade: ${status.upgrade_waits_for.join(', ')}` });
  }
  return todo;
}

function ofCluster(cluster) {
  return (cluster?.nodes ?? []).filter((node) => !node.active).map((node) => ({
    urgent: true, what: `Node ${node.node} does not respond`, why: node.address, solve: `./tallystick status --url ${node.url || location.origin}`,
  }));
}

function ofApprovals(waiting) {
  return (waiting?.accounts ?? []).flatMap((account) => account.waiting.map((one) => ({
    what: `${one.kind === 'policy' ? 'A change of the policy' : `Transfer ${one.name ?? one.id}`} waits for approval`,
    why: `At ${account.account}: ${one.approvals_counted} of ${one.approvals_needed} approvals, until ${time(one.expires_at)}.`,
    solve: `./tallystick account approve ${word(account.account)} ${word(one.name ?? one.id)} --with KEY.pem --key KEY.pem${here()}`,
    more: h('p', null, h('a', { href: '#/approvals' }, 'Read and approve it here')),
  })));
}
