/** Decides clauses and finite instances with Z3; the only package that sees it. */
@Api
package dev.earshot.verifier.smt;

import dev.earshot.specs.api.Api;
