package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A round in which processes have enough, and miss the goal of the good round.
 *
 * @param text the parameters, who is live, and whom the processes that close early have heard
 */
record EarlyClosingExample(int n, String text) {
    /**
     * The case that the structure describes and the schedule has executed.
     *
     * @param missed what is false in the end, as a clause
     */
    static EarlyClosingExample of(Schedule schedule, Structure structure, List<String> needs, String missed) {
        int n = structure.n();
        StringBuilder text = new StringBuilder("with n=" + n);
        schedule.parameters().forEach((name, value) -> text.append(" " + name + "=" + value));
        String live = set(n, q -> holds(structure, LiveProcessTerms.LIVE, q));
        text.append(live.equals(set(n, q -> true)) ? " and no crash" : " and only " + live + " live");
        text.append(", in a state that the invariants allow, ");

        List<String> early = new ArrayList<>();
        IntStream.range(0, n).forEach(p -> {
            String heard = set(n, q -> holds(structure, Vocabulary.HEARD, p, q));
            String altered = set(
                    n,
                    q -> holds(structure, Vocabulary.HEARD, p, q) && !holds(structure, Vocabulary.SAFELY_HEARD, p, q));
            boolean isAltered = structure.functions().contains(Vocabulary.SAFELY_HEARD) && !altered.equals("{}");
            if (!heard.equals(live)) {
                early.add("p" + p + " meets its progress condition on hearing " + heard
                        + (isAltered ? " with " + altered + " altered" : ""));
            }
        });
        return new EarlyClosingExample(
                n,
                text + String.join(", ", early) + "; the round then misses \"" + String.join("\" or \"", needs)
                        + "\", and " + missed);
    }

    private static boolean holds(Structure structure, Function function, int... processes) {
        List<Value> arguments =
                IntStream.of(processes).<Value>mapToObj(Value.Process::new).toList();
        return structure.valueOf(function, arguments).orElse(null) instanceof Value.Truth truth && truth.value();
    }

    private static String set(int n, IntPredicate has) {
        return IntStream.range(0, n).filter(has).mapToObj(q -> "p" + q).collect(Collectors.joining(", ", "{", "}"));
    }
}
