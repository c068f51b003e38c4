import { Player } from '../../ActorDist.Node/Page/Assets/player.js';
import { Recording } from '../../ActorDist.Node/Page/Assets/recording.js';
import { find, h, render } from '../../ActorDist.Dashboard/Page/Assets/render.js';
import { drawSequence } from '../../ActorDist.Node/Page/Assets/sequence.js';
import { Slides } from '../../ActorDist.Node/Page/Assets/slides.js';

// Starts an exported tour or a report from the data in its own file.

const embedded = JSON.parse(find('#data').textContent);
if (embedded.steps) {
  const slides = new Slides(find('#tour'), embedded.steps, embedded.takes);
  // The talk ends with the story that everything leads to. A visitor should see it first.
  if (!location.hash) slides.play(embedded.takes['remove-two'] ? 'remove-two' : Object.keys(embedded.takes)[0]);
} else {
  const player = new Player(find('#player'));
  const recording = new Recording(embedded);
  player.open(recording);
  player.toEnd();
  const diagrams = recording.all('sequence').filter(mark => !mark.value);
  const opened = diagrams.find(mark => mark.rows?.some(row => row.problem)) ?? diagrams[0];
  render(find('#messages'), [opened && h('h2', {}, 'Messages'), ...diagrams.map(mark => h('details', { open: mark === opened },
    h('summary', {}, [`${recording.clock(mark.at)}: ${mark.subject}`, ...new Set(recording.faultsAt(mark.at).map(fault => fault.what))].join('. Fault: ')),
    h('section', { class: 'tall', tabindex: 0 }, mark.detail, drawSequence(mark.rows ?? [], 1000, recording.nodes))))]);
}
