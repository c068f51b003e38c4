// What the picture means, in plain words. No DOM here.

/**
 * Sentences about a cluster, the gravest first.
 * @param nodes name, state, fresh, peers (a map of name to how the node sees it) and perhaps process (running, paused, ended)
 * @param replicas the names of those that must agree
 * @param clocks how wrong clocks are, by node, where they are
 */
export function tell(nodes, replicas, clocks = new Map()) {
  const heard = nodes.filter(node => node.fresh && node.process !== 'ended');
  if (heard.length === 0) return [{ look: 'warn', text: 'No node has reported yet.' }];
  const said = [...sides(nodes, heard, replicas), ...silent(nodes, heard)];
  for (const [node, skew] of clocks) {
    said.push({ look: 'warn', text: `${node}'s clock is wrong by ${skew}. Last-write-wins can lose writes. Registers are not affected.` });
  }
  if (said.length > 0) return said;
  return [{ look: 'good', text: `All ${nodes.length} nodes are reachable.` }];
}

/** Nodes that see the same others are a side; what a side can do depends on how many replicas it sees. */
function sides(nodes, heard, replicas) {
  const majority = Math.floor(replicas.length / 2) + 1;
  const bySight = new Map();
  for (const node of heard) {
    const seen = nodes.map(other => other.name).filter(name => name === node.name || sees(node, name)).filter(name => replicas.includes(name));
    const key = seen.join();
    if (!bySight.has(key)) bySight.set(key, { members: [], seen });
    bySight.get(key).members.push(node.name);
  }
  const all = [...bySight.values()];
  if (replicas.length === 0 || all.every(side => side.seen.length === replicas.length)) return [];
  all.sort((a, b) => a.seen.length - b.seen.length);
  const fewest = all[0].seen.length;
  const said = fewest >= majority ? [{ look: 'good', text: `Every node sees at least ${fewest} of ${replicas.length} replicas: a majority, so registers stay available.` }] : all.map(({ members, seen }) => {
    const who = `${list(members)} ${members.length === 1 ? 'sees' : 'see'} ${seen.length} of ${replicas.length} replicas`;
    return seen.length >= majority
      ? { look: 'good', text: `${who}: a majority, so registers are available there.` }
      : { look: 'bad', text: `${who}: registers are unavailable there. The quorum store answers but may be stale.` };
  });
  const believers = all.filter(side => side.seen.length >= majority);
  const bridges = believers.length < 2 ? [] : believers[0].seen.filter(name => believers.every(side => side.seen.includes(name)));
  const apart = believers.some(side => side.members.some(member => believers.some(other => !other.seen.includes(member))));
  if (apart && bridges.length > 0) {
    said.unshift({ look: 'warn', text: `${list(bridges)} ${bridges.length === 1 ? 'reaches' : 'reach'} both sides, so both count a majority. The quorum store can diverge. Registers cannot.` });
  }
  return said;
}

function silent(nodes, heard) {
  return nodes.filter(node => !heard.includes(node)).map(({ name, state, process }) =>
    process === 'paused' ? { look: 'warn', text: `${name} is paused. The other nodes cannot tell that from a crash.` }
      : process === 'ended' || state === 'down' || state === 'gone'
        ? { look: 'bad', text: `${name} is dead. Its shards start on other nodes with their next request.` }
        : { look: 'warn', text: `${name} is unreachable. It may be dead, slow or partitioned.` });
}

/** Of many nodes only the peers are told of that are not as usual. */
function sees(node, name) {
  const peer = node.peers.get(name);
  return !peer || peer.isAvailable && peer.status !== 'Down';
}

function list(names) {
  return names.length > 6 ? `${names.slice(0, 5).join(', ')} and ${names.length - 5} others`
    : names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names[0];
}
