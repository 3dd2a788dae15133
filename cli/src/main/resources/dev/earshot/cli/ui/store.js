// What the page knows, and how it asks the server. Nothing about a run is computed here.
import { stepName } from './parts.js';

export const state = {
  branches: [], closed: [], branch: 0, against: 0, view: null, fault: null, loads: 0, compiles: true, // the server's last answer
  at: 0, // the selected step, which outlasts code that gives no view
  search: { outcome: {} }, verification: { outcome: {} },
  explained: {}, library: null, error: '', note: '', pending: 0, lost: false, ready: false,
  refused: new Map(), // by the key of a field: the text that was typed, its request, and why it is no value
  wide: false, onward: false, pair: 0, process: 0, second: null, predicate: '', goal: '', awaited: null, searched: '', // choices in the page
};

let draw = () => {};
export const onChange = (listener) => { draw = listener; };

export function set(changes) {
  Object.assign(state, changes);
  draw();
}

async function post(route, fields = {}) {
  const given = Object.entries(fields).filter(([, value]) => value !== undefined);
  const response = await fetch(route, { method: 'POST', body: new URLSearchParams(given) }).catch(() => {
    throw new Error('the server does not answer');
  });
  const answer = await response.json();
  if (!response.ok) throw new Error(answer.error);
  return answer;
}

let queue = Promise.resolve();

const place = () => ({ branch: state.branch, against: state.against, at: state.at, rounds: state.view?.rounds });

/**
 * Requests go one at a time, so that each applies to the result of the one before. The work is given a place in the
 * branch that the user saw when asking, even if the page has turned to another branch since.
 */
function inTurn(work) {
  const seen = place();
  set({ pending: state.pending + 1 });
  queue = queue.then(() => work(seen.branch === state.branch ? place() : seen))
    .catch((error) => { state.error = error.message; })
    .then(() => set({ pending: state.pending - 1, ready: true }));
  return queue;
}

/** Whether the field that made this request still exists, in whichever branch and step. */
function hasField({ branch, edit, at = 0, process = 0, from = 0, to = 0, field = -1, name }) {
  const { view } = state;
  if (branch !== state.branch || !view) return state.branches.some(({ id }) => id === branch);
  return at <= view.rounds && Math.max(process, from, to) < view.n && field < view.fields.length
    && edit !== (view.start ? 'input' : 'field')
    && (name === undefined || view.parameters.some((parameter) => parameter.name === name));
}

async function show(route, fields) {
  const answer = await post(route, fields);
  const compared = state.against > 0;
  Object.assign(state, { view: null, fault: null, branch: 0, against: 0, error: '', explained: {} }, answer);
  if (compared !== state.against > 0) state.wide = !compared;
  state.refused = new Map([...state.refused].filter(([, { fields }]) => hasField(fields)));
  state.at = state.view?.at ?? Number(fields.at);
  history.replaceState(null, '', `#branch=${state.branch}&at=${state.at}${state.against ? `&against=${state.against}` : ''}`);
  explainSoon();
}

/** Asks for something that ends in a new view. */
export const ask = (route, fields = {}) => inTurn((where) => show(route, { ...where, ...fields }));
export const edit = (kind, fields = {}) => ask('edit', { edit: kind, ...fields });
export const preset = (kind, fields = {}) => edit(kind, { ...fields, onward: state.onward || undefined });
export const addRounds = (count) => inTurn((where) => show('edit', { ...where, edit: 'add', count, then: where.rounds + 1 }));

/** Looking changes no branch, so it follows the page to the branch that is shown by then. */
export const look = (fields = {}) => inTurn(() => show('view', { ...place(), ...fields }));
export const goTo = (at) => look({ at: Math.max(0, at) });
export const move = (steps) => inTurn(() => show('view', { ...place(), at: Math.max(0, state.at + steps) }));

/** Sends the text of the field with this key. */
export const enter = (key, text, fields) => inTurn(async (where) => {
  await show(fields.edit ? 'edit' : 'view', { ...where, ...fields }).then(
    () => state.refused.delete(key),
    (error) => state.refused.set(key, { text, fields, why: error.message }));
});

export function discard(key) {
  if (state.refused.delete(key)) set({ error: '' });
}

export const dismiss = () => set({ error: '', refused: new Map() });

/** For work on the run as the user has entered it. That is not the server's run while a text is refused, or an edit has just failed. */
function onEnteredRun(done, work) {
  set({ error: '', note: '' });
  return inTurn((where) => {
    const obstacle = state.error || (state.refused.size > 0 && 'correct or dismiss the value first');
    if (obstacle) throw new Error(`nothing was ${done}: ${obstacle}`);
    return work(where);
  });
}

export async function open(route, fields) {
  await ask(route, { against: 0, ...fields });
  if (!state.error) set({ library: null });
}

export const showLibrary = () => inTurn(async () => { state.library = await post('library'); });
export const verify = () => inTurn((where) => post('verify', where));
export const cancel = () => post('cancel').catch((error) => set({ error: error.message }));

export const search = (view, goal) => onEnteredRun('searched', async (where) => {
  const subject = `from ${stepName(view, where.at)} of branch ${where.branch}, ${goal.label}`;
  state.searched = view.name;
  state.awaited = (await post('search', { ...where, ...goal, subject })).id;
  openFound();
});

export const showFound = () => open('found', { job: state.search.id, name: state.search.outcome.label });

/** Only the tab that asked opens the run. */
function openFound() {
  if (state.search.id !== state.awaited || !state.search.outcome.found) return;
  state.awaited = null;
  showFound();
}

export const save = (format) => onEnteredRun('saved', async (where) => {
  const { name, text } = await post('export', { ...where, format });
  const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(new Blob([text])), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  state.note = `saved as ${name}`;
});

let explaining;

/** False conjuncts come after the view, so that they do not delay an edit. */
function explainSoon() {
  clearTimeout(explaining);
  const view = state.view;
  explaining = setTimeout(async () => {
    for (const { name } of view?.truths?.filter((truth) => truth.witnesses) ?? []) {
      if (state.view !== view) return;
      const explanation = await post('explain', { ...place(), claim: name }).catch(() => ({ parts: [] }));
      if (state.view === view) set({ explained: { ...state.explained, [`:${name}`]: explanation } });
    }
  }, 200);
}

function afterChange() {
  const { view, fault } = state;
  if (!state.compiles) return 'the sources do not compile, so nothing was executed';
  if (!view) return `the code has changed${fault ? '; the run cannot be loaded, so nothing was executed' : ''}`;
  const stop = view.thrown ?? fault;
  return `the code has changed; the run was executed again${stop ? `, and fails at ${stepName(view, stop.step)}` : ''}`;
}

/** Follows searches, verdicts and changes of class files, until the server is gone. */
export async function listen() {
  let seen;
  let loads = state.loads;
  for (let failures = 0; failures < 3;) {
    try {
      const status = await post('status', { seen });
      [seen, failures] = [status.version, 0];
      set({ search: status.search, verification: status.verification, lost: false });
      if (status.loads !== loads) {
        loads = status.loads;
        inTurn(async () => {
          await show('view', place());
          state.note = afterChange();
        });
      }
      openFound();
    } catch {
      [seen, failures] = [undefined, failures + 1];
      set({ lost: true });
      await new Promise((resume) => setTimeout(resume, 2000));
    }
  }
}
