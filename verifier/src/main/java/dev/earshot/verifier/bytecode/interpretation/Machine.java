package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.Flow;
import dev.earshot.verifier.bytecode.flow.Region;
import dev.earshot.verifier.bytecode.purity.Reproducible;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.Unbuilt;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs methods on values made of terms. */
public final class Machine {
    /** Whether the arguments of rounds may depend on parameters. */
    public boolean roundsReadFields;

    private static final int DEEPEST = 60;

    public final ClassFiles files = new ClassFiles();
    public final Model model;
    public final Refusals refusals;
    public final Constants constants;
    public final TraceRecorder recorder = new TraceRecorder();

    public final UnreadCounterFinder counters = new UnreadCounterFinder();
    public final ClaimQuestions questions;
    public Reproducible reproducible;
    /** What is being read at the moment. */
    public Target target;
    /** Runs before each call that is read, and may throw to end the reading. */
    public Runnable checkpoint = () -> {};
    /** Whether code is taken to go on, unread, after a call that always fails. Only a proof can afford to be wrong there. */
    public boolean doubtsFailures;
    /** May replace the arguments of each call that is read. */
    public BiFunction<ClassFiles.Code, List<Val>, List<Val>> onCall = (code, arguments) -> arguments;
    /** Is told what each call that is read gives, unless it is void. */
    public Returns onReturn = (code, arguments, result) -> {};
    /** Reads loops and streams. */
    public Loop.Iteration iteration;

    /** Reads prints and log calls. */
    public Printing printing;

    private final Function<Method, Optional<Meaning>> meanings;
    private boolean outputClaimed;
    private final Map<ClassFiles.Code, Region> regions = new HashMap<>();
    private final CallStack calls = new CallStack();
    private int numbers;
    /** The senders of messages, by how deep inside lambdas and loops. */
    private final List<Var> senders = new ArrayList<>();

    public Machine(Model model, Refusals refusals, Function<Method, Optional<Meaning>> meanings) {
        this.meanings = meanings;
        this.model = model;
        this.refusals = refusals;
        this.questions = new ClaimQuestions(model);
        this.reproducible = new Reproducible(files, refusals);
        this.constants = new Constants(this);
        model.constants = constants;
    }

    /** Forgets the refusals since the mark; those of constants come again where the constants are read again. */
    public void forget(int mark) {
        if (refusals.forget(mark)) {
            reproducible = new Reproducible(files, refusals);
        }
    }

    /** A number that was not given out before. */
    public int number() {
        return numbers++;
    }

    /** The variable for the sender of a message, at this nesting depth of lambdas and loops over elements. */
    public Var sender(int depth) {
        while (senders.size() <= depth) {
            senders.add(Var.fresh("q", Sort.PID));
        }
        return senders.get(depth);
    }

    /** Watches calls, and changes nothing that is read. */
    public interface Returns {
        void note(ClassFiles.Code code, List<Val> arguments, Val result);
    }

    /** Thrown where a call does not return: what follows it is not executed. */
    public static final class NeverReturns extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NeverReturns() {
            super(null, null, false, false);
        }
    }

    /**
     * The result of a call; the heap is left as the call leaves it.
     *
     * @param caller where it is called; null if the reader itself is the caller
     * @return null for void
     */
    public Val call(ClassFiles.Code code, List<Val> arguments, Map<Object, Val> heap, Path path, Site caller) {
        if (caller != null && caller.depth() > DEEPEST) {
            throw new Unreadable("calls are nested more than " + DEEPEST + " deep", code.method().name);
        }
        checkpoint.run();
        ClassFiles.initialise(code.owner());
        boolean claimsOutput = target.kind == Target.Kind.CLAIM && isOutput(code);
        outputClaimed |= claimsOutput;
        calls.enter(code, arguments);
        Val result;
        try {
            Activation activation = new Activation(this, code, caller, path);
            List<Val> given = onCall.apply(code, arguments);
            result = claimsOutput
                    ? questions.ofOutput(arguments.get(0), () -> activation.run(given, heap))
                    : activation.run(given, heap);
        } finally {
            calls.leave();
        }
        if (caller != null) {
            target.called(code, arguments, result);
            if (result != null) {
                onReturn.note(code, arguments, result);
            }
        }
        return result;
    }

    /** What exactly this method means, if it has a meaning of its own. */
    Optional<Meaning> meaning(Method method) {
        return meanings.apply(method);
    }

    /** Whether the code gives the result of a process. Of a deciding process that is its decision. */
    private static boolean isOutput(ClassFiles.Code code) {
        return code.owner() == DecidingProcess.class && code.method().name.equals("decision")
                || code.method().name.equals("output")
                        && code.method().desc.equals("()Ljava/util/Optional;")
                        && RoundProcess.class.isAssignableFrom(code.owner());
    }

    /** Whether some claim that was read asks for what a process puts out. */
    public boolean isOutputClaimed() {
        return outputClaimed;
    }

    Region region(ClassFiles.Code code) {
        return regions.computeIfAbsent(code, it -> Flow.of(it.method()));
    }

    /**
     * The result of reading a method as logic, which also shows that it has no side effects. It is poison if the method
     * never returns, and absent if it cannot be read.
     *
     * @param looking the read-only target for which it is read
     */
    public Optional<Val> readOnly(Target looking, ClassFiles.Code code, List<Val> arguments, Map<Object, Val> heap) {
        target = looking;
        int refused = refusals.mark();
        Val value;
        try {
            value = call(code, arguments, heap, Path.START, null);
            target.require(value.isSet(), "the result is not null", Path.START, code.start(), true);
            Substitutions.terms(value).forEach(term -> Target.requireSame(term, "the result"));
            target.requireSameOperators();
        } catch (Unreadable | IllegalArgumentException | ArithmeticException problem) {
            value = null;
        } catch (NeverReturns never) {
            value = Val.Poison.WORD;
        }
        boolean isRead = refusals.mark() == refused;
        forget(refused);
        return isRead ? Optional.ofNullable(value) : Optional.empty();
    }

    /** The value computed, or poison after an error, which is recorded. */
    Val attempt(int size, Site site, Supplier<Val> computation) {
        try {
            return computation.get();
        } catch (Unreadable | IllegalArgumentException | ArithmeticException problem) {
            refusals.add(site, Unreadable.of(problem));
            return new Val.Poison(size);
        }
    }

    /** The value as a reference that is not null, which becomes an obligation. */
    public Val dereference(Val value, String use, Call call) {
        Unbuilt.refuseUseOf(value);
        Term set = value.isSet();
        call.require(set, "the reference is not null where " + use + " is called");
        return value.target();
    }
}
