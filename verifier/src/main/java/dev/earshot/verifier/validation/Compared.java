package dev.earshot.verifier.validation;

import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.engine.values.Uncopyable;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Definedness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Collects what is compared in one case; throws at the first difference. */
final class Compared {
    private final String subject;
    private final World world;
    private final Coverage coverage;
    private long made;
    private long outOfRange;
    private boolean isAllDefined = true;
    private boolean isWhole = true;

    Compared(String subject, World world, Coverage coverage) {
        this.coverage = coverage;
        this.subject = subject;
        this.world = world;
    }

    /** Looks which conditions turn out how. */
    void look(Root.Stage stage, int round, Structure structure) {
        if (world.isLookedAt()) {
            coverage.look(stage, round, structure, world);
        }
    }

    /** How many results were not compared, since an integer leaves its type. */
    long outOfRange() {
        return outOfRange;
    }

    /** Whether no operation has failed, by the code or as read. */
    boolean isAllDefined() {
        return isAllDefined;
    }

    /** Takes down that a part of the case is not compared, since that would cost too much. */
    void leaveOut() {
        isWhole = false;
    }

    boolean isWhole() {
        return isWhole;
    }

    /** Whether the term can be evaluated in this case; if not, it is left out. */
    boolean affords(Term term) {
        boolean affords = world.affords(term);
        isWhole &= affords;
        return affords;
    }

    long made() {
        return made;
    }

    String context(String what) {
        return "what was read of " + subject + " differs from what the code does: " + what + "\n" + world
                + "this is an error in Earshot; please report it with the algorithm and the seed";
    }

    /** Compares the rounds of a phase, which must be the same whatever the parameters are. */
    void sameRounds(Protocol<?> read, Protocol<?> instance) {
        made++;
        if (!read.rounds().equals(instance.rounds())) {
            throw new AssertionError(context(
                    "the rounds of a phase are " + names(instance) + " by the code and " + names(read) + " as read"));
        }
    }

    private static List<String> names(Protocol<?> protocol) {
        return RoundNames.of(protocol.rounds());
    }

    /**
     * Compares a value; the supplier gives records as {@link RecordSnapshot}s, and throws {@link JavaValues.Rejected} if there is no such object.
     *
     * @param what a format, which is filled only at a difference
     */
    void equal(Object result, Supplier<?> read, String what, Object... details) {
        made++;
        Object code = RecordSnapshot.of(result);
        Object value;
        try {
            value = read.get();
        } catch (JavaValues.Rejected e) {
            throw new AssertionError(context(what.formatted(details) + " is " + code
                    + " by the code and nothing that exists as read: " + e.getCause()));
        }
        if (!Objects.equals(code, value)) {
            throw new AssertionError(
                    context(what.formatted(details) + " is " + code + " by the code and " + value + " as read"));
        }
    }

    /**
     * What the code did against what has to be defined.
     *
     * @param running gives what the code throws, or null. It is not asked where an integer leaves its type: nothing is
     *     compared there, and a loop whose counter wraps around may never end.
     * @return whether the code went on with the numbers of the relation: it did not throw, and no integer left its type
     */
    boolean defined(
            String what,
            Supplier<Throwable> running,
            List<Definedness> defined,
            Structure structure,
            Map<Var, Value> variables) {
        made++;
        Definedness broken = null;
        Definedness certain = null;
        boolean inRange = true;
        for (Definedness each : defined) {
            boolean holds = JavaValues.truth(Evaluator.evaluate(each.condition(), structure, variables));
            if (!holds) {
                broken = each;
                inRange &= each.kind() == Definedness.Kind.DEFINED;
                certain = each.exact() ? each : certain;
            }
        }
        if (!inRange) {
            outOfRange++;
            isAllDefined = false;
            return false;
        }
        Throwable thrown = running.get();
        if (thrown != null && broken == null && defined.stream().noneMatch(Compared::rangesOverIntegers)) {
            Uncopyable.rethrow(thrown);
            throw new AssertionError(
                    context(what + " threw " + thrown + ", but all that must be defined is, as read: " + defined),
                    thrown);
        }
        if (thrown == null && certain != null) {
            throw new AssertionError(context(what + " did not throw, but this is false as read: " + certain));
        }
        isAllDefined &= thrown == null && broken == null;
        return thrown == null;
    }

    /** Such a condition is evaluated for some integers only, so it may be false unnoticed. */
    private static boolean rangesOverIntegers(Definedness each) {
        return !each.exact()
                && Rewriting.contains(
                        each.condition(),
                        part -> part instanceof Bind bind
                                && bind.variables().stream().anyMatch(it -> it.sort() == Sort.INT));
    }

    /** Runs the code when it is first asked what that throws. */
    static Supplier<Throwable> once(Runnable code) {
        List<Throwable> thrown = new ArrayList<>();
        return () -> {
            if (thrown.isEmpty()) {
                thrown.add(thrownBy(code));
            }
            return thrown.get(0);
        };
    }

    /** Runs the code; what it throws is the result. */
    static Throwable thrownBy(Runnable code) {
        try {
            code.run();
            return null;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return e;
        }
    }
}
