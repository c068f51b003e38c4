import { h } from './render.js';

// The consistency models by their availability during a partition (Bailis et al., "Highly Available Transactions", 2014).

/** Each model has an experiment that shows its guarantee, or the anomaly that it forbids. */
const availabilities = [
  {
    title: 'Not available on every side',
    models: {
      'strict serializable': 'txn-lists', serializable: 'write-skew', 'snapshot isolation': 'read-skew', linearizable: 'cap', sequential: 'reorder',
    },
  },
  {
    title: 'Available if the client stays on one node',
    models: { causal: 'vector-clocks', PRAM: 'session-guarantees', 'read your writes': 'session-guarantees' },
  },
  {
    title: 'Can be available on any running node',
    models: {
      'read committed': 'aborted-read', 'monotonic reads': 'session-guarantees', 'monotonic writes': 'session-guarantees',
      'writes follow reads': 'session-guarantees', eventual: 'set-merge',
    },
  },
];

/** A saved page has no Experiments view, so there the commands are only tooltips. */
export function drawModels() {
  const canRun = Boolean(document.getElementById('experiments'));
  return availabilities.map(({ title, models }, index) => h('div', { class: `models series${index}` }, h('b', {}, title),
    Object.entries(models).map(([model, experiment]) =>
      h('a', { href: canRun && `#experiments/${experiment}`, title: `./scripts/lab.sh run ${experiment}` }, model))));
}
