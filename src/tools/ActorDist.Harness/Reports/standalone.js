import { Player } from '../../../ActorDist.Node/Page/Assets/player.js';
import { Recording } from '../../../ActorDist.Node/Page/Assets/recording.js';
import { find, h, render } from '../../../ActorDist.Dashboard/Page/Assets/render.js';
import { drawSequence } from '../../../ActorDist.Node/Page/Assets/sequence.js';
import { Slides } from '../../../ActorDist.Node/Page/Assets/slides.js';

// Starts an exported tour or a report from the data in its own file.

const runItYourself = {
  name: 'run-it', title: 'Run it yourself', watch: '', button: '', source: '',
  claim: 'You need the .NET 10 SDK and a clone of the ActorDist repository. The first build takes a few minutes.',
  commands: [
    { command: './scripts/cluster.sh up 5', effect: 'Starts five nodes. Open http://127.0.0.1:8080/ and press Remove two.' },
    { command: './scripts/cluster.sh down', effect: 'Stops them.' },
    { command: './scripts/demo.sh --stage', effect: 'Runs this tour on a live cluster.' },
  ],
};

const embedded = JSON.parse(find('#data').textContent);
if (embedded.steps) {
  // The talk ends with the story that everything leads to. A visitor should see it first.
  /** @type {import('../../../ActorDist.Node/Page/Assets/slides.js').Step[]} */
  const talk = embedded.steps;
  const steps = [...talk.filter(({ name }) => name === 'remove-two'), ...talk.filter(({ name }) => name !== 'remove-two'), runItYourself];
  const slides = new Slides(find('#tour'), steps, embedded.takes);
  if (!location.hash) slides.play(steps.find(({ name }) => embedded.takes[name])?.name);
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
