// The diagram, which the server draws, with the controls that move through it.
import { addRounds, edit, goTo, move, set, state } from './store.js';
import { field } from './field.js';
import { action, pid, stepName, tags } from './parts.js';

const { caption, div, h3, input, p, span, table, tbody, td, th, thead, tr } = tags;

const SMALLEST = 0.8; // the scale at which the diagram's text is still legible
const BESIDE = 800; // the pixels that the two other columns and all margins take

function clicked({ target }) {
  const step = target.closest('[data-step]');
  const pair = target.closest('[data-from]');
  if (pair) edit('hear', { at: step.dataset.step, from: pair.dataset.from, to: pair.dataset.to });
  else if (step) goTo(Number(step.dataset.step));
}

const drawn = new WeakMap();

function diagram(svg, at, attributes, mark = () => {}) {
  const ref = (element) => queueMicrotask(() => {
    const before = element && drawn.get(element);
    if (!element) return;
    if (before?.svg !== svg) insert(element, svg);
    mark(element);
    if (before?.svg === svg && before.at === at) return;
    drawn.set(element, { svg, at });
    element.querySelector('.current')?.classList.remove('current');
    const step = element.querySelector(`[data-step="${at}"]`);
    step?.classList.add('current');
    reveal(step);
  });
  return div({ ...attributes, ref });
}

/** The only markup that is not built here: the server has escaped its texts. Unchanged rounds keep their layout. */
function insert(element, svg) {
  const fresh = Object.assign(document.createElement('template'), { innerHTML: svg }).content.firstElementChild;
  const old = element.firstElementChild;
  if (old?.getAttribute('viewBox') === fresh.getAttribute('viewBox') && old.children.length === fresh.children.length) {
    old.ariaLabel = fresh.ariaLabel;
    [...fresh.children].forEach((part, i) => part.isEqualNode(old.children[i]) || old.children[i].replaceWith(part));
  } else {
    fit(fresh);
    element.replaceChildren(fresh);
  }
}

/** The diagram fills its column, as far as its text stays legible. */
function fit(svg) {
  const width = Number(svg.getAttribute('width'));
  Object.assign(svg.style, { width: '100%', height: 'auto', minWidth: `${SMALLEST * width}px`, maxWidth: `${1.3 * width}px` });
}

let widest = { of: '', width: 0 };

/** Whether the diagram needs the claims' column too. Its greatest width counts, so that edits do not move panels to and fro. */
export function isBroad(view) {
  const of = `${state.branch} ${view.n}`;
  const width = Number(view.diagram?.match(/ width="(\d+)"/)[1] ?? 0);
  widest = { of, width: Math.max(width, widest.of === of ? widest.width : 0) };
  return SMALLEST * widest.width > innerWidth - BESIDE;
}

/** Scrolls the diagram alone, and only up or down. */
function reveal(step) {
  const sheet = step?.closest('.sheet');
  if (!sheet) return;
  const [inner, outer] = [step.getBoundingClientRect(), sheet.getBoundingClientRect()];
  sheet.scrollTop += Math.min(inner.top - outer.top - 8, Math.max(0, inner.bottom - outer.bottom + 24));
}

/** The boxes of a process from its crash on, and the last box of a live process without a result. */
function markProcesses(element, view) {
  for (const box of element.querySelectorAll('[data-process]')) {
    const step = Number(box.closest('[data-step]').dataset.step);
    const { crashed, undecided } = view.processes[box.dataset.process];
    box.classList.toggle('crashed', step >= crashed);
    box.classList.toggle('undecided', undecided && !crashed && step === view.executed);
  }
}

function ends(view) {
  const those = (such) => view.processes.flatMap((marks, index) => (such(marks) ? [pid(index)] : [])).join(', ');
  const crashed = those((marks) => marks.crashed);
  const undecided = those((marks) => marks.undecided && !marks.crashed);
  return !view.thrown && view.executed === view.rounds && p({ id: 'ends' }, 'At the end: ',
    crashed && span({ class: 'crashed', title: 'No other process hears them' }, `${crashed} crashed`), ' ',
    undecided ? span({ class: 'undecided' }, `${undecided} undecided`) : `every ${crashed ? 'other ' : ''}process has a result`);
}

function stepper(view) {
  return div({ class: 'bar', role: 'group', 'aria-label': 'Steps' },
    action('⇤', () => goTo(0), { off: view.at === 0, 'aria-label': 'Start', title: 'Key: g' }),
    action('←', () => move(-1), { off: view.at === 0, 'aria-label': 'Previous round', title: 'Key: k or ←' }),
    action('→', () => move(1), { off: view.at === view.rounds, 'aria-label': 'Next round', title: 'Key: j or →' }),
    action('⇥', () => goTo(view.rounds), { off: view.at === view.rounds, 'aria-label': 'End', title: 'Key: G' }),
    span('round ', field('Round', view.offset + view.at, (round) => ({ round }), { size: 3 }), ` of ${view.offset + view.rounds}`),
    view.rounds > view.window?.last - view.window?.first && input({
      type: 'range', 'aria-label': 'Position in the run', min: 0, max: view.rounds, value: view.at,
      onChange: ({ target }) => goTo(Number(target.value)),
    }),
    div({ class: 'group' },
      action('+ Round', () => addRounds(1), { title: 'Add a round. Key: n' }),
      view.phase > 1 && action('+ Phase', () => addRounds(view.phase)),
      action('+ 10', () => addRounds(10), { 'aria-label': 'Add 10 rounds' }),
      action('Wide', () => set({ wide: !state.wide }), { 'aria-pressed': state.wide, title: 'Hide the claims. Key: w' })));
}

function comparison(view) {
  const { rows, count } = view.comparison;
  if (count === 0) return p({ id: 'comparison' }, 'The two runs are the same.');
  return div({ id: 'comparison', tabindex: 0 }, table({ class: 'values' },
    caption(count > rows.length ? `The first ${rows.length} of ${count} differences` : `Differences: ${count}`),
    thead(tr(['In', 'What', `Branch ${state.branch}`, `Branch ${state.against}`].map((text) => th({ scope: 'col' }, text)))),
    tbody(rows.map((row) => tr({ class: row.step === view.at ? 'here' : '' },
      td(action(stepName(view, row.step), () => goTo(row.step), { class: 'link', tabindex: -1 })),
      th({ scope: 'row' }, row.what), td(row.one), td(row.other))))));
}

export function picture(view) {
  if (!view.diagram) return stepper(view);
  const { first, last } = view.window;
  const compared = Boolean(view.comparison);
  return [
    stepper(view),
    view.marked.length > 0 && div({ class: 'bar', id: 'marked' },
      view.marked.map(({ first, text }) => action(text, () => goTo(first), { class: 'link' }))),
    ends(view),
    view.onward.length > 0 && p({ id: 'onward', class: 'muted' }, `In the rounds that you add, ${view.onward.join(', and ')}.`),
    view.dropped && p({ id: 'dropped', class: 'open' }, `The loop of this lasso is dropped: ${view.dropped}`),
    div({ class: 'sheet', key: 'sheet', tabindex: 0, role: 'group', 'aria-label': 'Space-time diagram' },
      first > 0 && action('↑ Earlier rounds', () => goTo(first), { class: 'more' }),
      div({ class: 'diagrams' },
        div(compared && h3(`Branch ${state.branch}`), diagram(view.diagram, view.at, { id: 'diagram', onClick: clicked }, (element) => markProcesses(element, view))),
        compared && div(h3(`Branch ${state.against}`), diagram(view.otherDiagram, view.at, { id: 'other' }))),
      last < view.executed
        ? action('↓ Later rounds', () => goTo(last + 1), { class: 'more' })
        : p({ class: 'muted' }, `Click ${view.n > 9 ? '' : 'an arrow, or '}a cell of the matrix, to lose or deliver a message. `,
          'Keys: j k step, m matrix, n new round, b branch, o open, w wide.')),
    compared && comparison(view),
  ];
}
