// A text field. What the server refuses stays in it, until it is corrected or discarded.
import { discard, enter, state } from './store.js';
import { tags } from './parts.js';

const { input } = /** @type {Record<string, Function>} */ (tags);

/**
 * A text that is sent on Enter or when it loses the focus. Escape brings back what the server has.
 * @param {string} label
 * @param {string | number} value what the server has
 * @param {(text: string) => object} request the fields of the edit, or of the view, that a text asks for
 * @param {{key?: string, [attribute: string]: unknown}} more `key` tells fields with the same label apart
 */
export function field(label, value, request, more = {}) {
  const key = `${state.branch} ${label} ${more.key ?? ''}`;
  const refused = state.refused.get(key);
  const shown = String(refused?.text ?? value);
  const { branch } = state;

  /** @param {HTMLInputElement | null} element */
  const ref = (element) => {
    if (element && element.dataset.shown !== shown) element.value = element.dataset.shown = shown;
  };
  /** @param {{target: HTMLInputElement}} event */
  const onChange = async ({ target }) => {
    const typed = target.value;
    await enter(key, typed, { branch, ...request(typed) });
    if (target.value === typed) target.value = target.dataset.shown ?? '';
  };
  /** @param {{key: string, target: HTMLInputElement}} event */
  const onKeyDown = (event) => {
    if (event.key !== 'Escape') return;
    event.target.value = String(value);
    discard(key);
    event.target.blur();
  };
  const size = Math.min(36, Math.max(3, shown.length + 1));
  return input({
    'aria-label': label, 'aria-invalid': Boolean(refused), spellcheck: false, autocomplete: 'off', size, ref, onChange, onKeyDown,
    ...more, key,
  });
}
