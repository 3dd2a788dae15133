package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.Condition;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.state.InitialClasses;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.step.GlobalView;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.step.Pool;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Groups the initial states that no claim can distinguish.
 *
 * <p>A claim such as validity, {@code (init, now) -> now.forAll(p -> …)}, looks at the later state through one
 * condition on each process alone, or through some, all of which have to hold. For such a claim, an initial state only
 * determines which local states satisfy each condition. Initial states that agree on this form one class. The form is
 * detected by running the claim on a stand-in for the later state that answers these queries. A claim that asks
 * anything else has no classes.
 *
 * @param <P> the process
 */
public final class ClaimedClasses<P extends RoundProcess<?, ?>> implements InitialClasses {
    /** More outcomes of conditions than this are not looked at. */
    private static final long MOST = 20_000_000;
    /** So many outcomes cost about as much as the analysis that may spare most of them. */
    private static final long FEW = 20_000;

    /** No outcome of a condition is written like this. */
    private static final int END_OF_ROUND = 3;

    private final SearchSpace<P> plan;
    private final int n;
    private final Pool<P> pool;
    private final GlobalView<P> initial;
    private final GlobalView<P> later;
    private final VectorTable initials;
    private final List<Integer> classes = new ArrayList<>();
    private final List<int[]> representatives = new ArrayList<>();
    /** The local states below this number are accounted for by the classes. */
    private int covered;
    /** Conditions are asked of the local states from this number on; the earlier ones were compared before. */
    private int first;
    /** Whether the claims are shown to read only the fields of a process, and not its round, name or coordinator. */
    private boolean readsFieldsOnly;

    /** Answers the questions about the later state: no to one of them, and yes to the others. */
    private final class Question implements GlobalView.Questions<P> {
        private final int denied;
        private final ByteArrayOutputStream seen;
        private int asked;
        /** Whether a condition is being asked, which may ask for a coordinator; the claim around it is told of none. */
        private boolean looks;

        Question(int denied, ByteArrayOutputStream seen) {
            this.denied = denied;
            this.seen = seen;
        }

        @Override
        public boolean forAll(Condition<P> condition) {
            if (seen != null) {
                looks = true;
                look(condition, seen);
                looks = false;
                pool.coordinated(-1, -1, -1);
            }
            return asked++ != denied;
        }

        @Override
        public void other() {
            throw new GlobalView.Unanswered();
        }
    }

    /**
     * Classes for the local states known so far.
     *
     * @throws GlobalView.Unanswered if there are none
     */
    public ClaimedClasses(SearchSpace<P> plan) {
        this.plan = plan;
        this.n = plan.setup().n();
        this.pool = new Pool<>(plan);
        this.initial = pool.snapshot();
        this.later = pool.snapshot();
        this.initials = new VectorTable(n);
        InitialStates.each(
                plan,
                LocalStep.of(plan),
                state -> add(Arrays.copyOfRange(
                        state, plan.layout().locals(), plan.layout().locals() + n)));
        cover();
        divide();
    }

    /** Turns to the local states that were found since the last call. */
    private void cover() {
        first = covered;
        covered = plan.locals().size();
        // exact as far as it is compared
        double outcomes =
                (double) initials.size() * covered * n * plan.roundNumbers() * plan.shifts().length * coordinators();
        if ((outcomes > FEW || plan.isLarge()) && !readsFieldsOnly) {
            readsFieldsOnly = plan.setup().claims().stream()
                    .noneMatch(claim -> claim instanceof Claim.OfPair<P> pair
                            && claim.kind() != Claim.Kind.STEP
                            && plan.conditions().of(pair.claim()).context());
        }
        if ((readsFieldsOnly
                        ? (double) initials.size()
                                * covered
                                * plan.rounds().order().size()
                        : outcomes)
                > MOST) {
            throw new GlobalView.Unanswered();
        }
        plan.deadline().work(Deadline.EXECUTION * (long) initials.size());
    }

    private void add(int[] state) {
        initials.add(state);
        if ((long) initials.size() * n > MOST) {
            throw new GlobalView.Unanswered();
        }
    }

    private int coordinators() {
        return layout().coordinator() >= 0 ? n : 1;
    }

    private StateLayout layout() {
        return plan.layout();
    }

    /** Puts the initial states into classes by what the claims see of them. */
    private void divide() {
        Map<String, Integer> bySight = new HashMap<>();
        int[] state = new int[n];
        for (int i = 0; i < initials.size(); i++) {
            initials.get(i, state);
            String sight = sight(state);
            Integer known = bySight.putIfAbsent(sight, representatives.size());
            classes.add(known == null ? representatives.size() : known);
            if (known == null) {
                representatives.add(state.clone());
            }
        }
        if (plan.symmetric()) {
            for (int i = 0; i < initials.size(); i++) {
                initials.get(i, state);
                Arrays.sort(state);
                int known = initials.add(state);
                // what is given may hold under some names only
                if (known >= 0 || !classes.get(~known).equals(classes.get(i))) {
                    throw new GlobalView.Unanswered();
                }
            }
        }
    }

    /** All that the claims can see of an initial state, in the local states at hand. */
    private String sight(int[] state) {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        pool.fillInitial(initial, state, 0);
        for (Claim<P> claim : plan.setup().claims()) {
            if (claim instanceof Claim.OfPair<P> pair && claim.kind() != Claim.Kind.STEP) {
                int questions = ask(pair, -1, seen);
                seen.write(questions);
                for (int denied = 0; denied < questions; denied++) {
                    ask(pair, denied, null);
                }
            }
        }
        return seen.toString(StandardCharsets.ISO_8859_1);
    }

    /**
     * Runs the claim, which must be true if nothing is denied, and else false at once; gives the number of its
     * questions. Then it is true exactly if all answers are yes.
     */
    private int ask(Claim.OfPair<P> claim, int denied, ByteArrayOutputStream seen) {
        Question question = new Question(denied, seen);
        later.questions = question;
        pool.coordinated(-1, -1, -1);
        boolean holds;
        try {
            holds = holds(claim);
        } catch (Refinement e) {
            // of the coordinator, or of what no state keeps yet
            throw question.looks || layout().coordinator() < 0 ? e : new GlobalView.Unanswered();
        }
        if (question.looks
                || question.asked == 0
                || holds != (denied < 0)
                || denied >= 0 && question.asked != denied + 1) {
            throw new GlobalView.Unanswered();
        }
        return question.asked;
    }

    private boolean holds(Claim.OfPair<P> claim) {
        try {
            boolean holds = claim.claim().holds(initial, later);
            checkAsked();
            return holds;
        } catch (GlobalView.Unanswered | Refinement e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            checkAsked();
            throw new GlobalView.Unanswered();
        }
    }

    private void checkAsked() {
        initial.checkAsked();
        later.checkAsked();
        pool.checkAsked();
    }

    /** Notes of which processes in which local states the condition holds, in every round and for every coordinator. */
    private void look(Condition<P> condition, ByteArrayOutputStream seen) {
        if (readsFieldsOnly) {
            lookAtFields(condition, seen);
            return;
        }
        for (int c = 0; c < coordinators(); c++) {
            for (int shift : plan.shifts()) {
                for (int round = shift; round < shift + plan.roundNumbers(); round++) {
                    pool.coordinated(plan.rounds().phase(round), plan.layout().coordinator() >= 0 ? c : -1, -1);
                    look(condition, round, seen);
                }
            }
        }
    }

    private void look(Condition<P> condition, int round, ByteArrayOutputStream seen) {
        for (int p = 0; p < n; p++) {
            look(condition, round, p, seen);
        }
    }

    /** The same for a condition that can tell processes apart only by looking them up in the initial state. */
    private void lookAtFields(Condition<P> condition, ByteArrayOutputStream seen) {
        // the outcomes are the same in all rounds, but which fields are live is recorded for each round of the phase
        for (int round = 0; round < plan.rounds().order().size(); round++) {
            int lookUps = initial.lookUps();
            look(condition, round, 0, seen);
            for (int p = 1; p < n && lookUps != initial.lookUps(); p++) {
                look(condition, round, p, seen);
            }
            seen.write(END_OF_ROUND);
        }
    }

    private void look(Condition<P> condition, int round, int p, ByteArrayOutputStream seen) {
        for (int local = first; local < covered; local++) {
            seen.write(value(condition, pool.process(round, p, local)));
        }
    }

    private <T> int value(Condition<T> condition, T process) {
        try {
            int value = condition.holds(process) ? 1 : 0;
            checkAsked();
            return value;
        } catch (GlobalView.Unanswered | Refinement e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            checkAsked();
            return 2;
        }
    }

    @Override
    public synchronized int classOf(int[] locals) {
        int added = initials.add(locals);
        if (added >= 0) {
            throw new AssertionError("not an initial state: " + Arrays.toString(locals));
        }
        return classes.get(~added);
    }

    @Override
    public int[] representative(int index) {
        return representatives.get(index);
    }

    @Override
    public int count() {
        return representatives.size();
    }

    @Override
    public boolean isStable() {
        if (plan.locals().size() == covered) {
            return true;
        }
        cover();
        Map<Integer, String> byClass = new HashMap<>();
        int[] state = new int[n];
        for (int i = 0; i < initials.size(); i++) {
            initials.get(i, state);
            String sight = sight(state);
            String known = byClass.putIfAbsent(classes.get(i), sight);
            if (known != null && !known.equals(sight)) {
                return false;
            }
        }
        return true;
    }
}
