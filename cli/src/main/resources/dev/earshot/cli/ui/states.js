// The start of a run, with what can be set there, and the state after a step.
import { edit } from './store.js';
import { field } from './field.js';
import { fitted } from './table.js';
import { action, isOutside, panel, pid, range, tags } from './parts.js';

const { details, div, input, label, p, span, strong, summary } = tags;

/**
 * A column for each process and a row for each of [name, cell, text]; with many processes, the other way round.
 * The texts, where a cell has one, say how wide it is.
 */
function byProcess(n, rows) {
  const cell = ([, node, text], process) => ({ node: node(process), text: text?.(process) ?? '' });
  return n <= 5
    ? fitted(range(n).map(pid), rows.map((row) => ({ name: row[0], cells: range(n).map((process) => cell(row, process)) })))
    : fitted(rows.map(([name]) => name), range(n).map((process) => ({ name: pid(process), cells: rows.map((row) => cell(row, process)) })));
}

/** The border of a field or button takes the room of one more character. */
const framed = (text) => `${text} `;

const editable = (view, values, which, more) => view.fields.map((name, index) => [name, (process) =>
  field(`${which}${name} of ${pid(process)}`, values[process][index],
    (value) => ({ edit: 'field', process, field: index, value, ...more })),
  (process) => framed(values[process][index])]);

/** If all invariants hold of a state that cannot occur, one is missing. */
function invariants(view) {
  const all = view.truths?.filter((truth) => truth.kind === 'invariant') ?? [];
  const names = (...statuses) => all.filter((truth) => statuses.includes(truth.atStart)).map((truth) => truth.name).join('; ');
  const [held, broken] = [names('true'), names('false', 'threw')];
  const fails = view.truths?.some((truth) => truth.broken) && !isOutside(view);
  return view.truths && div({ id: 'invariants' },
    held && p(strong({ class: 'good' }, '✓ It satisfies: '), held),
    broken && p(strong({ class: 'bad' }, '✗ It breaks: '), broken),
    !broken && fails && p('No invariant excludes this state, yet a claim breaks from it. If it cannot occur, what rules it out is the missing invariant.'));
}

function start(view) {
  const alive = ['alive', (process) => input({
    type: 'checkbox', 'aria-label': `${pid(process)} is alive`, checked: view.start.alive[process],
    onChange: () => edit('alive', { process }),
  })];
  return [
    p({ class: 'muted' }, `The run begins before round ${view.offset + 1}, in a state that may be unreachable.`),
    byProcess(view.n, [...editable(view, view.start.now, ''), alive]),
    invariants(view),
    details(summary('The initial state, for claims that refer to it'),
      byProcess(view.n, editable(view, view.start.initial, 'initial ', { initial: true }))),
  ];
}

export function setup(view) {
  return panel('step', view.start ? 'Start · any state' : 'Start',
    div({ class: 'bar' },
      label('n = ', field('n', view.n, (n) => ({ edit: 'size', n }), { inputmode: 'numeric', readonly: Boolean(view.start) })),
      view.parameters.map(({ name, value, meaning }) => label({ title: meaning }, `${name} = `,
        field(`Parameter ${name}`, value, (text) => ({ edit: 'parameter', name, value: text }))))),
    view.constraint && p({ id: 'constraint', class: 'bad' }, `✗ ${view.name} requires ${view.constraint}. `,
      view.parameters.length > 0 && action('Fit the parameters', () => edit('fit'))),
    view.start ? start(view) : byProcess(view.n, [['input', (process) =>
      field(`Input of ${pid(process)}`, view.inputs[process], (value) => ({ edit: 'input', process, value })),
    (process) => framed(view.inputs[process])]]));
}

function coins(tosses, process) {
  const flipped = (index) => tosses.map((side, i) => Number(side !== (i === index))).join('');
  return tosses.map((side, index) => action(String(side), () => edit('coin', { process, value: flipped(index) }),
    { 'aria-label': `Coin ${index + 1} of ${pid(process)}`, 'aria-pressed': side, title: 'Turn the coin over' }));
}

export function states(view) {
  const cells = view.state;
  if (!cells || cells[0].values.length < view.fields.length || (view.start && view.at === 0)) return null;
  const value = (index) => (process) => (view.at > 0 && cells[process].changed.includes(index)
    ? strong({ class: 'changed', title: 'changed in this round' }, cells[process].values[index])
    : span(cells[process].values[index]));
  const output = (process) => cells[process].output ?? '-';
  const rows = view.fields.map((name, index) => [name, value(index), (process) => cells[process].values[index]]);
  if (!view.fields.includes('decision')) rows.push(['output', output, output]);
  if (cells.some((cell) => cell.coins.length)) rows.push(['coins', (process) => coins(cells[process].coins, process), () => framed('false')]);
  return panel('state', view.at === 0 ? 'Initial state' : `State after round ${view.offset + view.at}`,
    byProcess(view.n, rows),
    action('Edit this state', () => edit('detach', { then: 0 }),
      { title: 'Let the run begin here, with fields that you can set. Undo brings the earlier rounds back.' }));
}
