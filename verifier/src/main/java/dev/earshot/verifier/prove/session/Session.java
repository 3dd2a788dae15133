package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Answers repeated questions about one algorithm: what follows from which invariants, and what a proof needed. Results
 * are reused from one question to the next. Any number of threads may ask.
 */
public final class Session {
    private static final int NAMED_PROCESSES = 3;

    /** Whether the premises are satisfiable. */
    public enum Possibility {
        /** A group was found that satisfies them. */
        SEEN,
        /** They were proved contradictory. */
        NONE,
        /** Neither. */
        NOT_KNOWN
    }

    private final RoundSystem system;
    private final Prover prover;
    private final SmallestGroups groups;
    private final ProofMemory memory;
    private final ComposedObligations composed;

    private final Memo<List<Labelled>, Possibility> possible = new Memo<>(this::findPossible);
    private final Memo<List<Labelled>, Boolean> contradictory = new Memo<>(this::isContradictory);

    /** Questions about this algorithm, answered by this prover. */
    public Session(RoundSystem system, Prover prover) {
        this(system, prover, SmallestGroups.of(prover, system));
    }

    /** The same, if the smallest groups that the constraints allow are known. */
    public Session(RoundSystem system, Prover prover, SmallestGroups groups) {
        this(system, prover, groups, new ProofMemory());
    }

    private Session(RoundSystem system, Prover prover, SmallestGroups groups, ProofMemory memory) {
        this.memory = memory;
        this.system = system;
        this.prover = prover;
        this.groups = groups;
        this.composed = new ComposedObligations(system);
    }

    /** Questions about the algorithm with other claims or by another prover, with the same groups and memory. */
    public Session about(RoundSystem other, Prover by) {
        return new Session(other, by, groups, memory);
    }

    /** The trace to which its prover adds. */
    @SuppressWarnings("exports")
    public AttemptTrace attempts() {
        return prover.attempts();
    }

    /** The proofs that the search for invariants has found. */
    public ProofMemory memory() {
        return memory;
    }

    /** The algorithm. */
    public RoundSystem model() {
        return system;
    }

    /** The obligations, with the invariants as they are stated. */
    public List<ProofObligation> proofObligations() {
        return Obligations.of(system);
    }

    /** The obligations with the earlier rounds of their phases. */
    public ComposedObligations composed() {
        return composed;
    }

    /** The smallest groups that the constraints allow. */
    public SmallestGroups groups() {
        return groups;
    }

    /** Decides a sequent without prior results. */
    public Outcome prove(Sequent sequent) {
        return prover.prove(sequent, groups.least());
    }

    /**
     * Hypotheses of the sequent that are enough for a proof. The hypotheses that describe the code are always included.
     * Of the stated ones, it keeps those that this proof used, or one more, if that proves sufficient; otherwise all.
     */
    public List<Labelled> needed(Sequent sequent, Outcome.Proved proof) {
        Set<String> core = prover.core(proof.certificate());
        Set<String> stated = system.stated();
        List<Labelled> unused = sequent.hypotheses().stream()
                .filter(each -> stated.contains(each.label()) && !core.contains(each.label()))
                .toList();
        if (isEnough(sequent, unused)) {
            return without(sequent, unused);
        }
        // a hypothesis that defines a variable was inlined, and so is in no core
        for (Labelled one : unused) {
            List<Labelled> others = unused.stream().filter(each -> each != one).toList();
            if (isEnough(sequent, others)) {
                return without(sequent, others);
            }
        }
        return sequent.hypotheses();
    }

    private boolean isEnough(Sequent sequent, List<Labelled> left) {
        return prover.proveForAll(new Sequent(sequent.name(), without(sequent, left), sequent.goal()))
                instanceof Outcome.Proved;
    }

    private static List<Labelled> without(Sequent sequent, List<Labelled> left) {
        return sequent.hypotheses().stream()
                .filter(each -> !left.contains(each))
                .toList();
    }

    /** Whether the session was cancelled, so that answers may be incomplete. */
    public boolean isCancelled() {
        return prover.isCancelled();
    }

    /** Whether some group satisfies the premises of the obligation. */
    public Possibility possibility(ProofObligation obligation) {
        List<Labelled> ranges = obligation.ranges();
        List<Labelled> all = new ArrayList<>(obligation.consistent());
        all.addAll(ranges);
        // a group may satisfy the premises only with an integer that its type does not have
        return !ranges.isEmpty() && contradictory.of(all) ? Possibility.NONE : possibility(obligation.consistent());
    }

    /** Whether some group satisfies all of these. */
    public Possibility possibility(List<Labelled> premises) {
        return possible.of(premises);
    }

    private boolean isContradictory(List<Labelled> premises) {
        // a witness costs far less than failing to prove a contradiction
        Sequent never = new Sequent("premises", premises, new Labelled("never", Literal.FALSE));
        ModelQuery witness =
                prover.query("witness").among(groups.least()).brief().integers(ModelQuery.Integers.SMALL);
        boolean hasWitness = LargeConstantSubstitutes.withoutFarBounds(never).isPresent()
                && prover.search(never, witness).refuted().isPresent();
        return !hasWitness && prover.contradictory("premises", withFirstProcesses(premises));
    }

    private Possibility findPossible(List<Labelled> premises) {
        if (groups.witnessed(prover, premises)) {
            return Possibility.SEEN;
        }
        return prover.contradictory("premises", premises)
                        || prover.contradictory("premises", withFirstProcesses(premises))
                ? Possibility.NONE
                : Possibility.NOT_KNOWN;
    }

    /**
     * Adds what is true of every group: its first processes have their numbers. Premises about all processes name none,
     * so a contradiction between two networks has nobody to be shown of.
     */
    private static List<Labelled> withFirstProcesses(List<Labelled> premises) {
        List<Labelled> more = new ArrayList<>(premises);
        for (int i = 0; i < NAMED_PROCESSES; i++) {
            Term number = Terms.integer(i);
            Term position = Terms.apply(Function.POSITION, Terms.apply(Function.IN_TURN, number));
            more.add(new Labelled("p" + i, Terms.implies(Terms.lt(number, Terms.n()), Terms.eq(position, number))));
        }
        return more;
    }
}
