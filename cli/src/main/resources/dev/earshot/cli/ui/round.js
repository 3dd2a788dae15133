// The editor of one round: its heard-of matrix, presets, lies and coordinators.
import { edit, preset, set, state } from './store.js';
import { field } from './field.js';
import { action, choice, panel, pid, processes, range, tags } from './parts.js';

const { button, caption, div, input, label, p, span, table, tbody, td, th, thead, tr } = tags;

const MARKS = { delivered: '●', lost: '✕', altered: '◆', silent: '○', absent: '·' };
const WORDS = {
  delivered: 'delivered', lost: 'lost', altered: 'altered', silent: 'heard, nothing sent', absent: 'not heard, nothing sent',
};
const STEPS = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] };

const selected = ({ n }) => Math.min(state.pair, n * n - 1);
const ends = (place, n) => ({ from: place % n, to: Math.floor(place / n) });

function describe(pair, { from, to }) {
  const fate = WORDS[pair.fate] ?? `${pair.heard ? 'heard' : 'not heard'}; the run stops before this round`;
  return `${pid(from)} → ${pid(to)}: ${pair.sent ? `${pair.sent}, ` : ''}${fate}${pair.fate === 'altered' ? ` into ${pair.lie}` : ''}`;
}

/** The matrix is one stop for Tab; the arrow keys move within it. */
function walk(event, n) {
  if (!STEPS[event.key]) return;
  const [down, right] = STEPS[event.key];
  const { from, to } = ends(Number(event.target.dataset.place), n);
  const within = (index) => Math.max(0, Math.min(index, n - 1));
  event.currentTarget.querySelector(`[data-place="${within(to + down) * n + within(from + right)}"]`).focus();
  event.preventDefault();
}

function matrix(view) {
  const { n } = view;
  const cell = (place) => {
    const pair = view.round.pairs[place];
    const text = describe(pair, ends(place, n));
    return td(button({
      type: 'button', class: pair.fate, 'data-place': place, 'aria-pressed': pair.heard, 'aria-label': text, title: text,
      tabindex: place === selected(view) ? 0 : -1,
      onFocus: () => set({ pair: place }),
      onClick: () => edit('hear', ends(place, n)),
    }, MARKS[pair.fate] ?? (pair.heard ? '○' : '·')));
  };
  return div({ class: 'scroll' },
    table({ class: `matrix ${n > 9 ? 'dense' : ''}`, role: 'grid', onKeyDown: (event) => walk(event, n) },
      caption('Each row hears of…'),
      thead(tr(td(), range(n).map((q) => th({ scope: 'col' }, n > 9 ? q : pid(q))))),
      tbody(range(n).map((to) => tr(th({ scope: 'row' }, pid(to)), range(n, to * n).map(cell))))));
}

function lie(view) {
  const place = selected(view);
  const pair = view.round.pairs[place];
  const { from, to } = ends(place, view.n);
  return view.altering && div({ class: 'bar' },
    'Lie from', choice('Sender of the lie', from, processes(view.n), (q) => set({ pair: to * view.n + Number(q) })),
    'to', choice('Receiver of the lie', to, processes(view.n), (r) => set({ pair: Number(r) * view.n + from })),
    'says', field('What arrives instead', pair.lie ?? '', (value) => ({ edit: 'lie', at: view.at, from, to, value }),
      { key: `${view.at} ${place}`, class: 'lie', placeholder: pair.sent ?? 'nothing is sent' }));
}

function presets(view) {
  const process = Math.min(state.process, view.n - 1);
  const second = Math.min(state.second ?? Math.ceil(view.n / 2), view.n - 1);
  const predicate = view.predicates.includes(state.predicate) ? state.predicate : view.predicates[0];
  const side = (first, last) => (first === last ? pid(first) : `${pid(first)}–${pid(last)}`);
  return div({ class: 'presets' },
    action('All hear all', () => preset('all'), { title: 'Key: a' }),
    label(input({ type: 'checkbox', checked: state.onward, onChange: ({ target }) => set({ onward: target.checked }) }),
      ' presets go on to the end'),
    action('Cut off', () => preset('cut', { process })),
    choice('Process to cut off', process, processes(view.n), (value) => set({ process: Number(value) })),
    view.n > 1 && [
      action('Split', () => preset('split', { process: second })),
      choice('Sides of the split', second, range(view.n - 1, 1).map((i) => [i, `${side(0, i - 1)} | ${side(i, view.n - 1)}`]),
        (value) => set({ second: Number(value) }))],
    action('Random', () => preset('random', { predicate, seed: Math.floor(Math.random() * 2 ** 31) })),
    choice('Predicate', predicate, view.predicates.map((name) => [name, name]), (value) => set({ predicate: value })));
}

export function round(view) {
  const place = selected(view);
  return panel('step', `Round ${view.offset + view.at} · ${view.round.name}`,
    matrix(view),
    p({ id: 'pair', class: 'code' }, describe(view.round.pairs[place], ends(place, view.n))),
    lie(view),
    presets(view),
    view.round.coordinators.map(({ number, process }) => label({ class: 'bar' },
      span(view.round.coordinators.length > 1 ? `Coordinator ${number}` : 'Coordinator'),
      choice(`Coordinator ${number}`, process, processes(view.n), (chosen) => edit('coordinator', { number, process: chosen })))),
    div({ class: 'bar' },
      action('Delete this round', () => edit('delete')),
      action('End the run here', () => edit('end'), { off: view.at === view.rounds })));
}
