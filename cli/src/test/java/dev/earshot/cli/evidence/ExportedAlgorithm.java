package dev.earshot.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.evidence.RunBounds;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.tla.Bounds;
import dev.earshot.verifier.tla.ExportPlan;
import dev.earshot.verifier.tla.TlaExport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An algorithm that is exported without being proved, and the comparisons of its module with the running code. */
final class ExportedAlgorithm {
    private static final int MOST_ROUNDS = 8;
    private static final int RUNS = 12;
    private static final int COORDINATORS = 4 * MOST_ROUNDS;

    /** The states after at most so many rounds. */
    record Count(int rounds, long states) {}

    private final Protocol<?> protocol;
    private final RoundSystem system;
    private final List<HelperCall> calls;
    private final Bounds bounds;
    private final UnaryOperator<String> fault;
    private final TlaExport usual;

    private ExportedAlgorithm(
            Protocol<?> protocol,
            RoundSystem system,
            List<HelperCall> calls,
            Bounds bounds,
            UnaryOperator<String> fault) {
        this.protocol = protocol;
        this.system = system;
        this.calls = calls;
        this.bounds = bounds;
        this.fault = fault;
        this.usual = export(bounds, false);
    }

    /** Its usual instance; empty if the verifier cannot read it. */
    static Optional<ExportedAlgorithm> of(Protocol<?> protocol) {
        return Reader.create()
                .read(protocol)
                .system()
                .flatMap(system -> RunBounds.usual(protocol, List.of())
                        .map(bounds -> new ExportedAlgorithm(
                                bounds.parameters().equals(protocol.parameters())
                                        ? protocol
                                        : protocol.withParameters(bounds.parameters()),
                                system,
                                Reader.create().helperCalls(protocol),
                                bounds,
                                UnaryOperator.identity())));
    }

    /** The same from a printer that writes one text in place of another. */
    ExportedAlgorithm withFault(String right, String wrong) {
        assertThat(export().files().values()).anyMatch(it -> it.contains(right));
        return new ExportedAlgorithm(protocol, system, calls, bounds, text -> text.replace(right, wrong));
    }

    boolean listsAllLies() {
        return protocol.isAltered() && has("Together(");
    }

    TlaExport export() {
        return usual;
    }

    private TlaExport export(Bounds instance, boolean mayThrow) {
        return TlaExport.of(
                system, calls, new ExportPlan(instance, Map.of(), Violation.DEFINEDNESS, mayThrow, List.of()));
    }

    /** Whether the algorithm's own module has the text. */
    private boolean has(String text) {
        return usual.files().get(usual.checks().get(0).module() + ".tla").contains(text);
    }

    /** The explorer's count for as many rounds as have at most so many states; empty if it has none. */
    Optional<Count> explored(long most) {
        Optional<Count> last = Optional.empty();
        for (int rounds = 1; rounds <= MOST_ROUNDS; rounds++) {
            Optional<Count> next = explored(rounds, most);
            if (next.isEmpty()) {
                break;
            }
            last = next;
        }
        return last;
    }

    Optional<Count> explored(int rounds, long most) {
        ExplorationOptions options = ExplorationOptions.of(bounds.n())
                .withRounds(rounds)
                .withoutReductions()
                .withThreads(1)
                .withCoordination(ExplorationOptions.Coordination.TAKING_TURNS)
                .withClaims(Violation.DEFINEDNESS)
                .withBudget(new ExplorationOptions.Budget(most, 1 << 28, Optional.empty(), 1000 * most));
        Exploration exploration = Explorer.explore(protocol, options);
        return Optional.of(
                        new Count(rounds, exploration.summary().tally().states().longValueExact()))
                .filter(it -> it.states() <= most
                        && (exploration instanceof Exploration.Holds || exploration instanceof Exploration.NotRefuted));
    }

    /**
     * TLC's count of the states that the explorer tells apart. The coordinators take turns, since the explorer does not
     * count a choice that nobody has asked for yet. The random runs have other coordinators.
     *
     * @param checksClaims whether TLC must also find no violation in them
     */
    Count counted(Tlc tlc, int rounds, boolean checksClaims) throws IOException, ReflectiveOperationException {
        boolean assumesAlive = system.assumptions().stream()
                .flatMap(it -> it.at().stream())
                .flatMap(at -> Rewriting.functions(at.formula()).stream())
                .anyMatch(it -> it.equals(Vocabulary.ALIVE) || it.equals(Vocabulary.ALIVE_AFTER));
        String view = "state, steps" + (assumesAlive ? ", alive" : "") + (has("\n  commonCoin") ? ", commonCoin" : "");
        Tlc.Output output = check(
                tlc,
                new Bounds(bounds.n(), bounds.parameters(), bounds.values(), bounds.numbers(), rounds, 0),
                """
                VARIABLE steps
                TestTurn == %s
                TestSpec == Init /\\ steps = 0 /\\ TestTurn /\\ [][steps < %d /\\ Next /\\ steps' = steps + 1 /\\ TestTurn']_<<vars, steps>>
                TestView == <<%s>>
                """.formatted(takingTurns(rounds), rounds, view),
                "VIEW TestView\n",
                checksClaims);
        // the module tosses the common coin a round early
        return new Count(rounds, output.states() / (has("\n  commonCoin") ? 2 : 1));
    }

    private String takingTurns(int rounds) {
        if (!has("coord \\in Proc")) {
            return "TRUE";
        }
        if (has("UNCHANGED coord")) {
            // no input asks for another fixed number
            return "coord = 0";
        }
        return IntStream.rangeClosed(0, rounds)
                .mapToObj(round -> Integer.toString(protocol.roundOrder().phase(round)))
                .collect(Collectors.joining(", ", "coord = InTurn(<<", ">>[steps + 1])"));
    }

    /** Random runs of the code, with three values. */
    List<Trace> randomRuns() {
        List<Trace> runs = new ArrayList<>();
        var unused = Sampler.of(protocol, bounds.n())
                .values(3)
                .rounds(MOST_ROUNDS)
                .runs(RUNS)
                .seed(1)
                .withoutTelling()
                .sampleSchedules(any -> true, schedule -> runs.add(Trace.execute(protocol, schedule.unobserved())));
        return runs;
    }

    /** Those of the runs that the module does not have, with the same heard-of sets, coordinators and states. */
    List<Trace> missing(Tlc tlc, List<Trace> runs) throws IOException, ReflectiveOperationException {
        // Together lists all collections of heard-of sets, which the counts cover
        Tlc.Output first = replayed(tlc, runs, !has("Together("));
        // TLC lists at most a million successors of a state
        Tlc.Output output = first.text().contains("a set with too many elements") ? replayed(tlc, runs, false) : first;
        assertThat(output.hasNoError()).as(output.text()).isTrue();
        return IntStream.range(0, runs.size())
                .filter(i -> !output.text().contains("<<\"complete\", " + (i + 1) + ">>"))
                .mapToObj(runs::get)
                .toList();
    }

    /** @param usesNext whether each step must be one of Next, besides an outcome of each process */
    private Tlc.Output replayed(Tlc tlc, List<Trace> runs, boolean usesNext)
            throws IOException, ReflectiveOperationException {
        NavigableSet<Long> values = new TreeSet<>(bounds.values());
        NavigableSet<Long> numbers = new TreeSet<>(bounds.numbers());
        for (Trace run : runs) {
            values.addAll(RunBounds.of(protocol, run.schedule()).values());
            numbers.addAll(RunBounds.of(protocol, run.schedule()).numbers());
        }
        boolean isByNumber = has("Coordinator(number)");
        String definitions = """
                VARIABLES run, steps
                TestRuns == <<%s>>
                TestAt(number) == TestRuns[run][number + 1]
                TestSpec ==
                  /\\ run \\in DOMAIN TestRuns /\\ steps = 0 /\\ %s
                  /\\ state = TestAt(0).state /\\ Init
                  /\\ [][/\\ steps + 1 < Len(TestRuns[run]) /\\ steps' = steps + 1 /\\ run' = run
                        /\\ \\A p \\in Proc : /\\ TestAt(steps).heard[p] \\in Allowed(p)
                                           /\\ TestAt(steps + 1).state[p] \\in Outcomes(p, TestAt(steps).heard[p])
                        /\\ state' = TestAt(steps + 1).state /\\ %s]_<<vars, run, steps>>
                TestEnd == steps + 1 = Len(TestRuns[run]) => PrintT(<<"complete", run>>)
                """.formatted(
                        runs.stream().map(this::text).collect(Collectors.joining(",\n")),
                        isByNumber ? "coord = TestAt(0).coord" : "TRUE",
                        !usesNext
                                ? "Advance"
                                        + (has("\n  alive")
                                                ? " /\\ alive' = alive \\cap Kernel(TestAt(steps).heard, "
                                                        + (protocol.isAltered() ? "Safe)" : "Heard)")
                                                : "")
                                : "Next");
        Bounds wide = new Bounds(bounds.n(), bounds.parameters(), values, numbers, MOST_ROUNDS, COORDINATORS);
        return check(tlc, wide, definitions, "INVARIANT TestEnd\n", false);
    }

    private String text(Trace run) {
        List<String> moments = new ArrayList<>();
        String coordinators = TlaValues.function(IntStream.range(0, COORDINATORS)
                .mapToObj(k -> k + " :> " + run.schedule().coordination().of(k).index()));
        for (int r = 0; r < run.states().size(); r++) {
            List<HeardOfSets> rounds = run.schedule().rounds();
            HeardOfSets sets = r < rounds.size() ? rounds.get(r) : HeardOfSets.complete(bounds.n());
            moments.add("[state |-> " + TlaValues.state(system, run, r) + ", heard |-> "
                    + byProcess(p -> heard(sets, p)) + (r == 0 ? ", coord |-> " + coordinators : "") + "]");
        }
        return "<<" + String.join(",\n", moments) + ">>";
    }

    private String byProcess(java.util.function.Function<Pid, String> value) {
        return TlaValues.function(IntStream.range(0, bounds.n()).mapToObj(p -> p + " :> " + value.apply(Pid.of(p))));
    }

    private String heard(HeardOfSets sets, Pid p) {
        String heard = TlaValues.set(sets.of(p));
        return protocol.isAltered()
                ? "[heard |-> " + heard + ", safe |-> " + TlaValues.set(sets.safelyHeard(p)) + "]"
                : heard;
    }

    /** Checks {@code TestSpec} of a module that adds these definitions to the exported one. */
    private Tlc.Output check(Tlc tlc, Bounds instance, String definitions, String configuration, boolean checksClaims)
            throws IOException, ReflectiveOperationException {
        TlaExport export = export(instance, !checksClaims);
        String module = export.checks().get(0).module();
        Map<String, String> files = new HashMap<>(export.files());
        files.replaceAll((name, text) -> fault.apply(text));
        files.put("Test.tla", "---- MODULE Test ----\nEXTENDS " + module + ", Sequences\n" + definitions + "====\n");
        String exported = files.get(module + ".cfg")
                .replace("SPECIFICATION Spec", "SPECIFICATION TestSpec")
                .replace("CONSTRAINT Bound\n", "");
        files.put(
                "Test.cfg",
                (checksClaims ? exported : exported.replaceAll("(?m)^(INVARIANT|PROPERTY) .*\n", "")) + configuration);
        return tlc.check(files, "Test", "Test");
    }
}
