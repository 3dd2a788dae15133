/** Writes clauses and their instances as scripts in SMT-LIB 2, without the help of any solver. */
@NullMarked
package dev.earshot.verifier.prove.smt.script;

import org.jspecify.annotations.NullMarked;
