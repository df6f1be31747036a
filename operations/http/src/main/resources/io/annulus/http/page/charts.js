// Lines over time, drawn in the pixels that there are, so that text stays text.

import {at, element, patch} from './draw.js';

const [LEFT, RIGHT, TOP, BOTTOM] = [52, 8, 8, 20];
const MINUTE = 60000;

// Round numbers up to the greatest value, from 0.
function evenTicks(most) {
  const rough = most / 3;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = [1, 2, 5, 10].map((part) => part * power).find((one) => one >= rough);
  return Array.from({length: Math.ceil(most / step) + 1}, (_, i) => i * step);
}

// Powers of ten around all values: times differ by more than a plain scale can show.
function tenfoldTicks(least, most) {
  const first = Math.floor(Math.log10(least));
  const last = Math.max(first + 2, Math.ceil(Math.log10(most)));
  return Array.from({length: last - first + 1}, (_, i) => 10 ** (first + i));
}

function path(points) {
  let isOpen = false;
  return points
    .map(([x, y]) => {
      if (y === null) {
        isOpen = false;
        return '';
      }
      const drawn = (isOpen ? 'L' : 'M') + x.toFixed(1) + ' ' + y.toFixed(1);
      isOpen = true;
      return drawn;
    })
    .join('');
}

// Lines are {of: index of the value in a point, style}; points are [millis, value, ...], -1 for none.
export function drawChart(id, history, lines, {isTenfold, tell}) {
  const svg = at(id);
  const [width, height] = [svg.clientWidth || 480, svg.clientHeight || 120];
  const values = history.points.flatMap((one) => lines.map((line) => one[line.of])).filter((value) => value > 0);
  const ticks = isTenfold
    ? tenfoldTicks(values.length ? Math.min(...values) : 100, values.length ? Math.max(...values) : 10000)
    : evenTicks(Math.max(3, ...values));
  const scale = (value) => (isTenfold ? Math.log10(value) : value);
  const [low, high] = [scale(ticks[0]), scale(ticks[ticks.length - 1])];
  const y = (value) => height - BOTTOM - ((scale(value) - low) / (high - low)) * (height - TOP - BOTTOM);
  // The time axis grows with the history, in steps that give three whole-minute ticks.
  const known = history.to - (history.points[0]?.[0] ?? history.to);
  const minutes = Math.min(history.spanMillis / MINUTE, 3 * Math.max(1, Math.ceil(known / (3 * MINUTE))));
  const x = (millis) => width - RIGHT - ((history.to - millis) / (minutes * MINUTE)) * (width - LEFT - RIGHT);
  const grid = ticks.flatMap((tick) => [
    element('svg:line', {x1: LEFT, x2: width - RIGHT, y1: y(tick), y2: y(tick), class: 'grid'}),
    element('svg:text', {x: LEFT - 7, y: y(tick) + 4, 'text-anchor': 'end'}, tell(tick)),
  ]);
  const clock = Array.from({length: 4}, (_, i) => Math.round((minutes * i) / 3)).map((ago) =>
    element(
      'svg:text',
      {x: x(history.to - ago * MINUTE), y: height - 4, 'text-anchor': ago === 0 ? 'end' : ago === minutes ? 'start' : 'middle'},
      ago === 0 ? 'now' : `−${ago} min`,
    ),
  );
  const drawn = lines.flatMap((line) => {
    const points = history.points.map((one) => [x(one[0]), one[line.of] < 0 || (isTenfold && one[line.of] === 0) ? null : y(one[line.of])]);
    const isDrawn = (index) => (points[index]?.[1] ?? null) !== null;
    const lone = points.filter((_, index) => isDrawn(index) && !isDrawn(index - 1) && !isDrawn(index + 1));
    return [
      element('svg:path', {d: path(points), class: 'line ' + line.style}),
      ...lone.map(([cx, cy]) => element('svg:circle', {cx, cy, r: 1.3, class: 'dot ' + line.style})),
    ];
  });
  svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
  patch(svg, ...grid, ...clock, ...drawn);
}
