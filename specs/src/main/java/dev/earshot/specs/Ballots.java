package dev.earshot.specs;

import org.jspecify.annotations.NullMarked;

/**
 * The voting argument that LastVoting, Paxos and their variants share, as invariants.
 *
 * <p>They are proved like any others, so a wrong argument here can lose a proof, but cannot give one.
 *
 * <p>For a process that last voted for {@code x} in ballot {@code ts}, and decides on a majority:
 *
 * <pre>{@code
 * Ballots.claim(spec, p -> p.x, p -> p.ts, p -> p.proposes, p -> p.proposal, (p, k) -> 2 * k > p.n());
 * }</pre>
 */
@NullMarked
public final class Ballots {
    private Ballots() {}

    /**
     * Claims that ballots are those of the phases so far, that the votes of one ballot agree, that a write quorum locks
     * each decision, and that nothing else is proposed after a decision.
     *
     * @param vote the value for which a process last voted; not read while its ballot is 0
     * @param ballot the phase of that vote plus one, or 0 before the first vote
     * @param proposes whether a process has chosen a value to put to the vote
     * @param proposal that value; read only while the process proposes
     * @param quorum whether that many votes of one ballot suffice for a decision, as in {@code (p, k) -> 2 * k > p.n()}
     */
    public static <P extends RoundProcess<?, V>, V> void claim(
            Spec<P> spec,
            Term<P, V> vote,
            IntTerm<P> ballot,
            Condition<P> proposes,
            Term<P, V> proposal,
            LocalClaim<P> quorum) {
        spec.invariant(
                "a ballot is 0, or a phase so far plus one",
                g -> g.forAll(p -> 0 <= ballot.of(p) && ballot.of(p) <= g.phase() + 1));
        spec.invariant(
                "the votes of one ballot agree",
                g -> g.forAll(p -> g.forAll(q -> ballot.of(p) <= 0
                        || ballot.of(q) != ballot.of(p)
                        || vote.of(p).equals(vote.of(q)))));
        spec.invariant(
                "a write quorum locks each decision",
                g -> g.forAll(p -> p.output().isEmpty()
                        || quorum.holds(
                                p,
                                g.count(q -> ballot.of(q) > 0
                                        && g.forAll(r -> ballot.of(r) < ballot.of(q)
                                                || vote.of(r).equals(p.output().get()))))));
        spec.invariant(
                "only the decision is proposed",
                g -> g.forAll(p -> p.output().isEmpty()
                        || g.forAll(q -> !proposes.holds(q)
                                || proposal.of(q).equals(p.output().get()))));
    }
}
