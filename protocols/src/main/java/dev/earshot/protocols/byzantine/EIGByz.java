package dev.earshot.protocols.byzantine;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Consensus by exponential information gathering: for f + 1 rounds all relay what they were told and by whom, and then take
 * majorities from the leaves of that tree up to its root.
 *
 * <p>Safe, and all decide after f + 1 rounds, under two predicates. In each round more than (n + f)/2 processes are heard of by all,
 * unaltered. At least n - f are so in all rounds. With n &gt; 3f the second implies the first. Among five, two may be faulty, if
 * never in the same round. The command line takes f = 1; for two liars try
 * {@code ./earshot sample EIGByz --n 7 -P f=2 --rounds 200}. For n = 5, f = 2 and two values, a test gives all runs to a solver, which
 * finds none against agreement or unanimity. Its formulas are written by hand, and compared with this code on random runs.
 *
 * <p>Source: A. Bar-Noy, D. Dolev, C. Dwork, H. R. Strong, "Shifting gears", PODC 1987; N. Lynch, "Distributed Algorithms", 1996,
 * section 6.3.2. The predicates are those of H. Debrat, S. Merz, "Verifying fault-tolerant distributed algorithms in the Heard-Of
 * model", Archive of Formal Proofs, 2012, EigbyzDefs. Two things differ and change no decision: only the deepest level of the tree
 * has values, and a missing value becomes the default, 0, at once.
 */
public final class EIGByz extends DecidingProcess<Integer, Integer> {
    private static final int DEFAULT = 0;

    @Parameter("how many processes may be faulty, 0 <= f < n")
    final int f;

    /** The leaf with the label q1 … qk holds what qk said that … said that q1 began with. At the end only the root is left. */
    Tree vals;

    /** Tolerates f faulty processes. */
    public EIGByz(int f) {
        this.f = f;
    }

    /** Values by labels, which are lists of distinct processes. A tree of a wrong shape says the default where it has no leaf. */
    sealed interface Tree {
        int value();

        Tree child(Pid q);
    }

    record Leaf(Integer said) implements Tree {
        @Override
        public int value() {
            return said;
        }

        @Override
        public Tree child(Pid q) {
            return new Leaf(DEFAULT);
        }

        @Override
        public String toString() {
            return said.toString();
        }
    }

    record Fork(PidMap<Optional<Tree>> children) implements Tree {
        @Override
        public int value() {
            return DEFAULT;
        }

        @Override
        public Tree child(Pid q) {
            return branches().contains(q) ? children.get(q).get() : new Leaf(DEFAULT);
        }

        PidSet branches() {
            return children.where(Optional::isPresent);
        }

        @Override
        public String toString() {
            return children.values().stream()
                    .map(child -> child.map(Tree::toString).orElse("-"))
                    .collect(Collectors.joining(",", "[", "]"));
        }
    }

    @Override
    protected void init(Integer input) {
        vals = new Leaf(input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    /** Adds a level to the tree, and decides when there are f + 1. */
    final class Relay extends Round<Tree> {
        @Override
        public void send(Outbox<Tree> out) {
            out.broadcast(vals);
        }

        @Override
        public void update(Mailbox<Tree> in) {
            if (decided()) {
                return;
            }
            vals = extended(PidSet.empty(), PidMap.of(n(), q -> in.has(q) ? in.from(q) : new Leaf(DEFAULT)));
            if (round() == f) {
                decide(newval(vals));
                vals = new Leaf(decision());
            }
        }

        /** The new tree below a label, from what each process told of that label. */
        private Tree extended(PidSet label, PidMap<Tree> told) {
            return new Fork(PidMap.of(n(), q -> {
                if (label.contains(q)) {
                    return Optional.empty();
                }
                return Optional.of(
                        label.size() == round()
                                ? new Leaf(told.get(q).value())
                                : extended(
                                        label.with(q),
                                        PidMap.of(n(), s -> told.get(s).child(q))));
            }));
        }

        /** The value of a leaf; else that of a strict majority of the children, or the default. */
        private int newval(Tree tree) {
            if (!(tree instanceof Fork fork)) {
                return tree.value();
            }
            PidMap<Optional<Integer>> below =
                    PidMap.of(n(), q -> fork.children().get(q).map(this::newval));
            PidSet branches = fork.branches();
            for (Pid q : branches) {
                if (2 * below.where(v -> v.equals(below.get(q))).size() > branches.size()) {
                    return below.get(q).get();
                }
            }
            return DEFAULT;
        }
    }

    static final class Claims implements Specification<EIGByz> {
        @Override
        public void specify(Spec<EIGByz> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(ValueFaults.safeKernelMoreThan(p -> (p.n() + p.f) / 2));
            spec.assume(ValueFaults.synchronousByzantine(p -> p.f));

            spec.invariant("a decision comes after f + 1 rounds", g -> g.forAll(p -> p.decided() == g.round() > p.f));

            spec.property("unanimity", Consensus.unanimity(p -> p.vals.value()));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("all decide", Consensus.allDecided());

            spec.termination("all decide in round f + 1")
                    .from("f rounds are over", g -> g.forAll(p -> g.round() == p.f))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
