package dev.earshot.verifier.report;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundPredicate.HeardOfForm.DependsOn;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Warns of a run that no fixed set of f liars could cause. Most assumptions bound the liars of each round alone, and an
 * author who means f Byzantine processes then gets a run that is no fault of the algorithm.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ChangingLiars {
    /** An assumption for fixed liars: the name of its method, and that of the number in the assumption that it replaces. */
    private record Fixed(String method, String number) {}

    /** By the name of each predicate that lets the liars change, what to assume in its place. */
    private static final Map<String, Fixed> FIXED = Map.of(
            ValueFaults.atMostLiars(p -> 0).name(), new Fixed("onlyFirstLie", "f"),
            ValueFaults.atMostAltered(p -> 0).name(), new Fixed("onlyFirstLie", "alpha"),
            ValueFaults.safeKernelOfAllBut(p -> 0).name(), new Fixed("synchronousByzantine", "f"));

    private ChangingLiars() {}

    /** An indented line; empty unless the liars differ between rounds, and are more in all than an assumption's number. */
    public static String note(Trace trace) {
        return trace.protocol()
                .flatMap(protocol -> note(protocol, trace.schedule()))
                .map(note -> "  note: " + note + "\n")
                .orElse("");
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> note(Protocol<P> protocol, Schedule schedule) {
        List<Assumption<P>> assumptions = protocol.spec().assumptions();
        if (schedule.start().isPresent() || assumptions.stream().anyMatch(ChangingLiars::fixesLiars)) {
            return Optional.empty();
        }
        return assumptions.stream()
                .flatMap(assumption -> note(protocol, schedule, assumption).stream())
                .findFirst();
    }

    private static boolean fixesLiars(Assumption<?> assumption) {
        return assumption
                .named()
                .filter(RoundPredicate::isAboutAltered)
                .map(predicate -> predicate.form().dependsOn())
                .filter(dependsOn -> dependsOn == DependsOn.POSITIONS || dependsOn == DependsOn.ALIVE)
                .isPresent();
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> note(
            Protocol<P> protocol, Schedule schedule, Assumption<P> assumption) {
        RoundPredicate<P> predicate = assumption.named().orElse(null);
        Fixed fixed = predicate == null ? null : FIXED.get(predicate.name());
        List<Pid> liars = changingLiars(schedule, assumption);
        if (predicate == null || fixed == null || liars.isEmpty()) {
            return Optional.empty();
        }
        return predicate
                .form()
                .number()
                .map(number -> number.of(schedule.start(protocol).now().at(Pid.of(0))))
                .filter(most -> liars.size() > most)
                .map(most -> listed(liars) + " lie in this run, and " + fixed.number() + " = " + most + ": "
                        + predicate.name() + " lets the Byzantine processes change between rounds; for a fixed set of"
                        + " them assume "
                        + fixed.method() + "(" + fixed.number() + ")");
    }

    /** Who lies in the rounds of the assumption; nobody if one round has them all. */
    private static List<Pid> changingLiars(Schedule schedule, Assumption<?> assumption) {
        SortedSet<Pid> liars = new TreeSet<>(Comparator.comparingInt(Pid::index));
        int mostInOneRound = 0;
        for (int round = 0; round < schedule.rounds().size(); round++) {
            if (assumption.appliesIn(round)) {
                List<Pid> senders = schedule.rounds().get(round).altered().stream()
                        .map(HeardOfSets.Altered::sender)
                        .distinct()
                        .toList();
                mostInOneRound = Math.max(mostInOneRound, senders.size());
                liars.addAll(senders);
            }
        }
        return liars.size() > mostInOneRound ? List.copyOf(liars) : List.of();
    }

    /** As in {@code p0, p1 and p3}; there are at least two. */
    private static String listed(List<Pid> liars) {
        List<String> names = new ArrayList<>(liars.stream().map(Pid::toString).toList());
        String last = names.remove(names.size() - 1);
        return String.join(", ", names) + " and " + last;
    }
}
