/** Writes clauses and their instances as scripts in SMT-LIB 2, without the help of any solver. */
@Api
@NullMarked
package dev.earshot.verifier.smt.script;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
