// Shows what the node sends, once a second.

import {drawFault, drawProblems} from './banner.js';
import {drawChart} from './charts.js';
import {at, count, dateAndTime, element, patch, time} from './draw.js';
import {listen} from './live.js';
import {drawRing} from './ring.js';
import {drawBackups, drawKeyspaces, drawNodes, drawRegions} from './tables.js';

const MOST_ENDED_JOBS = 3;

let shown = null;
let marked = '';

function drawPast(state) {
  const [, perSecond, readHalf, readMost, writeHalf, writeMost] = state.history.points.at(-1) ?? [0, 0, -1, -1, -1, -1];
  const told = (half, most) => (half < 0 ? 'none' : `${time(half).replace(' ms', '')}, ${time(most)}`);
  const legend = (style, words, figures) => element('span', {class: 'legend'}, element('span', {class: 'key ' + style}), words, element('b', {}, figures));
  patch(at('here'), state.self);
  patch(at('rate-now'), element('b', {}, count(perSecond)), count(perSecond) === '1' ? ' operation per second' : ' operations per second');
  patch(at('time-now'), 'Latency p50, p99: ', legend('read', 'reads ', told(readHalf, readMost)), ' ', legend('write', 'writes ', told(writeHalf, writeMost)));
  drawChart('rate', state.history, [{of: 1, style: 'all'}], {isTenfold: false, tell: count});
  const lines = [{of: 3, style: 'read slowest'}, {of: 5, style: 'write slowest'}, {of: 2, style: 'read'}, {of: 4, style: 'write'}];
  drawChart('time', state.history, lines, {isTenfold: true, tell: (micros) => (micros < 1000 ? micros + ' µs' : micros < 1e6 ? micros / 1000 + ' ms' : micros / 1e6 + ' s')});
}

// Running jobs first. Changes of the ring come before flushes and compactions, and the latest of each first.
function drawJobs(state) {
  const isOver = (job) => ['done', 'cancelled', 'failed'].includes(job.state);
  const line = (job) => {
    const of = job.total ? {max: job.total, value: Math.min(job.done, job.total)} : {};
    const bar = isOver(job) ? null : element('progress', {...of, 'aria-label': job.what});
    const part = isOver(job) || !job.total ? '' : Math.floor((100 * of.value) / job.total) + ' %';
    const words = element('span', {}, `${job.what}: ${job.state}${job.explanation ? ', ' + job.explanation : ''}`);
    return element('li', isOver(job) ? {class: 'faint'} : {}, words, element('span', {class: 'part'}, part), bar);
  };
  const kinds = [state.changes.toReversed(), state.work.toReversed()];
  const sorted = [...kinds.flat().filter((job) => !isOver(job)), ...kinds.flatMap((jobs) => jobs.filter(isOver).slice(0, MOST_ENDED_JOBS))];
  patch(at('jobs'), ...(sorted.length ? sorted.map(line) : [element('li', {class: 'faint'}, 'No streaming or compaction is running.')]));
}

function drawEvents(state) {
  const line = (event) =>
    element(
      'li',
      {'data-name': `${event.at} ${event.what}`},
      element('time', {datetime: new Date(event.at).toISOString(), class: 'faint'}, dateAndTime(event.at)),
      element('span', {}, event.what),
    );
  patch(at('events'), ...(state.events.length ? state.events.map(line) : [element('li', {class: 'faint'}, `No events recorded on ${state.self}.`)]));
}

// A frame of a host whose node has not started has only problems.
function draw(state) {
  drawProblems(state);
  shown = state.self ? state : null;
  document.querySelector('main').hidden = !shown;
  const here = state.region ? `${state.self} in region ${state.region}` : state.self;
  document.title = shown ? `Annulus: ${here}` : 'Annulus';
  patch(at('opinion'), shown ? `as seen by ${here}` : '');
  if (shown) {
    drawRing(state, marked);
    drawPast(state);
    drawJobs(state);
    drawNodes(state, marked);
    drawKeyspaces(state);
    drawRegions(state);
    drawBackups(state);
    drawEvents(state);
  }
}

function highlight(event) {
  const found = event.target.closest ? event.target.closest('[data-name]') : null;
  const name = found && event.type !== 'focusout' && event.type !== 'mouseleave' ? found.dataset.name : '';
  if (shown && name !== marked) {
    marked = name;
    drawRing(shown, marked);
    for (const row of at('nodes').tBodies[0].rows) {
      row.classList.toggle('marked', row.dataset.name === name);
    }
  }
}

function walk(event) {
  const row = event.target.closest('tr[data-name]');
  const next = row && {ArrowDown: row.nextElementSibling, ArrowUp: row.previousElementSibling}[event.key];
  if (next) {
    event.preventDefault();
    row.tabIndex = -1;
    next.tabIndex = 0;
    at('nodes').dataset.reached = next.dataset.name;
    next.focus();
  }
}

listen(draw, drawFault);
at('other').addEventListener('change', () => shown && drawNodes(shown, marked));
for (const type of ['focusin', 'focusout', 'mouseover', 'mouseleave']) {
  at('nodes').addEventListener(type, highlight);
}
for (const type of ['mouseover', 'mouseleave']) {
  at('ring').addEventListener(type, highlight);
}
at('nodes').addEventListener('keydown', walk);
window.addEventListener('resize', () => shown && drawPast(shown));
