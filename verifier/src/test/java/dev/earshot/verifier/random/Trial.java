package dev.earshot.verifier.random;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.refute.Instances;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** Compares what is said of one protocol by proving, by exploring small groups, and by random lock-step runs. */
final class Trial {
    private static final int RUNS = 6;

    /** What a trial counts besides verdicts. */
    enum Event {
        /** The protocol was read. */
        READ,
        /** It was refused for a type that is not supported. */
        REFUSED_BY_NAME,
        /** It was refused for anything else. */
        REFUSED,
        /** A claim that the verifier refuted was false in an explored or a random run too. */
        CONFIRMED,
        /** The explorer said that a claim holds in a group. */
        HOLDS,
        REPLAYED,
        NOT_EXPLORED,
        NOT_SAMPLED
    }

    private final GeneratedProtocol subject;
    private final EnginesUnderTest engines;
    private final SplittableRandom random;
    private final Map<String, ClaimReport> claims = new LinkedHashMap<>();
    private final Set<String> confirmed = new HashSet<>();

    /** The events, and the classes of the verdicts. */
    final List<Object> counted = new ArrayList<>();

    /** The disagreements. */
    final List<String> faults = new ArrayList<>();

    /** Why the protocol was refused; empty if it was not. */
    String refusal = "";

    Trial(GeneratedProtocol subject, EnginesUnderTest engines) {
        this.subject = subject;
        this.engines = engines;
        this.random = new SplittableRandom(subject.seed());
    }

    /** Tries the compiled protocol. Whatever this throws is an internal error. */
    void run(Class<?> type) {
        Protocol<?> protocol;
        try {
            protocol = Protocol.of(type, subject.parameters().stream().collect(Collectors.toMap(it -> it, it -> 0)));
        } catch (ProtocolException e) {
            refused(e.getMessage());
            return;
        }
        Report report = engines.verify(protocol);
        if (!report.refusals().isEmpty()) {
            refused(report.refusals().stream().map(Report.Refusal::text).collect(Collectors.joining("\n")));
        } else {
            subject.refusedFor().ifPresent(name -> faults.add("not refused for " + name));
            counted.add(Event.READ);
            report.claims().forEach(claim -> judged(protocol, claim));
        }
        for (int n : List.of(2, List.of(1, 3, 3, 4, 5).get(random.nextInt(5)))) {
            List<? extends Protocol<?>> allowed = Instances.of(protocol).among(n);
            if (!allowed.isEmpty()) {
                compare(allowed.get(random.nextInt(allowed.size())), n);
            }
        }
        confirmed.forEach(claim -> counted.add(Event.CONFIRMED));
    }

    private void refused(String why) {
        refusal = why;
        counted.add(subject.refusedFor().isPresent() ? Event.REFUSED_BY_NAME : Event.REFUSED);
        subject.refusedFor()
                .filter(name -> !why.contains(name))
                .ifPresent(name -> faults.add("the refusal does not name " + name + ": " + why));
    }

    private void judged(Protocol<?> protocol, ClaimReport claim) {
        claims.put(claim.name().equals(Obligations.DEFINEDNESS) ? Violation.DEFINEDNESS : claim.name(), claim);
        counted.add(claim.verdict().getClass());
        Optional<Trace> trace =
                claim.verdict() instanceof Verdict.NotInductive step ? Optional.of(step.step()) : run(claim);
        trace.ifPresent(it -> replay(protocol, it, "verify, " + claim.name()));
    }

    /** The run from an initial state that the verdict shows. */
    private static Optional<Trace> run(ClaimReport claim) {
        if (claim.verdict() instanceof Verdict.Refuted refuted) {
            return Optional.of(refuted.trace());
        }
        return claim.verdict() instanceof Verdict.Witnessed witnessed
                ? Optional.of(witnessed.trace())
                : Optional.empty();
    }

    private void replay(Protocol<?> protocol, Trace trace, String source) {
        boolean breaksAssumption = trace.violation()
                .filter(violation -> protocol.spec().assumptions().stream()
                        .anyMatch(assumption -> assumption.name().equals(violation.claim())))
                .isPresent();
        counted.add(Event.REPLAYED);
        TraceReplayCheck.fault(protocol, trace, !breaksAssumption)
                .ifPresent(fault -> faults.add("a trace does not replay (" + source + "): " + fault));
    }

    private void compare(Protocol<?> protocol, int n) {
        String group = " (n=" + n + " " + protocol.parameters() + ")";
        ExecutedRunEvidence evidence = new ExecutedRunEvidence();
        List<ClaimResult> explored = n <= 3 ? explore(protocol, n, evidence) : List.of();
        try {
            evidence.sample(
                    protocol,
                    n,
                    n <= 3 ? EnginesUnderTest.VALUES : EnginesUnderTest.VALUES + 1,
                    RUNS,
                    random.nextLong());
        } catch (ProtocolException | IllegalArgumentException badInput) {
            counted.add(Event.NOT_SAMPLED);
        }
        for (String name : evidence.rounds().keySet()) {
            Optional<Verdict> verdict = Optional.ofNullable(claims.get(name)).map(ClaimReport::verdict);
            // a report lists definedness only if some operation may fail
            if (verdict.map(Verdict.Proved.class::isInstance).orElse(!claims.isEmpty())) {
                faults.add("proved, and false in a run: " + name + group);
            }
            verdict.filter(Verdict.Refuted.class::isInstance).ifPresent(any -> confirmed.add(name));
        }
        for (ClaimResult result : explored) {
            if (result.outcome() == ClaimResult.Outcome.HOLDS || result.outcome() == ClaimResult.Outcome.NOT_REACHED) {
                counted.add(Event.HOLDS);
                if (evidence.rounds().getOrDefault(result.claim(), Integer.MAX_VALUE) <= EnginesUnderTest.ROUNDS) {
                    faults.add("explored, and contradicted by a random run: " + result.claim() + group);
                }
                Optional.ofNullable(claims.get(result.claim()))
                        .flatMap(Trial::run)
                        .filter(trace -> isExplored(protocol, n, trace.schedule()))
                        .ifPresent(
                                trace -> faults.add("explored, and contradicted by verify: " + result.claim() + group));
            }
        }
    }

    private List<ClaimResult> explore(Protocol<?> protocol, int n, ExecutedRunEvidence evidence) {
        Exploration exploration;
        try {
            exploration = engines.explore(protocol, n);
        } catch (ProtocolException | IllegalArgumentException badInput) {
            counted.add(Event.NOT_EXPLORED);
            return List.of();
        }
        if (exploration instanceof Exploration.Refuted refuted) {
            for (Counterexample counterexample : refuted.counterexamples()) {
                replay(protocol, counterexample.trace(), "explore, " + counterexample.claim());
                evidence.add(protocol, counterexample.trace());
            }
        }
        return exploration.summary().claims();
    }

    private static boolean isExplored(Protocol<?> protocol, int n, Schedule schedule) {
        return schedule.n() == n
                && schedule.parameters().equals(protocol.parameters())
                && schedule.rounds().size() <= EnginesUnderTest.ROUNDS
                && new HashSet<>(protocol.inputs().domain(EnginesUnderTest.VALUES, n)).containsAll(schedule.inputs());
    }
}
