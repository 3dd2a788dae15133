// What is claimed: its truth along the run, searches from a step, and the verdicts of verify.
import { cancel, goTo, open, search, set, showFound, state, verify } from './store.js';
import { action, choice, isOutside, panel, pid, stepName, tags } from './parts.js';

const { code, details, div, li, p, pre, span, strong, summary, ul } = tags;

const MARKS = { true: '✓', false: '✗', threw: '!', not_asked: '·' };
const WORDS = { true: 'true', false: 'false', threw: 'threw', not_asked: 'does not apply' };

function strip(view, truth) {
  return div({ class: 'strip', 'aria-hidden': true }, truth.strip.map((status, index) => {
    const step = view.window.first + index;
    const notYet = truth.kind === 'reachable' && status === 'false';
    return span({
      class: `${notYet ? 'not_asked' : status} ${step === view.at ? 'here' : ''}`,
      title: `${stepName(view, step)}: ${WORDS[status]}`, onClick: () => goTo(step),
    }, notYet ? '–' : MARKS[status]);
  }));
}

function why(truth) {
  const { parts = [], source } = state.explained[`:${truth.name}`] ?? {};
  const line = (place, text) => p({ class: 'source' }, span({ class: 'muted' }, place), text && code(text));
  const bound = (part) => Object.entries(part.bindings).map(([name, value]) => `${name} = ${value}`).join(', ');
  return div({ class: 'why' },
    parts.map((part) => [
      p(code({ class: 'conjunct' }, part.text), bound(part) ? ` is false for ${bound(part)}` : ' is false'),
      part.source && part.place !== truth.place && line(part.place, part.source)]),
    p(truth.detail || (truth.witnesses.length ? `false of ${truth.witnesses.map(pid).join(', ')}` : 'false here')),
    line(truth.place, source));
}

function row(view, truth) {
  const here = truth.strip[view.at - view.window.first];
  const event = truth.broken ? 'breaks' : 'reached';
  return li({ key: truth.name, class: truth.broken ? 'broken' : '', 'data-claim': truth.name, 'data-status': here },
    div({ class: 'line' },
      span(strong(truth.name), ' ', span({ class: 'muted' }, truth.kind), here && span({ class: 'spoken' }, `: ${WORDS[here]}`)),
      truth.first >= 0 && action(`${event} ${truth.first ? 'in' : 'at'} ${stepName(view, truth.first)}`,
        () => goTo(truth.first), { class: `link ${truth.broken ? 'bad' : 'good'}` })),
    strip(view, truth),
    truth.witnesses && why(truth));
}

const rank = (truth) => (truth.broken ? 0 : truth.kind === 'invariant' ? 2 : 1);

export function claims(view) {
  const broken = view.truths?.filter((truth) => truth.broken) ?? [];
  return view.truths && panel('claims', 'Claims in this run',
    view.truths.length === 0 && p({ class: 'muted' }, 'The algorithm has no specification.'),
    p({ class: 'spoken', role: 'status' }, `${stepName(view, view.at)}; broken in this run: ${broken.map((truth) => truth.name).join(', ') || 'nothing'}`),
    isOutside(view) && p({ class: 'bad' }, 'The run leaves what is assumed. A claim that breaks from there on is not refuted.'),
    ul({ class: 'rows' }, [...view.truths].sort((a, b) => rank(a) - rank(b)).map((truth) => row(view, truth))),
    p({ class: 'muted' }, 'One mark for each round: ✓ true, ✗ false, ! threw, – not reached, · does not apply'));
}

export function searching(view) {
  const { running, subject, outcome } = state.search;
  const chosen = view.goals.find((goal) => goal.label === state.goal) ?? view.goals[0];
  const said = running ? 'searching…' : state.searched === view.name && (outcome.text ?? outcome.error);
  return panel('search', `Find a run from ${stepName(view, view.at)} that…`,
    div({ class: 'line' },
      choice('Goal', chosen.label, view.goals.map(({ label }) => [label, label]), (goal) => set({ goal })),
      running ? action('Cancel', cancel) : action('Find', () => search(view, chosen), { class: 'primary' })),
    p({ role: 'status' }, said && [span({ class: 'muted' }, `${subject}: `), said, ' ',
      outcome.found && action('Open it', showFound, { class: 'link' })]));
}

/** Why a termination is refuted, or that the algorithm blocks. Only an answer that the searches did not find is in doubt. */
function answer(job, { name, answer: { text, evidence, next, never, definite, run } }) {
  const [style, mark] = never ? ['bad', '✗ '] : definite ? ['', ''] : ['open', '? '];
  const show = () => open('verdict', { job, run, name: `verify ${name} for ever` });
  return div({ class: `answer ${style}` },
    run === undefined ? strong(mark, text) : action(mark + text, show, { class: `link ${style}`, title: 'Open its lasso' }),
    next && p(`Next: ${next}`),
    details(summary('Evidence'), pre(evidence.join('\n'))));
}

function copyable(what, text) {
  const copy = () => navigator.clipboard.writeText(text).then(
    () => set({ note: `copied ${what}` }),
    () => set({ error: `the browser refuses to copy ${what}; select the text, and copy it by hand` }));
  return div(pre(text), action(`Copy ${what}`, copy));
}

/** Good rounds that lead to the goal, and the Java that claims them. */
function derived({ text, proved, rounds, remarks, imports, java }) {
  return div({ class: `answer derived ${proved ? '' : 'open'}` },
    strong(proved ? '' : '? ', text),
    rounds.map((round, i) => p(`${i + 1} ${round}`)),
    remarks.map((remark) => p({ class: 'muted' }, remark)),
    details(summary('To paste into specify'), copyable('the imports', imports), copyable('the good rounds', java)));
}

function verdict(job, claim) {
  const style = claim.holds ? 'good' : claim.broken ? 'bad' : 'open';
  const text = `${{ good: '✓', bad: '✗', open: '?' }[style]} ${claim.strength}`;
  const advice = [...claim.diagnosis, claim.hint].filter(Boolean).join('\n');
  const show = () => open('verdict', { job, run: claim.run, name: `verify ${claim.name}` });
  return li({ key: claim.name, 'data-verdict': claim.name },
    div({ class: 'line' }, span(claim.name), claim.run === undefined
      ? span({ class: style }, text)
      : action(text, show, { class: `link ${style}`, title: 'Open its run', 'aria-label': `${claim.name}: ${claim.strength}` })),
    claim.answer && answer(job, claim),
    claim.derived && derived(claim.derived),
    claim.holdsIf && p({ class: 'muted' }, `if: ${claim.holdsIf}`),
    claim.progress.map((remark) => p({ class: 'muted' }, remark)),
    advice && details(summary('What to do'), pre(advice)));
}

export function verdicts() {
  const { id, running, activity, subject, outcome } = state.verification;
  const isOurs = subject === state.branches.find((branch) => branch.id === state.branch).protocol;
  const all = (isOurs && outcome.claims) || [];
  const held = all.filter((claim) => claim.holds);
  const list = (some) => ul({ class: 'rows' }, some.map((claim) => verdict(id, claim)));
  return panel('verdicts', 'Verdicts of verify',
    p({ role: 'status', class: 'muted' }, isOurs && (running ? `verifying… ${activity}` : outcome.error)),
    isOurs && outcome.refusals?.map((refusal) => pre({ class: 'bad' }, refusal)),
    isOurs && outcome.warnings?.map((warning) => p({ class: 'open' }, warning)),
    list(all.filter((claim) => !claim.holds)),
    held.length > 0 && details(
      summary({ class: 'good' }, `✓ ${held.length === all.length ? 'all' : `${held.length} of`} ${all.length} proved or reached`,
        held.some((claim) => claim.holdsIf) && ', some under premises'),
      list(held)),
    isOurs && outcome.answer && answer(id, { name: 'undecided', answer: outcome.answer }),
    isOurs && outcome.derived && derived(outcome.derived),
    isOurs && outcome.inferred?.length > 0 && details({ id: 'inferred' },
      summary('Inferred, to paste into specify'), copyable('the invariants', outcome.inferred.join('\n'))),
    (!isOurs || outcome.error) && action('Verify', verify));
}
