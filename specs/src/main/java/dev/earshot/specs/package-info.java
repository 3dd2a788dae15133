/**
 * What authors of algorithms write: processes, their rounds, and what they claim.
 *
 * <p>An algorithm extends {@link dev.earshot.specs.RoundProcess} or one of its subclasses, and lists its
 * {@link dev.earshot.specs.Round}s. Each round sends to an {@link dev.earshot.specs.Outbox} and updates the state from
 * a {@link dev.earshot.specs.Mailbox}. A nested {@link dev.earshot.specs.Specification} states the claims.
 *
 * <pre>{@code
 * public static final class HalfRule extends DecidingProcess<Integer, Integer> {
 *     Integer x;
 *
 *     @Override
 *     protected void init(Integer input) {
 *         x = input;
 *     }
 *
 *     @Override
 *     protected List<Round<?>> rounds() {
 *         return List.of(new Vote());
 *     }
 *
 *     final class Vote extends Round<Integer> {
 *         @Override
 *         public void send(Outbox<Integer> out) {
 *             out.broadcast(x);
 *         }
 *
 *         @Override
 *         public void update(Mailbox<Integer> in) {
 *             if (2 * in.countOf(x) >= n()) {
 *                 decide(x);
 *             }
 *         }
 *     }
 *
 *     static final class Claims implements Specification<HalfRule> {
 *         @Override
 *         public void specify(Spec<HalfRule> spec) {
 *             // false: two halves can decide different values
 *             spec.property("agreement", Consensus.agreement());
 *         }
 *     }
 * }
 * }</pre>
 */
@Api
package dev.earshot.specs;

import dev.earshot.specs.api.Api;
