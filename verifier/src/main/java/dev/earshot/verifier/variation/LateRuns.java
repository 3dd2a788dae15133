package dev.earshot.verifier.variation;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.HeardOfSets.Altered;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.validation.ExecutedStructure;
import dev.earshot.verifier.validation.ExecutedStructure.Executed;
import dev.earshot.verifier.variation.LateMessages.Monotone;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Random runs of the real code against a proof of {@link Lateness}. Every message of a late round is kept, and a
 * process hears any one that the sender has sent it so far. Lock-step takes such a message as an altered one.
 */
final class LateRuns<P extends RoundProcess<?, ?>> {
    private static final int SIZES = 3;
    private static final int LARGEST = 10;
    private static final int RUNS_OF_A_SIZE = 200;
    private static final int PHASES = 6;
    private static final int VALUES = 3;
    /** The premises on earlier states are evaluated in one of so many runs. */
    private static final int SHARE = 20;

    private final Protocol<P> protocol;
    private final RoundSystem system;
    private final Set<Integer> late;
    private final Map<String, Term> growth = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final Map<Integer, Integer> stale = new HashMap<>();
    private final Set<Integer> sizes = new TreeSet<>();
    private final List<Assumed> assumed = new ArrayList<>();
    private int runs;

    /**
     * @param late the places in the phase of the rounds that are proved to be late together
     * @param growth what every round is proved to keep
     */
    LateRuns(Protocol<P> protocol, RoundSystem system, Set<Integer> late, List<Monotone> growth, long seed) {
        this.protocol = protocol;
        this.system = system;
        this.late = Set.copyOf(late);
        this.random = new SplittableRandom(seed);
        growth.forEach(each -> this.growth.put(each.text(), kept(each)));
    }

    /** Has the runs check what the proofs of a late round assume of earlier states. */
    void evaluate(LateMessages messages, List<Term> premises) {
        premises.forEach(premise -> assumed.add(new Assumed(messages, premise)));
    }

    /**
     * Executes the runs, in the smallest groups of two or more that the constraints allow.
     *
     * @throws AssertionError if one breaks what was proved: an error of the verifier, not of the protocol
     */
    void execute(BooleanSupplier isCancelled) {
        for (int n = 2;
                n <= LARGEST && sizes.size() < SIZES && protocol.inputs().isKnown();
                n++) {
            List<Protocol<P>> allowed = Instances.of(protocol).among(n);
            int wanted = allowed.isEmpty() ? runs : runs + RUNS_OF_A_SIZE;
            for (int tried = 0; tried < Protocol.TRIES && runs < wanted && !isCancelled.getAsBoolean(); tried++) {
                new LateRun(drawn(allowed), n).executeIfGiven();
            }
        }
    }

    int runs() {
        return runs;
    }

    /** How many messages were heard in this round that differ from those just sent. */
    int stale(int round) {
        return stale.getOrDefault(round, 0);
    }

    String note() {
        return runs == 0
                ? "no run was executed beside the proofs: no inputs were found that satisfy the"
                        + " preconditions, among 2 to " + LARGEST + " processes that the constraints allow"
                : "executed " + runs + " random runs of " + PHASES + " phases with late messages as well, n="
                        + sizes.stream().map(String::valueOf).collect(Collectors.joining(","))
                        + ": none breaks what is proved";
    }

    private <T> T drawn(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    /**
     * Growth across one round. A run has no value behind null or in another case of a sealed type, so the flags and
     * kinds that come before the function in its field must stay.
     */
    private Term kept(Monotone monotone) {
        Var p = Var.fresh("p", Sort.PID);
        UnaryOperator<Term> next = term ->
                Rewriting.replace(term, (function, arguments) -> Terms.apply(Tense.AFTER.of(function), arguments));
        List<Term> sameShape = system.variables().stream()
                .map(StateVariable::functions)
                .flatMap(field -> field.stream().limit(Math.max(0, field.indexOf(monotone.function()))))
                .filter(function -> function.result() == Sort.BOOL || function.result() instanceof Sort.Enumeration)
                .flatMap(Monotone::bothWays)
                .map(each -> each.between(p, term -> term, next))
                .toList();
        return Terms.forAll(p, Terms.implies(Terms.and(sameShape), monotone.between(p, term -> term, next)));
    }

    private record Assumed(LateMessages messages, Term premise) {}

    private record Sent(int round, Object message) {}

    private record RoundLink(int round, Pid sender, Pid receiver) {}

    private final class LateRun {
        private final Protocol<P> instance;
        private final Schedule start;
        private final RecordedCoins coins = RecordedCoins.seeded(random.nextLong());
        private final double loss = random.nextDouble(0.6);
        private final double delay = random.nextDouble(0.2, 1);
        private final Map<RoundLink, List<Sent>> sent = new HashMap<>();
        private final List<int[][]> sentIn = new ArrayList<>();
        private final List<Executed> steps = new ArrayList<>();
        private final List<HeardOfSets> rounds = new ArrayList<>();
        private final Lockstep<P> run;

        LateRun(Protocol<P> instance, int n) {
            List<Object> values = instance.inputs().domain(VALUES, n);
            this.instance = instance;
            this.start = new Schedule(
                    instance.type().getName(),
                    instance.parameters(),
                    Stream.generate(() -> drawn(values)).limit(n).toList(),
                    random.ints(PHASES + 1, 0, n).mapToObj(Pid::of).toList(),
                    List.of(),
                    List.of());
            this.run = Lockstep.start(instance, start.inputs(), start.coordination(), coins);
        }

        void executeIfGiven() {
            if (instance.brokenGiven(run.now()).isPresent()) {
                return;
            }
            ClaimWatch<P> claims = new ClaimWatch<>(instance);
            try {
                check(claims);
                while (run.round() < PHASES * instance.rounds().size()) {
                    List<List<Object>> before = state();
                    HeardOfSets hearing = hearing();
                    rounds.add(hearing);
                    run.step(hearing);
                    check(claims);
                    run.checkEnough(hearing);
                    checkGrowth(before, hearing);
                }
            } catch (StepException e) {
                throw broken(Obligations.DEFINEDNESS);
            }
            run.refuseSharing();
            if (runs % SHARE == 0) {
                checkPremises();
            }
            runs++;
            sizes.add(run.n());
        }

        private HeardOfSets hearing() {
            int round = instance.roundOrder().place(run.round());
            List<PidSet> sets = new ArrayList<>();
            List<Altered> old = new ArrayList<>();
            int[][] origins = new int[run.n()][run.n()];
            sentIn.add(origins);
            run.send();
            for (Pid p : PidSet.all(run.n())) {
                PidSet heard = PidSet.empty();
                for (Pid q : PidSet.all(run.n())) {
                    origins[p.index()][q.index()] = run.round();
                    Optional<Sent> earlier =
                            late.contains(round) ? earlier(new RoundLink(round, q, p)) : Optional.empty();
                    if (random.nextDouble() >= loss) {
                        heard = heard.with(q);
                        earlier.ifPresent(it -> {
                            old.add(new Altered(p, q, it.message()));
                            origins[p.index()][q.index()] = it.round();
                        });
                    }
                }
                sets.add(heard);
            }
            stale.merge(round, old.size(), Integer::sum);
            return HeardOfSets.of(sets).altering(old);
        }

        /** Keeps the message of this phase, and perhaps gives a different one that was kept before. */
        private Optional<Sent> earlier(RoundLink link) {
            List<Sent> kept = sent.computeIfAbsent(link, any -> new ArrayList<>());
            Optional<Object> now = run.sent(link.sender(), link.receiver());
            if (now.isEmpty() && !kept.isEmpty()) {
                throw broken(LateMessages.stillSends(instance.roundName(link.round())));
            }
            now.ifPresent(message -> kept.add(new Sent(run.round(), message)));
            return now.isEmpty() || random.nextDouble() >= delay
                    ? Optional.empty()
                    : Optional.of(drawn(kept)).filter(it -> !Content.same(it.message(), now.get()));
        }

        private void check(ClaimWatch<P> claims) {
            run.checkOutputs();
            claims.check(run).ifPresent(violation -> {
                throw broken(violation.claim());
            });
        }

        private void checkGrowth(List<List<Object>> before, HeardOfSets hearing) {
            List<List<Object>> initial =
                    steps.isEmpty() ? before : steps.get(0).states().get(Tense.NOW);
            Executed executed = new Executed(
                    instance.parameters(),
                    instance.roundOrder().phase(run.round() - 1),
                    start.coordination(),
                    PidSet.all(run.n()),
                    hearing,
                    Map.of(Tense.INITIAL, initial, Tense.NOW, before, Tense.AFTER, state()));
            steps.add(executed);
            Structure step;
            try {
                step = ExecutedStructure.of(system, executed);
            } catch (ArithmeticException e) {
                // a structure holds no integer beyond long
                return;
            }
            growth.forEach((text, kept) -> {
                if (!Evaluator.holds(kept, step)) {
                    throw broken(text);
                }
            });
        }

        private void checkPremises() {
            List<Structure> starts;
            try {
                starts = ExecutedStructure.ofRun(system, steps);
            } catch (ArithmeticException e) {
                return;
            }
            for (Assumed each : assumed) {
                LateMessagePremiseCheck states = new LateMessagePremiseCheck(each.messages(), starts, sentIn);
                for (int r = each.messages().round().index();
                        r < starts.size();
                        r += r < system.places().opening()
                                ? starts.size()
                                : system.places().perPhase()) {
                    if (states.refutes(each.premise(), r)) {
                        throw broken("the premise " + each.premise());
                    }
                }
            }
        }

        private List<List<Object>> state() {
            return Stream.of(run.values()).map(Arrays::asList).toList();
        }

        private AssertionError broken(String claim) {
            Schedule schedule = new Schedule(
                    start.protocol(), start.parameters(), start.inputs(), start.coordinators(), coins.made(), rounds);
            return new AssertionError("\"" + claim + "\" of " + instance.name()
                    + " is proved with late messages, but an executed run breaks it;"
                    + " please report it with the run, which shows late messages as altered\n"
                    + Trace.execute(instance, schedule).table());
        }
    }
}
