package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Condition;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.Term;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What single claims and assumptions can read of a process, from the instructions of all methods that they could run.
 * Each is analysed when it is first asked about. Safe for threads.
 */
@NullMarked
public final class ConditionFacts {
    /** The classes of the model that only call what they are given, or answer from their arguments. */
    private static final Set<Class<?>> PASSIVE = Set.of(
            RoundProcess.class,
            Round.class,
            Global.class,
            Condition.class,
            Term.class,
            IntTerm.class,
            StateClaim.class,
            PairClaim.class,
            LocalClaim.class,
            Specification.class,
            GoodPhases.class,
            Pid.class,
            PidSet.class,
            PidMap.class);

    private static final Set<Known.Use> OF_FIELDS_ALONE =
            Set.of(Known.Use.NOTHING, Known.Use.COUNTS_VALUES, Known.Use.OWN_ORDER);

    private final Protocol<?> protocol;
    private final List<?> inputs;
    private final IdentityHashMap<Object, Reads> known = new IdentityHashMap<>();
    private @Nullable Reach processes;

    /**
     * What some code may read.
     *
     * @param fields the names of the state fields
     * @param context whether also the round, the name of a process, or a coordinator
     * @param numbers whether it may tell processes by their numbers, or by their order
     * @param result whether it may ask for the output or the decision of a process
     */
    public record Reads(Set<String> fields, boolean context, boolean numbers, boolean result) {}

    /** @param inputs what processes start with */
    public ConditionFacts(Protocol<?> protocol, List<?> inputs) {
        this.protocol = protocol;
        this.inputs = inputs;
    }

    /** What a claim, an assumption or a condition of a good round may read. */
    public synchronized Reads of(Object condition) {
        return known.computeIfAbsent(condition, this::analysed);
    }

    /** What {@code init}, {@code send}, {@code enough} and {@code update} may read. */
    public synchronized Reads ofProcesses() {
        return reads(processes());
    }

    private Reach processes() {
        if (processes == null) {
            processes = CodeFacts.ofProcesses(protocol, inputs);
        }
        return processes;
    }

    private Reads analysed(Object condition) {
        Reach reach = new Reach(new Classes(protocol.type()));
        // a state may hold an object of any class that the processes mention
        processes().classes().forEach(reach::use);
        reach.objects()
                .ofProcess(
                        CodeFacts.process(protocol).process(), protocol.fields().fields());
        reach.objects().of(condition, "a claim", Reach.Because.OF_CLAIM);
        reach.finish();
        if (!reach.model().stream().allMatch(type -> PASSIVE.contains(type) || isAboutHeardOfSets(type))) {
            reach.call("output", CodeFacts.OUTPUT, Reach.Because.OF_CLAIM);
            reach.finish();
        }
        return reads(reach);
    }

    private static boolean isAboutHeardOfSets(Class<?> type) {
        return type.getPackageName().equals(PerRound.class.getPackageName());
    }

    private Reads reads(Reach reach) {
        Set<String> fields = new HashSet<>(protocol.fields().names());
        // the parts of a sequence are reached through code of the model
        if (reach.uses().contains(Known.Use.ANYTHING)
                || ProtocolStructure.whole(protocol).isSequence()) {
            return new Reads(fields, true, true, true);
        }
        fields.retainAll(reach.fieldsRead());
        return new Reads(
                fields,
                !OF_FIELDS_ALONE.containsAll(reach.uses())
                        || reach.model().stream().anyMatch(ConditionFacts::isAboutHeardOfSets),
                reach.uses().contains(Known.Use.NUMBER_OF_PROCESS)
                        || reach.iteration().byHashCodes().isPresent(),
                reach.calls("output", CodeFacts.OUTPUT) || readsDecision(reach));
    }

    private boolean readsDecision(Reach reach) {
        return DecidingProcess.class.isAssignableFrom(protocol.type())
                && reach.fieldsRead().contains("decision");
    }
}
