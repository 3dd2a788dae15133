package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Records which claims ask for a result, and which for the round. Their formulas need not show that: {@code p.round() % 2}
 * is a literal at each place of a phase of two rounds, and an {@code output()} may depend on the round alone.
 *
 * <p>A claim is known by its code, the function that its author has stated. Questions about an initial state do not count.
 */
@NullMarked
public final class ClaimQuestions {
    private final Model model;
    private final Set<Object> forResult = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Object> forRound = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The claim whose own code is being read. Null outside claims, and inside the code that gives a result. */
    private @Nullable Object asking;

    ClaimQuestions(Model model) {
        this.model = model;
    }

    /** Runs the reading of a claim, and records its questions. */
    public Val of(Object claim, Supplier<Val> reading) {
        return askedBy(claim, reading);
    }

    /** Runs the reading of a call that gives the output of a process, or of one of its parts. */
    Val ofOutput(Val receiver, Supplier<Val> reading) {
        if (asking == null || !(receiver instanceof Val.Process process) || !showsResult(process.view())) {
            return reading.get();
        }
        forResult.add(asking);
        return askedBy(null, reading);
    }

    private boolean showsResult(View view) {
        SequencePart holder = model.protocol.telling().holder();
        return !isInitial(view) && model.part(view).contains(holder);
    }

    private Val askedBy(@Nullable Object claim, Supplier<Val> reading) {
        Object outer = asking;
        asking = claim;
        try {
            return reading.get();
        } finally {
            asking = outer;
        }
    }

    /** Records that the code asks how far this state has come: for its round, its phase, or whether it has handed over. */
    public void noteRound(View view) {
        if (asking != null && !isInitial(view)) {
            forRound.add(asking);
        }
    }

    /** Records that the claim is stated of the first phase only, which is a question for the round. */
    public void noteFirstPhase(Object claim) {
        forRound.add(claim);
    }

    private static boolean isInitial(View view) {
        return view.moment() == Tense.INITIAL || view.started() != null;
    }

    /** Whether the claim calls the method that gives a result. */
    public boolean asksForResult(Object claim) {
        return forResult.contains(claim);
    }

    /** Whether the claim asks for the round, other than through that method. */
    public boolean asksForRound(Object claim) {
        return forRound.contains(claim);
    }
}
