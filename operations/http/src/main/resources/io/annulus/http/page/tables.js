// The tables of nodes, keyspaces, regions and backups.

import {at, colours, count, element, patch, size, span, swatch, time} from './draw.js';

// What nodes reported before, so that counts become rates.
const before = new Map();
const rates = new Map();

const mark = (text, good) => element('span', {class: good ? 'good' : 'bad'}, text);

// Columns are [heading, cell of a row, style]. Rows of nodes can be walked through with the arrow keys, and the tab key finds one of them.
function fill(table, columns, rows, attributesOf = () => ({})) {
  const styled = (style) => (style ? {class: style} : {});
  patch(table.tHead, element('tr', {}, ...columns.map(([head, , style]) => element('th', {scope: 'col', ...styled(style)}, head))));
  const cells = (row) => columns.map(([head, cell, style]) => element('td', {'data-label': head, ...styled(style)}, cell(row)));
  patch(table.tBodies[0], ...rows.map((row) => element('tr', attributesOf(row), ...cells(row))));
}

function learnRates(state) {
  for (const {name, report} of state.nodes) {
    const last = before.get(name);
    if (!report) {
      before.delete(name);
      rates.delete(name);
    } else if (last?.at !== state.reportsAt) {
      const now = {at: state.reportsAt, done: report['operations.done'] ?? 0, micros: report['operations.micros'] ?? 0};
      if (last && now.done >= last.done) {
        const done = now.done - last.done;
        rates.set(name, {perSecond: (1000 * done) / (now.at - last.at), micros: done ? (now.micros - last.micros) / done : -1});
      }
      before.set(name, now);
    }
  }
}

function compaction(report) {
  const [jobs, done, total] = ['jobs', 'done.entries', 'total.entries'].map((name) => report['compaction.' + name] ?? 0);
  return jobs ? (total ? Math.floor((100 * done) / total) + ' %' : 'starting') : '';
}

function status(node, troubled) {
  const isUp = node.status === 'up';
  const text = node.status + (isUp ? (troubled.has(node.name) ? ', has a problem' : '') : ' for ' + span(node.silentMillis));
  return node.maintenanceMillis ? text + ', in maintenance' : mark(text, isUp && !troubled.has(node.name));
}

function standing({says, outOfStep, status}, state) {
  if (!says) {
    return status === 'down' ? '' : state.reportsAt ? 'no response' : '…';
  }
  const text = says.standing + (says.serving ? '' : ', not serving') + (outOfStep ? `, epoch ${says.epoch}` : '');
  return says.serving && !outOfStep ? text : mark(text, false);
}

// The viewer's choice stays on offer even if that node goes.
function offerOthers(state) {
  const select = at('other');
  const chosen = select.value;
  const names = new Set(['', ...state.nodes.map((node) => node.name).filter((name) => name !== state.self), chosen]);
  patch(select, ...[...names].map((name) => element('option', {value: name}, name || 'none')));
  select.value = chosen;
  return chosen;
}

export function drawNodes(state, marked) {
  learnRates(state);
  const other = offerOthers(state);
  const view = state.nodes.find((node) => node.name === other)?.says;
  const belief = ({name}) => (Object.hasOwn(view.notUp, name) ? mark(view.notUp[name], false) : mark('up', true));
  const colour = colours(state.nodes);
  const troubled = new Set(state.problems.filter((problem) => problem.severity !== 'note').flatMap((problem) => problem.nodes));
  const address = (node) => node.endpoint + (node.roundTripMicros < 0 ? '' : `, round trip ${time(node.roundTripMicros)}`);
  const figure = (head, cell) => [head, (node) => (node.report ? cell(node.report, rates.get(node.name), node) : ''), 'number'];
  const columns = [
    ['Node', (node) => element('span', {title: address(node)}, swatch(colour.get(node.rack)), node.name), 'name'],
    ['Status', (node) => status(node, troubled)],
    ...(other ? [[`${other} sees`, (node) => (view ? belief(node) : 'no response'), 'name']] : []),
    ['State', (node) => standing(node, state)],
    ['Rack', (node) => node.rack, 'name'],
    ['Keys', (node) => (100 * node.share).toFixed(1) + ' %', 'number'],
    figure('Ops/s', (report, rate) => (rate ? count(rate.perSecond) : '…')),
    figure('Latency', (report, rate) => (rate?.micros >= 0 ? time(rate.micros) : '')),
    figure('In flight', (report) => count(report['operations.under.way'] ?? 0)),
    figure('Send queue', (report) => size(report['transport.waiting.bytes'] ?? 0)),
    figure('Hints', (report, rate, {says}) => (says?.hintBytes ? size(says.hintBytes) : 'none')),
    figure('Disk used', (report) => size(report['storage.disk.bytes'] ?? 0)),
    figure('Disk free', (report) => size(report['storage.usable.bytes'] ?? 0)),
    figure('Compaction', compaction),
  ];
  const table = at('nodes');
  const reached = state.nodes.some((node) => node.name === table.dataset.reached) ? table.dataset.reached : state.nodes[0]?.name;
  fill(table, columns, state.nodes, ({name}) => ({tabindex: name === reached ? 0 : -1, 'data-name': name, class: name === marked ? 'marked' : ''}));
}

export function drawKeyspaces(state) {
  const latency = (name) => (keyspace) => {
    const found = keyspace.operations.find((one) => one.operation === name);
    return found?.done ? `${time(found.halfMicros).replace(' ms', '')}, ${time(found.p99Micros)}` : '';
  };
  const columns = [
    ['Keyspace', (keyspace) => keyspace.name, 'name'],
    ['Available', ({withoutQuorum}) => mark(Math.floor(100 * (1 - withoutQuorum)) + ' %', withoutQuorum === 0), 'number'],
    ['Mode', (keyspace) => (keyspace.map ? element('span', {class: 'map'}, 'map, ' + keyspace.map) : keyspace.mode), 'name'],
    ['N, R, W', (keyspace) => `${keyspace.copies}, ${keyspace.reads}, ${keyspace.writes}`],
    ['Get p50, p99', latency('get'), 'number'],
    ['Put p50, p99', latency('put'), 'number'],
    ['Failed', (keyspace) => count(keyspace.operations.reduce((all, one) => all + one.failed, 0)), 'number'],
  ];
  fill(at('keyspaces'), columns, state.keyspaces.toSorted((a, b) => b.withoutQuorum - a.withoutQuorum));
}

const ago = (state, millis) => `${span(Math.max(0, state.at - millis))} ago`;

export function drawRegions(state) {
  at('links').hidden = state.regions.length === 0;
  const columns = [
    ['Region', (region) => region.name, 'name'],
    ['State', (region) => mark(region.state, region.state === 'up' || region.state === 'syncing')],
    ['Direction', (region) => region.direction],
    ['Keyspaces', ({keyspaces}) => (keyspaces.length > 4 ? `${keyspaces.slice(0, 3).join(', ')} and ${keyspaces.length - 3} more` : keyspaces.join(', ')), 'name'],
    ['Lag', (region) => `${span(region.lagMillis)}, ${size(region.lagBytes)}`, 'number'],
    ['Last full sync', (region) => (region.lastSyncMillis ? ago(state, region.lastSyncMillis) : 'none'), 'number'],
  ];
  fill(at('regions'), columns, state.regions);
}

export function drawBackups(state) {
  const {running, lastGood, lastIncomplete, failed, restoring, failure} = state.backups;
  const rows = [
    [restoring, 'restore unfinished', ''],
    [running, 'running', ''],
    [failed, mark('failed', false), failure],
    [lastIncomplete, mark('incomplete', false), failed ? '' : failure],
    [lastGood, mark('last good', true), ''],
  ].filter(([backup]) => backup);
  at('series').hidden = rows.length === 0;
  const columns = [
    ['Backup', ([backup]) => backup.name, 'name'],
    ['State', ([, what]) => what],
    ['Node', ([backup]) => backup.node ?? '', 'name'],
    ['Started', ([backup]) => (backup.node ? ago(state, backup.startMillis) : ''), 'number'],
    ...(rows.some(([, , cause]) => cause) ? [['Cause', ([, , cause]) => cause, 'prose']] : []),
  ];
  fill(at('backups'), columns, rows);
}
