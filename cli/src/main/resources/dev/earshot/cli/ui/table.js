// A table in the box of blocks.css, which makes each row a card if the columns lack room.
import { tags } from './parts.js';

const { div, table, tbody, td, th, thead, tr } = /** @type {Record<string, Function>} */ (tags);

const CHARACTER = 7.3; // pixels
const PADDING = 11; // of a cell
const LONGEST = 16; // a longer text is wrapped

/** @param {string[]} texts */
const width = (texts) => Math.ceil(PADDING + CHARACTER * Math.min(LONGEST, Math.max(...texts.map((text) => text.length))));

/**
 * @param {string[]} headings of the cells
 * @param {{name: string, cells: {node: unknown, text: string}[]}[]} rows
 */
export function fitted(headings, rows) {
  const first = width(rows.map(({ name }) => name));
  const widths = headings.map((heading, column) => width([heading, ...rows.map(({ cells }) => cells[column].text)]));
  const needs = widths.reduce((sum, each) => sum + each, first);
  return div({ class: 'table', style: { '--needs': `${needs}px`, '--card-column': `${Math.max(...widths)}px` } },
    table({ class: 'values' },
      thead(tr(td({ style: { minWidth: `${first}px` } }),
        headings.map((heading, column) => th({ scope: 'col', style: { minWidth: `${widths[column]}px` } }, heading)))),
      tbody(rows.map(({ name, cells }) => tr(th({ scope: 'row' }, name),
        cells.map(({ node }, column) => td({ 'data-heading': headings[column] }, node)))))));
}
