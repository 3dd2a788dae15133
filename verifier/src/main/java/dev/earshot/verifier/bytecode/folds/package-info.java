/**
 * Derives the result of a fold, as a term, from its step function.
 *
 * <p>Invariant: a closed form equals its recurrence after every prefix of the elements. A guessed form is used only if
 * {@code LinearArithmeticProver} proves its induction step.
 *
 * <p>For example, {@code k' = m(q) > 0 ? k + 1 : k} adds an amount that does not depend on k. So it is a total, and k
 * grows by the number of q with {@code m(q) > 0}. The step {@code b' = m(q) > b ? m(q) : b} is no total. But two
 * elements leave the value that the larger would leave alone, so it is a {@code SelectionRecurrence}: b ends as one step from
 * its initial value, on the largest element. ADR 0026 has an example in which one recurrence reads another.
 */
@NullMarked
package dev.earshot.verifier.bytecode.folds;

import org.jspecify.annotations.NullMarked;
