// Nodes of the ledger: who leads, who lags.
import { get } from './api.js';
import { count } from './format.js';
import { badge, facts, heading, panel, table } from './view.js';

export const title = 'Cluster';
const LIVE_MS = 2000;

/** @param {import('./live.js').Page} page */
export function show(page) {
  page.live(LIVE_MS, () => Promise.all([get('/v1/cluster'), get('/v1/status')]), ([cluster, status]) => {
    const lag = (node) => (node.match_index === undefined ? 'unknown' : count(Math.max(0, cluster.commit_index - node.match_index)));
    const state = (node) => (node.active ? ['Responds', 'good'] : ['No response', 'bad']);
    const away = cluster.nodes.filter((node) => !node.active).length;
    page.draw(
      heading(title, {
        beside: cluster.leader ? badge(`Node ${cluster.leader} leads`, away ? 'warn' : 'good') : badge('No leader is known', 'bad'),
        below: away ? `${away} of ${cluster.nodes.length} nodes do not respond.`
          : cluster.nodes.length === 1 ? 'One node, without replicas.' : `All ${cluster.nodes.length} nodes respond.`,
      }),
      table('nodes', [
        { title: 'Node', text: (node) => node.node },
        { title: 'State', state: true, text: (node) => state(node)[0], cell: (node) => badge(...state(node)) },
        { title: 'Role', text: (node) => node.role },
        { title: 'Entries behind', number: true, text: lag },
        { title: 'Votes', text: (node) => (node.voter ? 'yes' : 'no') },
        { title: 'Address', text: (node) => node.address },
        { title: 'HTTP', text: (node) => node.url },
      ], cluster.nodes),
      panel('This node', facts(['Node', status.node], ['Version', status.version], ['Group', status.group], ['Term', cluster.term],
        ['Epoch', status.epoch], ['Journal', status.journal], ['Public log', status.public_log],
        ['Upgrade waits for', status.upgrade_waits_for?.join(', ')])));
  });
}
