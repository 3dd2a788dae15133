/**
 * Reads collections and arrays, with the loops and streams over them.
 *
 * <p>Invariant: the symbolic state on which a loop's body is read covers every state that earlier iterations can leave.
 *
 * <p>Take {@code for (int v : in) if (v > 0) k++}. {@code LoopReader} finds the elements: the message m(q) of each
 * sender q that was heard. {@code LoopFold} reads the body for an arbitrary q, sees that k changes, and makes k an
 * {@code LoopAccumulator} with a symbol of its own. A second reading changes nothing else, and gives the recurrence
 * {@code k' = m(q) > 0 ? k + 1 : k}, which the package {@code folds} solves. A last reading, on the values that k can
 * take, gives the obligations of the body, such as that {@code k++} does not overflow.
 */
@NullMarked
package dev.earshot.verifier.bytecode.iteration;

import org.jspecify.annotations.NullMarked;
