import { Player } from '../../ActorDist.Node/Page/Assets/player.js';
import { Recording } from '../../ActorDist.Node/Page/Assets/recording.js';
import { find } from '../../ActorDist.Dashboard/Page/Assets/render.js';
import { Slides } from '../../ActorDist.Node/Page/Assets/slides.js';

// Starts an exported tour or a report from the data in its own file.

const embedded = JSON.parse(find('#data').textContent);
if (embedded.steps) {
  new Slides(find('#tour'), embedded.steps, embedded.takes);
} else {
  const player = new Player(find('#player'));
  player.open(new Recording(embedded));
  player.toEnd();
}
