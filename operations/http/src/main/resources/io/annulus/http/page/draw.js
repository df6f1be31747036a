// What the parts of the page share. Names come from other machines, so all of them go in as text, never as markup.

const SVG = 'http://www.w3.org/2000/svg';

export const at = (id) => document.getElementById(id);

export function element(tag, attributes, ...children) {
  const made = tag.startsWith('svg:') ? document.createElementNS(SVG, tag.slice(4)) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes || {})) {
    made.setAttribute(name, value);
  }
  made.append(...children.filter((child) => child !== null));
  return made;
}

// Gives an element new children, and touches only what differs. So selected text and the focus stay, and a screen reader hears only news.
// A child with data-name keeps its element when others come or go before it.
export function patch(target, ...children) {
  const nameOf = (node) => node?.dataset?.name;
  const wanted = children.map((child) => (typeof child === 'string' ? new Text(child) : child));
  const names = new Set(wanted.map(nameOf));
  let old = target.firstChild;
  for (const fresh of wanted) {
    while (nameOf(old) !== undefined && !names.has(nameOf(old))) {
      const gone = old;
      old = old.nextSibling;
      gone.remove();
    }
    if (old?.nodeName === fresh.nodeName && nameOf(old) === nameOf(fresh)) {
      update(old, fresh);
      old = old.nextSibling;
    } else {
      target.insertBefore(fresh, old);
    }
  }
  while (target.childNodes.length > wanted.length) {
    target.lastChild.remove();
  }
}

function update(old, fresh) {
  if (old.isEqualNode(fresh)) {
    return;
  }
  if (old instanceof Text) {
    let same = 0;
    while (same < old.length && old.data[same] === fresh.data[same]) {
      same++;
    }
    old.replaceData(same, old.length - same, fresh.data.slice(same));
    return;
  }
  old.getAttributeNames().filter((name) => !fresh.hasAttribute(name)).forEach((name) => old.removeAttribute(name));
  for (const {name, value} of fresh.attributes) {
    if (old.getAttribute(name) !== value) {
      old.setAttribute(name, value);
    }
  }
  patch(old, ...fresh.childNodes);
}

export const swatch = (fill) =>
  element('svg:svg', {class: 'swatch', viewBox: '0 0 1 1', 'aria-hidden': 'true'}, element('svg:rect', {width: 1, height: 1, fill}));

const DATE_AND_TIME = new Intl.DateTimeFormat(undefined, {dateStyle: 'medium', timeStyle: 'medium'});

export const dateAndTime = (millis) => DATE_AND_TIME.format(millis);

export function size(bytes) {
  const units = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];
  let unit = 0;
  while (bytes >= 1024 && unit < units.length - 1) {
    bytes /= 1024;
    unit++;
  }
  return (unit === 0 || bytes >= 100 ? Math.round(bytes) : bytes.toFixed(1)) + ' ' + units[unit];
}

export function span(millis) {
  const seconds = Math.round(millis / 1000);
  return seconds < 120 ? seconds + ' s' : seconds < 7200 ? Math.round(seconds / 60) + ' min' : Math.round(seconds / 3600) + ' h';
}

export function time(micros) {
  const millis = micros / 1000;
  return (millis < 10 ? millis.toFixed(2) : millis < 100 ? millis.toFixed(1) : Math.round(millis)) + ' ms';
}

export const count = (number) => Math.round(number).toLocaleString('en');

// Blue, amber, green and the rest differ for the colour-blind as well; red is kept for what is wrong.
const RACK_COLOURS = 7;

export function colours(nodes) {
  const racks = [...new Set(nodes.map((node) => node.rack))].sort((a, b) => a.localeCompare(b, 'en', {numeric: true}));
  return new Map(racks.map((rack, index) => [rack, `var(--rack-${index % RACK_COLOURS})`]));
}
