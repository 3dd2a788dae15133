package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.RoundRelation;
import org.jspecify.annotations.NullMarked;

/** The code whose operations an obligation is about. */
@NullMarked
public enum OperationOrigin {
    CONSTRAINT("constraint", Stage.CONSTRUCTION),
    INIT("init", Stage.CONSTRUCTION),
    GIVEN("given", Stage.INITIAL_STATE),
    OUTPUT("output()", Stage.ROUND_START),
    SEND("", Stage.ROUND_START),
    STATE_CLAIM("claim", Stage.ROUND_START),
    START("start", Stage.ROUND_START),
    ASSUMPTION("assumption", Stage.ROUND_START),
    CONDITION("condition", Stage.ROUND_START),
    ENFORCED("enforced", Stage.ROUND_START),
    ENOUGH("enough()", Stage.RECEPTION),
    UPDATE("", Stage.RECEPTION),
    STEP_CLAIM("claim", Stage.ROUND_END),
    /** No operation: the obligation is that a statement is true, or satisfiable. */
    STATEMENT("", Stage.ROUND_END);

    /**
     * The points of a run, in order. The premises at one of them may assume that the code of earlier stages has neither
     * thrown nor overflowed, and nothing of other code. So the first fault of a run refutes an obligation.
     */
    public enum Stage {
        /** There are parameters and inputs. */
        CONSTRUCTION,
        /** {@code init} has run. */
        INITIAL_STATE,
        /** All earlier rounds have run. */
        ROUND_START,
        /** All processes have sent. */
        RECEPTION,
        /** All processes have updated. */
        ROUND_END;

        /** Whether it comes later in a run than the other. */
        public boolean isAfter(Stage other) {
            return compareTo(other) > 0;
        }
    }

    private final String word;
    private final Stage stage;

    OperationOrigin(String word, Stage stage) {
        this.word = word;
        this.stage = stage;
    }

    /** The origin of one of the conditions of a round. */
    public static OperationOrigin of(RoundRelation round, Definedness operation) {
        return round.isOfOutput(operation) ? OUTPUT : round.isBeforeHearing(operation) ? SEND : UPDATE;
    }

    /** When the code runs. */
    public Stage stage() {
        return stage;
    }

    /** What reports call the code, which belongs to the round or the statement of this name. */
    String code(String owner) {
        return switch (this) {
            case INIT, OUTPUT -> word;
            case SEND, UPDATE, STATEMENT -> owner;
            case ENOUGH -> word + " of " + owner;
            case CONSTRAINT, GIVEN, STATE_CLAIM, START, ASSUMPTION, CONDITION, ENFORCED, STEP_CLAIM ->
                word + " \"" + owner + "\"";
        };
    }
}
