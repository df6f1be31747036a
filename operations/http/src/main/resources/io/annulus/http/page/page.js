// Shows what the node sends, once a second.

import {drawChart} from './charts.js';
import {at, colours, count, element, size, span, time} from './draw.js';
import {drawRing} from './ring.js';
import {problemsOf} from './problems.js';

let shown = null;
let marked = '';
let isChosen = false;

// What nodes reported before, so that counts become rates.
const before = new Map();
const rates = new Map();

const mark = (text, good) => element('span', {class: good ? 'good' : 'bad'}, text);

// A table cell's text that ends where those above and below it do.
const right = (text) => element('span', {class: 'right'}, text);

// Rows that have a name can be walked through with the arrow keys; the tab key finds one of them.
function fill(table, heads, rows) {
  const cell = (tag, value) =>
    value instanceof Node ? element(tag, {}, value) : element(tag, typeof value === 'number' ? {class: 'number'} : {}, String(value));
  const focused = table.contains(document.activeElement) ? document.activeElement.dataset.name : undefined;
  const reached = focused || (rows.some((row) => row.name === table.dataset.reached) ? table.dataset.reached : (rows[0] || {}).name);
  table.tHead.replaceChildren(element('tr', {}, ...heads.map((head) => element('th', {scope: 'col'}, head))));
  table.tBodies[0].replaceChildren(
    ...rows.map(({name, cells}) => {
      const attributes = name === undefined ? {} : {tabindex: name === reached ? 0 : -1, 'data-name': name, class: name === marked ? 'marked' : ''};
      return element('tr', attributes, ...cells.map((value) => cell('td', value)));
    }),
  );
  const again = focused === undefined ? undefined : [...table.tBodies[0].rows].find((row) => row.dataset.name === focused);
  if (again) {
    again.focus({preventScroll: true});
  }
}

function learnRates(state) {
  for (const {name, report} of state.nodes) {
    const last = before.get(name);
    if (report && (!last || last.at !== state.reportsAt)) {
      const now = {at: state.reportsAt, done: report['operations.done'] || 0, micros: report['operations.micros'] || 0};
      if (last && now.done >= last.done) {
        const done = now.done - last.done;
        rates.set(name, {perSecond: (1000 * done) / (now.at - last.at), micros: done ? (now.micros - last.micros) / done : -1});
      }
      before.set(name, now);
    }
  }
}

function merging(report) {
  const [jobs, done, total] = ['jobs', 'done.entries', 'total.entries'].map((name) => report['compaction.' + name] || 0);
  return jobs ? (total ? Math.floor((100 * done) / total) + ' %' : 'starting') : '';
}

// What a node tells of itself; nothing when it does not answer, or is of a version that tells less.
function reported({name, says, report}) {
  if (!report) {
    return Array(8).fill('');
  }
  const rate = rates.get(name);
  return [
    rate ? right(count(rate.perSecond)) : '…',
    right(rate && rate.micros >= 0 ? time(rate.micros) : ''),
    right(count(report['operations.under.way'] || 0)),
    right(size(report['transport.waiting.bytes'] || 0)),
    right(says && says.hintBytes ? size(says.hintBytes) : 'none'),
    right(size(report['storage.disk.bytes'] || 0)),
    right(size(report['storage.usable.bytes'] || 0)),
    right(merging(report)),
  ];
}

function drawNodes(state) {
  const other = at('other').value;
  const beside = state.nodes.find((node) => node.name === other);
  const colour = colours(state.nodes);
  const rows = state.nodes.map((node) => {
    const swatch = element('svg:svg', {class: 'swatch', viewBox: '0 0 1 1', 'aria-hidden': 'true'});
    swatch.append(element('svg:rect', {width: 1, height: 1, fill: colour.get(node.rack)}));
    const belief = beside && beside.says ? beside.says.beliefs[node.name] || 'unknown' : 'no response';
    return {
      name: node.name,
      cells: [
        element('span', {title: node.endpoint + (node.roundTripMicros < 0 ? '' : `, round trip ${time(node.roundTripMicros)}`)}, swatch, node.name),
        node.rack,
        right((100 * node.share).toFixed(1) + ' %'),
        mark(node.status + (node.status === 'up' ? '' : ' for ' + span(node.silentMillis)) + (node.maintenanceMillis ? ', in maintenance' : ''), node.status === 'up'),
        ...(beside ? [mark(belief, belief === 'up')] : []),
        node.says ? mark(node.says.standing + (node.outOfStep ? `, epoch ${node.says.epoch}` : ''), node.says.serving && !node.outOfStep) : 'no response',
        ...reported(node),
      ],
    };
  });
  const heads = ['Node', 'Rack', 'Keys', `${state.self} sees`, ...(beside ? [`${other} sees`] : []), 'State'];
  fill(at('nodes'), [...heads, 'Ops/s', 'Latency', 'In flight', 'Send queue', 'Hints', 'Disk used', 'Disk free', 'Compaction'], rows);
}

// Until somebody chooses: a node that sees something else, or any that answers.
function offerOthers(state) {
  const answering = state.nodes.filter((node) => node.name !== state.self && node.says);
  const names = answering.map((node) => node.name);
  const select = at('other');
  const seen = new Map(state.nodes.map((node) => [node.name, node.status]));
  const differing = answering.find((node) => Object.entries(node.says.beliefs).some(([name, status]) => seen.get(name) !== status));
  const wanted = isChosen || (names.includes(select.value) && !differing) ? select.value : (differing || answering[0] || {name: ''}).name;
  const options = names.length ? (isChosen && !names.includes(wanted) ? [wanted, ...names] : names) : [''];
  if (options.join('\n') !== [...select.options].map((option) => option.value).join('\n')) {
    select.replaceChildren(...options.map((name) => element('option', {value: name}, name || 'none')));
  }
  select.value = wanted;
}

function drawKeyspaces(state) {
  const rows = state.keyspaces.map((keyspace) => {
    const shownFor = (name) => {
      const found = keyspace.operations.find((one) => one.operation === name);
      return found && found.done ? `${time(found.halfMicros).replace(' ms', '')}, ${time(found.p99Micros)}` : '';
    };
    const sum = (what) => keyspace.operations.reduce((all, one) => all + one[what], 0);
    return {
      cells: [
        keyspace.name,
        keyspace.map ? element('span', {class: 'map'}, 'map, ' + keyspace.map) : keyspace.mode,
        `${keyspace.copies}, ${keyspace.reads}, ${keyspace.writes}`,
        mark((100 * (1 - keyspace.withoutQuorum)).toFixed(0) + ' %', keyspace.withoutQuorum === 0),
        shownFor('get'),
        shownFor('put'),
        count(sum('failed')),
      ],
    };
  });
  fill(at('keyspaces'), ['Keyspace', 'Mode', 'N, R, W', 'Available', 'Get p50, p99', 'Put p50, p99', 'Failed'], rows);
}

function drawRegions(state) {
  at('links').hidden = state.regions.length === 0;
  const rows = state.regions.map((region) => ({
    cells: [
      region.name,
      mark(region.state, region.state === 'up' || region.state === 'syncing'),
      region.direction,
      region.keyspaces.join(', '),
      `${span(region.lagMillis)}, ${size(region.lagBytes)}`,
      region.lastSyncMillis ? `${span(Math.max(0, state.at - region.lastSyncMillis))} ago` : 'none',
    ],
  }));
  fill(at('regions'), ['Region', 'State', 'Direction', 'Keyspaces', 'Lag', 'Last full sync'], rows);
}

function drawBackups(state) {
  const {running, lastGood, lastIncomplete, failed, restoring} = state.backups || {};
  const rows = [
    [restoring, 'restore unfinished'],
    [running, 'running'],
    [failed, mark('failed', false)],
    [lastIncomplete, mark('incomplete', false)],
    [lastGood, mark('last good', true)],
  ]
    .filter(([backup]) => backup)
    .map(([backup, what]) => ({cells: [backup.name, what, backup.node || '', backup.node ? `${span(Math.max(0, state.at - backup.startMillis))} ago` : '']}));
  at('series').hidden = rows.length === 0;
  fill(at('backups'), ['Backup', 'State', 'Node', 'Started'], rows);
}

function drawPast(state) {
  const [, perSecond, readHalf, readMost, writeHalf, writeMost] = state.history.points[state.history.points.length - 1] || [0, 0, -1, -1, -1, -1];
  const told = (half, most) => (half < 0 ? 'none' : `${time(half).replace(' ms', '')}, ${time(most)}`);
  at('here').textContent = state.self;
  at('rate-now').replaceChildren(element('b', {}, count(perSecond)), ' operations per second');
  at('time-now').replaceChildren(
    'Latency p50, p99:',
    element('span', {class: 'key read'}), 'reads ', element('b', {}, told(readHalf, readMost)),
    element('span', {class: 'key write'}), 'writes ', element('b', {}, told(writeHalf, writeMost)),
  );
  drawChart('rate', state.history, [{of: 1, style: 'all'}], {isTenfold: false, tell: count});
  const lines = [{of: 3, style: 'read slowest'}, {of: 5, style: 'write slowest'}, {of: 2, style: 'read'}, {of: 4, style: 'write'}];
  drawChart('time', state.history, lines, {isTenfold: true, tell: (micros) => (micros < 1000 ? micros + ' µs' : micros < 1e6 ? micros / 1000 + ' ms' : micros / 1e6 + ' s')});
}

function drawJobs(state) {
  const line = (job) => {
    const isOver = ['done', 'cancelled', 'failed'].includes(job.state);
    const of = job.total ? {max: job.total, value: Math.min(job.done, job.total)} : {};
    const what = job.what.join(', ');
    const bar = isOver ? null : element('progress', {...of, 'aria-label': what});
    const part = isOver || !job.total ? '' : Math.floor((100 * of.value) / job.total) + ' %';
    const words = element('span', {}, `${what}: ${job.state}${job.explanation ? '. ' + job.explanation : ''}`);
    return element('li', isOver ? {class: 'faint'} : {}, words, element('span', {class: 'part'}, part), bar);
  };
  const isOver = (job) => ['done', 'cancelled', 'failed'].includes(job.state);
  const all = [...state.changes, ...state.work].reverse();
  const sorted = [...all.filter((job) => !isOver(job)), ...all.filter(isOver)].map(line);
  at('jobs').replaceChildren(...(sorted.length ? sorted : [element('li', {class: 'faint'}, 'No streaming or compaction is running.')]));
}

function drawEvents(state) {
  const line = (event) => {
    const when = new Date(event.at);
    return element('li', {}, element('time', {datetime: when.toISOString(), class: 'faint'}, when.toLocaleTimeString()), ' ' + event.what);
  };
  at('events').replaceChildren(...(state.events.length ? state.events.map(line) : [element('li', {class: 'faint'}, `No events recorded on ${state.self}.`)]));
}

function drawProblems(state) {
  const problems = problemsOf(state);
  at('state').className = problems.length ? 'wrong' : '';
  at('summary').textContent = problems.length === 0 ? 'No problems' : problems.length === 1 ? '1 problem' : `${problems.length} problems`;
  const calm = `${state.self} can reach all ${state.nodes.length} nodes${at('other').value ? `, and so can ${at('other').value}` : ''}.`;
  at('problems').replaceChildren(...(problems.length ? problems : [calm]).map((line) => element('li', {}, line)));
}

function draw(state) {
  shown = state;
  const here = state.region ? `${state.self} in region ${state.region}` : state.self;
  document.title = `Annulus: ${here}`;
  at('opinion').textContent = `as seen by ${here}`;
  learnRates(state);
  offerOthers(state);
  drawProblems(state);
  drawRing(state, marked);
  drawPast(state);
  drawJobs(state);
  drawNodes(state);
  drawKeyspaces(state);
  drawRegions(state);
  drawBackups(state);
  drawEvents(state);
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

function listen() {
  const source = new EventSource('live');
  source.onmessage = (message) => {
    at('link').textContent = '';
    draw(JSON.parse(message.data));
  };
  source.onerror = () => {
    at('link').textContent = 'The node is not responding. The data shown is stale.';
    // Browsers try again by themselves, but not after an answer like that of a Karaf which is still starting.
    if (source.readyState === EventSource.CLOSED) {
      setTimeout(listen, 5000);
    }
  };
}

listen();
at('other').addEventListener('change', () => {
  isChosen = true;
  if (shown) {
    drawNodes(shown);
  }
});
for (const type of ['focusin', 'focusout', 'mouseover', 'mouseleave']) {
  at('nodes').addEventListener(type, highlight);
}
for (const type of ['mouseover', 'mouseleave']) {
  at('ring').addEventListener(type, highlight);
}
at('nodes').addEventListener('keydown', walk);
window.addEventListener('resize', () => shown && drawPast(shown));
