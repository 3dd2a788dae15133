// Finds what a reader cannot see of the tables, code and diagrams of a page.

/**
 * Whether a part of the element lies beside the screen, or outside a box that hides or scrolls its content.
 * @param {Element} element
 */
function isCutOff(element) {
  const inner = element.getBoundingClientRect();
  if (element.scrollWidth > element.clientWidth + 1 && element.clientWidth > 0) return true;
  for (let box = element.parentElement; box && box !== document.body; box = box.parentElement) {
    const outer = box.getBoundingClientRect();
    if (getComputedStyle(box).overflowX !== 'visible' && (inner.left < outer.left - 1 || inner.right > outer.right + 1)) return true;
  }
  return inner.left < -1 || inner.right > document.documentElement.clientWidth + 1;
}

/** @param {Element} element */
function saysThatItScrolls(element) {
  const drawing = element.closest('.drawing');
  return drawing !== null && getComputedStyle(drawing, '::before').content.includes('scroll');
}

/** @param {SVGTextElement} text */
const pixelsHigh = (text) => parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 1);

/**
 * Unfolds all details, and steps through all runs.
 * @param {Element} root
 * @returns {string[]}
 */
function clipped(root) {
  /** @type {Set<string>} */
  const found = new Set();
  /** @param {string} selector */
  const shown = (selector) => [...root.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  /** @param {string} what @param {Element} element */
  const report = (what, element) => found.add(`${what}: ${element.textContent?.replace(/\s+/g, ' ').slice(0, 40)}`);
  const checkBlocks = () => shown('table, tbody th, tbody td, td input, pre').filter(isCutOff)
    .forEach((element) => report('clipped', element.closest('table') ?? element));

  root.querySelectorAll('details').forEach((details) => { details.open = true; });
  checkBlocks();
  for (const step of root.querySelectorAll('input')) {
    if (step.type !== 'radio') continue;
    step.checked = true;
    checkBlocks();
  }
  for (const diagram of shown('.stepper svg, #timeline svg')) {
    if ([...diagram.querySelectorAll('text')].some((text) => pixelsHigh(text) < 8)) report('illegible', diagram);
    if (isCutOff(diagram) && !saysThatItScrolls(diagram)) report('scrolls unnoticed', diagram);
  }
  return [...found];
}
