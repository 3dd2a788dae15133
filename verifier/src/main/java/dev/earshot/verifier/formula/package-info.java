/** Interned, immutable, well-sorted logic: terms, sorts, symbols, and their printing. */
@Api
package dev.earshot.verifier.formula;

import dev.earshot.specs.api.Api;
