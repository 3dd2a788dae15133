/** What terms mean on finite structures: values, and the evaluation of a term. */
@Api
package dev.earshot.verifier.formula.structure;

import dev.earshot.specs.api.Api;
