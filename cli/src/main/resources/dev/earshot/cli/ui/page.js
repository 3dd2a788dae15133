// The frame of the page: branches, files, messages and keys.
import { render } from './preact.js';
import { addRounds, ask, dismiss, goTo, listen, look, move, onChange, open, preset, save, set, showLibrary, state } from './store.js';
import { action, choice, stepName, tags } from './parts.js';
import { claims, searching, verdicts } from './claims.js';
import { isBroad, picture } from './picture.js';
import { round } from './round.js';
import { setup, states } from './states.js';

const { aside, dialog, div, h1, h2, h3, header, input, label, li, main, nav, p, pre, span, strong, ul } = tags;

const LARGEST_UPLOAD = 20 << 20;
const current = () => state.branches.find((branch) => branch.id === state.branch);
const hasHistory = () => state.branch > 0 || state.closed.length > 0;
const title = (branch) => `${branch.id} ${branch.name}`;

function toolbar() {
  const branch = current();
  const formats = [['itf', 'ITF'], ['svg', 'SVG'], ['junit', 'JUnit'], ['html', 'HTML']];
  return header(
    h1('Earshot', state.view && span(` ${state.view.name}`)),
    state.view && action([{ name: 'n', value: state.view.n }, ...state.view.parameters].map(({ name, value }) => `${name}=${value}`).join(' '),
      () => goTo(0), { id: 'group', class: 'link', title: 'Set n, parameters and inputs. Key: g' }),
    action('Open…', showLibrary, { title: 'Key: o' }),
    hasHistory() && div({ class: 'group' },
      action('Undo', () => ask('undo'), { off: branch?.undo === false, title: 'Key: Ctrl+Z' }),
      action('Redo', () => ask('redo'), { off: !branch?.redo, title: 'Key: Ctrl+Shift+Z' })),
    span({ class: 'working', 'aria-hidden': true }, 'running the code…'),
    branch && div({ class: 'group save', role: 'group', 'aria-label': 'Save as' }, span('Save as'),
      formats.map(([format, text]) => action(text, () => save(format)))));
}

/** The first click moves the tabs, so the second of a double click would hit another branch or button. */
const onClickCapture = (event) => { if (event.detail > 1) event.stopPropagation(); };

function branches() {
  const branch = current();
  const [closed] = state.closed;
  const others = state.branches.filter((each) => each !== branch && each.protocol === branch.protocol);
  return (branch || closed) && nav({ 'aria-label': 'Branches', onClickCapture },
    state.branches.map((each) =>
      action(title(each), () => look({ branch: each.id }), { key: each.id, class: 'tab', 'aria-current': each === branch })),
    branch && action('Branch', () => ask('fork'), { title: 'Copy this run into a new branch. Key: b' }),
    branch && action('Close', () => ask('close'), { title: `Close ${title(branch)}` }),
    closed && action('Reopen', () => ask('reopen', { branch: closed.id }), { title: `Reopen ${title(closed)}, with its history` }),
    others.length > 0 && choice('Compare with', state.against,
      [[0, 'Compare with…'], ...others.map((each) => [each.id, `Compare with ${title(each)}`])],
      (against) => ask('view', { against })));
}

function problem() {
  const { view } = state;
  const fault = view?.thrown ?? state.fault;
  if (!fault) return null;
  const where = view ? `The run stops ${fault.step ? 'in' : 'at'} ${stepName(view, fault.step)}` : 'This run cannot be loaded';
  return div({ class: 'problem', id: 'fault' }, strong(`✗ ${where}: `), state.compiles ? fault.why : pre(fault.why), ' ',
    view && view.at !== fault.step && action('Go there', () => goTo(fault.step)));
}

async function upload({ target }) {
  const [file] = target.files;
  if (file?.size > LARGEST_UPLOAD) set({ error: `${file.name} has more than 20 MiB; open it with earshot ui FILE` });
  else if (file) await open('upload', { name: file.name, text: await file.text() });
  target.value = '';
}

function library({ runs, folder, protocols }) {
  const list = (names, choose) => ul({ class: 'names' }, names.map((name) => li(action(name, () => choose(name)))));
  const create = (protocol) => open('create', { protocol });
  const ref = (element) => { if (element && !element.open) element.showModal(); };
  return dialog({ ref, onClose: () => set({ library: null }), 'aria-labelledby': 'library' },
    h2({ id: 'library' }, 'Open a run'),
    state.error && p({ class: 'problem', role: 'alert' }, state.error),
    h3(`Kept runs in ${folder}`),
    runs.length ? list(runs, (name) => open('open', { name })) : p({ class: 'muted' }, 'None yet. verify, explore, sample, simulate and run keep theirs here.'),
    p(label('Another file: ', input({ type: 'file', accept: '.json', onChange: upload }))),
    protocols.own.length > 0 && [h3('A new run of your algorithm'), list(protocols.own, create)],
    h3('A new run from the catalogue'), list(protocols.catalogue, create),
    p(action('Cancel', () => document.querySelector('dialog').close())));
}

function errors() {
  const refusals = [...state.refused.values()].map(({ fields: { branch }, why }) => (branch === state.branch ? why : `in branch ${branch}, ${why}`));
  const lines = state.lost
    ? ['the server does not answer; reload the page, or start earshot ui again and open its new address']
    : [...refusals, state.error].filter(Boolean);
  return lines.length > 0 && p({ id: 'error', class: 'problem' }, lines.map((line) => `✗ ${line} `).join('\n'),
    !state.lost && action('Dismiss', dismiss));
}

function page() {
  const { view } = state;
  return div({ id: 'page', 'aria-busy': state.pending > 0 },
    toolbar(),
    branches(),
    problem(),
    view?.sharing && p({ class: 'problem', id: 'sharing' }, strong('✗ This run cannot be trusted: '), view.sharing),
    view ? main({ class: `${state.wide ? 'wide' : isBroad(view) ? 'broad' : ''} ${view.n > 9 ? 'many' : ''}` },
      div({ class: 'run' }, picture(view)),
      aside({ 'aria-label': 'This step' }, view.at === 0 ? setup(view) : round(view), searching(view), states(view)),
      !state.wide && aside({ 'aria-label': 'Claims' }, verdicts(), claims(view)))
      : main({ class: 'empty' }, state.ready && (state.branch
        ? p('The run and your place in it are kept. They come back when the code is repaired.')
        : p('Choose an algorithm or a kept run. ', action('Open…', showLibrary)))),
    div({ class: 'toasts' },
      div({ role: 'alert' }, !state.library && errors()),
      div({ role: 'status' }, state.note && p({ id: 'note' }, `${state.note} `, action('Dismiss', () => set({ note: '' }))))),
    state.library && library(state.library));
}

const KEYS = {
  j: () => move(1),
  k: () => move(-1),
  ArrowRight: () => move(1),
  ArrowLeft: () => move(-1),
  g: () => goTo(0),
  G: () => goTo(state.view.rounds),
  n: () => addRounds(1),
  a: () => state.view.at > 0 && preset('all'),
  m: () => document.querySelector('.matrix [tabindex="0"]')?.focus(),
  b: () => ask('fork'),
  w: () => set({ wide: !state.wide }),
  o: showLibrary,
};

function pressed(event) {
  if (event.defaultPrevented || state.library || event.target.matches('input:not([type=checkbox]), select')) return;
  const scrolls = event.target.matches('.sheet, .scroll') && event.target.scrollWidth > event.target.clientWidth;
  if (scrolls && event.key.startsWith('Arrow')) return;
  const command = event.ctrlKey || event.metaKey;
  if (command && hasHistory() && ['z', 'y'].includes(event.key.toLowerCase())) {
    ask(event.key.toLowerCase() === 'y' || event.shiftKey ? 'redo' : 'undo');
  } else if (!command && !event.altKey && KEYS[event.key] && (state.view || event.key === 'o')) {
    KEYS[event.key]();
  } else {
    return;
  }
  event.preventDefault();
}

onChange(() => {
  render(page(), document.body);
  document.title = `${state.view ? `${state.view.name} – ` : ''}Earshot workbench`;
});
document.body.replaceChildren();
document.addEventListener('keydown', pressed);
addEventListener('resize', () => set({}));
await look(Object.fromEntries(new URLSearchParams(location.hash.slice(1))));
if (!state.branch) showLibrary();
listen();
