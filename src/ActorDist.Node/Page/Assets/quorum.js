import { find, h, render } from './render.js';
import { whileShown } from './views.js';

/** Lists the writes that nodes keep for unreachable primaries. @param {import('./connection.js').Connection} connection */
export function startHints(connection) {
  whileShown(['data'], 3000, async () => {
    if (location.hash !== '#data/keys') return;
    const place = find('#hints');
    try {
      /** @type {{ nodes: { node: string, hints: Record<string, number> }[] }} */
      const { nodes } = await (await connection.get('/v1/quorum', { signal: AbortSignal.timeout(20_000) })).json();
      const kept = nodes.flatMap(({ node, hints }) => Object.entries(hints).map(([to, count]) => `${node} keeps ${count} for ${to}`));
      const lines = kept.length > 0 ? kept : ['No writes are waiting for hinted hand-off.'];
      render(place, lines.map(line => h('p', {}, line)));
      place.dataset.hints = String(kept.length);
    } catch {
      render(place, [h('p', {}, 'The node did not answer. Retrying …')]);
    }
  });
}
