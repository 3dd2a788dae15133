// Elements and small controls. Preact sets every name and value as text.
import { h } from './preact.js';

/** `tags.div({ class: 'x' }, child, …)`; the attributes may be left out. */
export const tags = new Proxy({}, {
  get: (_, tag) => (first, ...rest) => {
    const isAttributes = first?.constructor === Object;
    return isAttributes ? h(tag, first, ...rest) : h(tag, null, first, ...rest);
  },
});

const { button, h2, option, section, select } = tags;

export const range = (count, from = 0) => Array.from({ length: count }, (_, i) => from + i);
export const pid = (index) => `p${index}`;
export const stepName = (view, step) => (step === 0 ? 'the start' : `round ${view.offset + step}`);
export const isOutside = (view) =>
  view.truths.some((truth) => truth.broken && ['assumption', 'given', 'constraint'].includes(truth.kind));

export const panel = (id, title, ...content) =>
  section({ id, key: id, class: 'panel', 'aria-labelledby': `${id}-title` }, h2({ id: `${id}-title` }, title), ...content);

/** A button that is off keeps the focus, so that the keyboard does not lose its place. */
export const action = (label, onClick, { off = false, ...more } = {}) =>
  button({ type: 'button', 'aria-disabled': off, onClick: () => off || onClick(), ...more }, label);

/** @param options pairs of value and text */
export const choice = (label, value, options, choose) =>
  select({ 'aria-label': label, value, onChange: ({ target }) => choose(target.value) },
    options.map(([each, text]) => option({ value: each }, text)));

export const processes = (n) => range(n).map((p) => [p, pid(p)]);
