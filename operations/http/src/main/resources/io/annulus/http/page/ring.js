// The circle: nodes by rack, as wide as their share of the keys; within it the keys in order of token, and what is copied.

import {at, colours, element, patch, swatch} from './draw.js';

const [OUTER, INNER] = [152, 126];
const [KEYS_OUTER, KEYS_INNER] = [119, 111];
const CHORD = 107;
const LEAST_SHARE = 0.008;
const RACK_GAP = 0.008;
const MOST_LEVEL_LABELS = 16;
const MOST_CHORDS = 24;
const ROUND = 84;
const LONGEST_NAME = 12;
const [LEVEL_LETTER, TURNED_LETTER] = [8.5, 5.5];

const point = (turn, radius) => [radius * Math.sin(2 * Math.PI * turn), -radius * Math.cos(2 * Math.PI * turn)];
const text = (numbers) => numbers.map((number) => number.toFixed(2)).join(' ');

function sector(from, to, inner, outer) {
  // A whole circle has no direction, so it ends a little earlier.
  const end = Math.min(to, from + 0.9999);
  const large = end - from > 0.5 ? 1 : 0;
  return (
    `M${text(point(from, outer))}A${outer} ${outer} 0 ${large} 1 ${text(point(end, outer))}` +
    `L${text(point(end, inner))}A${inner} ${inner} 0 ${large} 0 ${text(point(from, inner))}Z`
  );
}

// Where each node lies, from 0 to 1: nodes of a rack side by side, with a gap after each rack.
function places(nodes) {
  const sorted = [...nodes].sort(
    (a, b) => a.rack.localeCompare(b.rack, 'en', {numeric: true}) || a.name.localeCompare(b.name, 'en', {numeric: true}),
  );
  const racks = new Set(nodes.map((node) => node.rack)).size;
  const gaps = racks > 1 ? racks * RACK_GAP : 0;
  const sum = sorted.reduce((all, node) => all + Math.max(node.share, LEAST_SHARE), 0);
  const found = new Map();
  let from = 0;
  sorted.forEach((node, index) => {
    const to = from + (Math.max(node.share, LEAST_SHARE) / sum) * (1 - gaps);
    found.set(node.name, {node, from, to, even: index % 2 === 0});
    const next = sorted[index + 1];
    from = to + (next && next.rack !== node.rack ? RACK_GAP : 0);
  });
  return found;
}

// The names of one cluster tend to differ at their end.
const shortened = (name) => (name.length > LONGEST_NAME ? '…' + name.slice(1 - LONGEST_NAME) : name);

function label(place, isLevel, isOther) {
  const {node} = place;
  const middle = (place.from + place.to) / 2;
  const words = {up: '', suspect: '? ', down: '✕ '}[node.status] + shortened(node.name);
  const attributes = {class: `label ${node.status}${isOther ? ' dim' : ''}${isLevel ? '' : ' small'}`};
  if (isLevel) {
    const [x, y] = point(middle, OUTER + 10);
    const side = Math.abs(x) < 20 ? 'middle' : x > 0 ? 'start' : 'end';
    return element('svg:text', {...attributes, x, y: y + 4 + (Math.abs(x) < 20 ? Math.sign(y) * 4 : 0), 'text-anchor': side}, words);
  }
  const turned = middle < 0.5 ? 360 * middle - 90 : 360 * middle + 90;
  const way = middle < 0.5 ? 1 : -1;
  return element(
    'svg:text',
    {...attributes, transform: `rotate(${turned.toFixed(2)})`, x: way * (OUTER + 5), y: 3, 'text-anchor': way > 0 ? 'start' : 'end'},
    words,
  );
}

// Neighbouring parts of one owner become one.
function spans(parts) {
  const all = [];
  parts.forEach((name, i) => {
    const before = all[all.length - 1];
    if (before && before.name === name) {
      before.to = (i + 1) / parts.length;
    } else {
      all.push({name, from: i / parts.length, to: (i + 1) / parts.length});
    }
  });
  return all;
}

// Lines from very many nodes would hide each other: those of a rack become one.
function gathered(moves, where) {
  if (moves.length <= MOST_CHORDS) {
    return moves.map((move) => ({...move, at: where.get(move.from)}));
  }
  const byRack = new Map();
  for (const move of moves.filter((one) => where.has(one.from))) {
    const {rack} = where.get(move.from).node;
    const known = byRack.get(rack + ' ' + move.to) || {from: rack, to: move.to, share: 0, at: {from: 1, to: 0}};
    const {from, to} = where.get(move.from);
    const at = {from: Math.min(known.at.from, from), to: Math.max(known.at.to, to)};
    byRack.set(rack + ' ' + move.to, {...known, share: known.share + move.share, at});
  }
  return [...byRack.values()];
}

// Lines go round the middle, where the text is, the shorter way; those to one node run side by side.
function chord(move, where, isOther) {
  const [from, to] = [move.at, where.get(move.to)];
  if (!from || !to) {
    return null;
  }
  const [start, end] = [(from.from + from.to) / 2, (to.from + to.to) / 2];
  const way = ((end - start + 1.5) % 1) - 0.5;
  const bend = Math.sign(way) * Math.min(0.04, Math.abs(way) / 2);
  const path = element('svg:path', {
    d:
      `M${text(point(start, CHORD))}Q${text(point(start, ROUND))} ${text(point(start + bend, ROUND))}` +
      `A${ROUND} ${ROUND} 0 0 ${way > 0 ? 1 : 0} ${text(point(end - bend, ROUND))}Q${text(point(end, ROUND))} ${text(point(end, CHORD))}`,
    class: 'move' + (isOther ? ' dim' : ''),
    'stroke-width': Math.min(6, 1.5 + 20 * move.share).toFixed(1),
    'marker-end': 'url(#arrow)',
  });
  path.append(element('svg:title', {}, `${move.to} streams from ${move.from}`));
  return path;
}

function arrow() {
  const shape = element('svg:path', {d: 'M0 0L6 3L0 6Z', class: 'arrow'});
  const marker = element(
    'svg:marker',
    {id: 'arrow', viewBox: '0 0 6 6', refX: 4, refY: 3, markerWidth: 9, markerHeight: 9, markerUnits: 'userSpaceOnUse', orient: 'auto'},
    shape,
  );
  return element('svg:defs', {}, marker);
}

function middle(state) {
  const up = state.nodes.filter((node) => node.status === 'up').length;
  const done = state.nodes.reduce((sum, node) => sum + (node.copied || 0), 0);
  const total = state.nodes.reduce((sum, node) => sum + (node.toCopy || 0), 0);
  const under = state.moves.length && total ? `${Math.floor((100 * done) / total)} % streamed` : `ring epoch ${state.epoch}`;
  return [
    element('svg:text', {y: 0, class: 'count'}, `${up} of ${state.nodes.length}`),
    element('svg:text', {y: 20, class: 'under'}, up === 1 ? 'node is up' : 'nodes are up'),
    element('svg:text', {y: 38, class: 'under'}, under),
  ];
}

export function drawRing(state, marked) {
  const where = places(state.nodes);
  const colour = colours(state.nodes);
  const colourOf = (name) => (where.has(name) ? colour.get(where.get(name).node.rack) : 'var(--faint)');
  const isOther = (name) => marked !== '' && marked !== name;
  const nodes = [...where.values()].map((place) => {
    const {node} = place;
    const path = element('svg:path', {
      d: sector(place.from, place.to, INNER, OUTER),
      fill: node.status === 'down' ? 'var(--card)' : colour.get(node.rack),
      class: `node ${node.status}${place.even ? '' : ' odd'}${isOther(node.name) ? ' dim' : ''}`,
      'data-name': node.name,
    });
    path.append(element('svg:title', {}, `${node.name}, ${node.rack}: ${(100 * node.share).toFixed(1)} % of the keys, ${node.status}`));
    return path;
  });
  const keys = spans(state.parts).map((one) =>
    element('svg:path', {
      d: sector(one.from, one.to, KEYS_INNER, KEYS_OUTER),
      fill: colourOf(one.name),
      class: 'keys' + (isOther(one.name) ? ' dim' : ''),
    }),
  );
  const moves = gathered(state.moves, where).map((move) => chord(move, where, marked !== '' && marked !== move.from && marked !== move.to));
  const isLevel = state.nodes.length <= MOST_LEVEL_LABELS;
  const longest = Math.max(...state.nodes.map((node) => shortened(node.name).length + 2));
  const half = OUTER + 12 + longest * (isLevel ? LEVEL_LETTER : TURNED_LETTER);
  const [across, down] = [Math.max(half, 225), isLevel ? 190 : half];
  at('ring').setAttribute('viewBox', `${-across} ${-down} ${2 * across} ${2 * down}`);
  patch(
    at('ring'),
    element('svg:title', {id: 'ring-title'}, 'Key ownership; the Nodes table shows the same data'),
    arrow(),
    ...keys,
    ...moves.filter((move) => move !== null),
    ...nodes,
    ...[...where.values()].map((place) => label(place, isLevel, isOther(place.node.name))),
    ...middle(state),
  );
  patch(at('racks'), ...[...colour].map(([rack, fill]) => element('li', {}, swatch(fill), rack || 'no rack')));
  const owners = [...new Set(state.moves.map((move) => move.to))];
  const streaming = owners.length > 1 ? `${owners.length} nodes must stream the data they will own.` : `${owners[0]} must stream the data it will own.`;
  patch(at('moves'), owners.length ? streaming : 'Outer ring: each node’s share of the keys. Inner ring: vnodes in token order.');
}
