// The box at the top: the node's list of problems, or why the page has no current data. It judges nothing itself.

import {at, dateAndTime, element, patch} from './draw.js';

const LABELS = {error: 'Calls fail', warning: 'Warning', note: 'Note'};

let self = 'The node';
let shownAt = 0;

function headline(style, summary, ...detail) {
  at('state').className = style;
  patch(at('summary'), summary);
  patch(at('detail'), ...detail);
  document.body.classList.toggle('stale', style === 'stale');
}

function entry({severity, cause, effect, advice}) {
  return element(
    'li',
    {class: severity},
    element('span', {class: 'severity'}, LABELS[severity]),
    element('div', {}, element('b', {}, cause), element('p', {}, effect), element('p', {class: 'faint'}, advice)),
  );
}

export function drawProblems(state) {
  self = state.self ?? 'The node';
  shownAt = Date.now();
  const alarms = state.problems.filter((problem) => problem.severity !== 'note');
  const summary = alarms.length === 0 ? 'No problems' : alarms.length === 1 ? '1 problem' : `${alarms.length} problems`;
  headline(alarms[0]?.severity ?? 'calm', summary);
  patch(at('problems'), ...state.problems.map(entry));
}

export function drawFault({why, text}) {
  const summary = {silent: `${self} is not responding`, login: 'The login was refused or is missing', viewers: 'Too many viewers', request: 'The request was refused'}[why];
  const next = {
    silent: 'Open the page of another node to see the cluster. This page keeps trying.',
    login: element('a', {href: ''}, 'Reload the page to log in'),
    viewers: 'Close another page. This page keeps trying.',
    request: 'This page keeps trying.',
  }[why];
  const age = shownAt ? element('b', {}, `Everything below is from ${dateAndTime(shownAt)}, and may no longer be true.`) : '';
  headline('stale', summary, text + ' ', next, age);
}
