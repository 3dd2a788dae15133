package dev.earshot.verifier.variation.thresholds;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.clauses.JavaAccess;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.pasting.Pasted;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.thresholds.DerivedCondition.Limit;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives for which parameters the claims hold. It proposes the most liberal condition that excludes all unsafe points so
 * far, searches a run under that condition, and repeats. The search is not trusted: the last condition is Java, which is
 * compiled, read and proved like an author's constraint.
 *
 * <p>The search begins with the goals. Any other safety claim that the verification refutes joins them, and the search goes
 * on. Only a claim that the user has deselected is ever left out.
 *
 * <p>For LastVoting with the quorums q1 and q2, runs at points such as q1 = q2 = 1, n = 2 leave {@code q1 + q2 > n}.
 *
 * @param <P> the processes
 */
public final class ThresholdDerivation<P extends RoundProcess<?, ?>> {
    /** The effort for all proposals, searches and verifications, in the solver's units. The first verification may exceed it. */
    private static final long EFFORT = 120_000_000;

    /** A proposal among the conditions on three or four parameters takes about as long as so many units. */
    private static final long PROPOSAL = 2_000_000;

    /** The same for a verification that finds a run which the search among blocks has missed. */
    private static final long VERIFICATION = 25_000_000;

    /** How often a run that only the verification finds may lead to another condition. */
    private static final int MOST_VERIFICATIONS = 4;

    private final Protocol<P> protocol;

    /** Whether the user has named the claims that count. Otherwise all do. */
    private final boolean isSelection;

    /** The claims against which runs are searched. */
    private final Set<String> claims;

    private final Reader reader;
    private final Progress progress;
    private final Prover prover;
    private final Verifier verifier;
    private final ParameterRanges ranges;
    private final ConditionForm form;
    private final PointGrid grid;
    private final TaskResultCache.Entry<StoredCondition> stored;

    /** The fields of the parameters, in the order of a point. */
    private final List<String> fields;

    private final List<String> unusedInvariants = new ArrayList<>();
    private final List<String> demanding = new ArrayList<>();
    private List<Report.ClaimReport> unmet = List.of();
    private Optional<Trace> lastRun = Optional.empty();
    private int runs;
    private int proposals;
    private int verifications;

    /** The effort of the searches that have ended. */
    private long earlierEffort;

    /**
     * Reads the algorithm.
     *
     * @param selected the names of the claims about states and steps that must hold; none for all claims
     * @throws ProtocolException if the code cannot be read, or has no parameter or too many
     */
    public ThresholdDerivation(
            Protocol<P> protocol,
            Set<String> selected,
            Options options,
            Progress progress,
            Reader reader,
            ProofStore store) {
        int parameters = protocol.parameters().size();
        if (parameters == 0) {
            throw new ProtocolException(
                    protocol.name()
                            + " has no parameters to derive a condition on; make its thresholds int arguments of its constructor");
        }
        if (parameters > ConditionForm.MOST_PARAMETERS) {
            throw new ProtocolException(
                    protocol.name() + " has " + parameters + " parameters, and a condition is derived" + " on at most "
                            + ConditionForm.MOST_PARAMETERS + "; make some of them constants");
        }
        RoundSystem system = reader.read(protocol).orElseThrow();
        this.protocol = protocol;
        this.isSelection = !selected.isEmpty();
        this.claims = new LinkedHashSet<>(isSelection ? selected : Goals.of(protocol.spec()));
        this.reader = reader;
        this.progress = progress;
        this.prover = new Prover(options.proving());
        // a refutation there only excludes a point, and is not shown
        this.verifier = new Verifier(options, (done, total, task) -> progress.at(done, total, task), reader, store)
                .inferring(true);
        this.ranges = new ParameterRanges(system);
        this.form = ConditionForm.of(parameters);
        this.grid = PointGrid.of(form, ranges);
        this.fields = system.parameters().stream().map(Vocabulary::fieldOf).toList();
        this.stored = new TaskResultCache(store, () -> prover.isCancelled() || prover.stoppedByClock() > 0)
                .of(
                        StoredCondition.class,
                        () -> List.of(
                                new ProtocolCodeDigests(protocol).ofAll(),
                                system,
                                selected.stream().sorted().toList(),
                                options.withThreads(1).toString()));
    }

    /** Makes a running derivation end soon; callable from any thread. */
    public void cancel() {
        prover.cancel();
        verifier.cancel();
    }

    /**
     * Derives the condition and verifies it. To be called once.
     *
     * @throws ProtocolException if the condition cannot be compiled beside the class
     * @throws UncheckedIOException if no temporary files can be written
     */
    public DerivedCondition derive() {
        if (grid.points().isEmpty()) {
            return givenUp(List.of(), Limit.RANGES);
        }
        Protocol<P> free = protocol.withClaims(spec -> spec.include(protocol.spec(), this::isKept));
        return stored.find()
                .flatMap(known -> known.executed(free).flatMap(executed -> restored(known, executed)))
                .orElseGet(() -> searched(free));
    }

    /** Empty if the verification finds a run against the condition. */
    private Optional<DerivedCondition> restored(StoredCondition known, Map<StoredCondition.Run, Trace> executed) {
        List<Inequality> condition = known.condition();
        Report report = isSelection ? verifiedSelection(condition) : verifiedWhole(condition);
        if (!unsafeRuns(report).isEmpty()) {
            return Optional.empty();
        }
        demanding.addAll(known.demanding());
        runs = known.runs();
        lastRun = known.lastRun().map(executed::get);
        List<DerivedCondition.Part> parts = IntStream.range(0, condition.size())
                .mapToObj(i -> new DerivedCondition.Part(
                        text(condition.get(i)), known.runsIfWeakened().get(i).map(executed::get)))
                .toList();
        return Optional.of(result(parts, statements(condition), Optional.of(report), Optional.empty()));
    }

    private void keep(List<Inequality> condition, List<DerivedCondition.Part> parts) {
        Function<Trace, StoredCondition.Run> text = run -> StoredCondition.Run.of(run, protocol);
        try {
            stored.keep(new StoredCondition(
                    condition,
                    parts.stream().map(it -> it.tooWeak().map(text)).toList(),
                    List.copyOf(demanding),
                    runs,
                    lastRun.map(text)));
        } catch (IllegalArgumentException | ProtocolException e) {
            // the format has no text for some value, so the condition is searched each time
            return;
        }
    }

    private DerivedCondition searched(Protocol<P> free) {
        ConditionProposer proposer = new ConditionProposer(form, grid.points());
        RoundSystem system = reader.read(free).orElseThrow();
        Optional<DerivedCondition> derived = Optional.empty();
        while (derived.isEmpty()) {
            Set<String> searched = new LinkedHashSet<>(claims);
            searched.add(Obligations.DEFINEDNESS);
            try (UnsafePointSearch<P> search =
                    new UnsafePointSearch<>(prover, free, system, searched, ranges.added, grid)) {
                derived = derive(proposer, search);
                earlierEffort += search.effort();
            }
        }
        return derived.get();
    }

    /** Empty if further claims have joined those of the search. */
    private Optional<DerivedCondition> derive(ConditionProposer proposer, UnsafePointSearch<P> search) {
        for (int known = claims.size(); known == claims.size(); proposals++) {
            Optional<List<Inequality>> proposed = proposer.mostLiberal();
            if (proposed.isEmpty()) {
                return Optional.of(result(List.of(), List.of(), Optional.empty(), Optional.empty()));
            }
            List<Inequality> condition = proposed.get();
            if (verifications == MOST_VERIFICATIONS) {
                return Optional.of(givenUp(condition, Limit.VERIFICATIONS));
            }
            if (spent(search) > EFFORT || prover.isCancelled()) {
                return Optional.of(givenUp(condition, Limit.EFFORT));
            }
            Collection<Trace> found = search.runsUnder(condition);
            if (found.isEmpty()) {
                if (verifications > 0 && spent(search) + VERIFICATION > EFFORT) {
                    return Optional.of(givenUp(condition, Limit.EFFORT));
                }
                progress.at(
                        runs,
                        runs + 1,
                        "the search for runs under "
                                + condition.stream().map(this::text).toList());
                Report report = isSelection ? verifiedSelection(condition) : verifiedWhole(condition);
                verifications++;
                found = unsafeRuns(report);
                if (found.isEmpty()) {
                    List<DerivedCondition.Part> parts = parts(condition, search);
                    keep(condition, parts);
                    return Optional.of(result(parts, statements(condition), Optional.of(report), Optional.empty()));
                }
            }
            found.forEach(run -> exclude(run, proposer));
        }
        return Optional.empty();
    }

    /** The runs of a verification that exclude their points. The claims that they break are searched from now on. */
    private Collection<Trace> unsafeRuns(Report report) {
        Map<String, Trace> found = refuted(report);
        if (!isSelection) {
            safety().stream()
                    .filter(found::containsKey)
                    .filter(it -> !claims.contains(it))
                    .forEach(demanding::add);
            claims.addAll(demanding);
        }
        found.keySet().removeIf(name -> !mustHold(name));
        return found.values();
    }

    /** Where an enforced condition reads a parameter, a point can also break an assumption. */
    private boolean mustHold(String name) {
        return claims.contains(name) || name.equals(Obligations.DEFINEDNESS) || isAssumption(name);
    }

    private Set<String> safety() {
        return ClaimStatusTable.of(protocol.spec()).entries().stream()
                .filter(claim -> claim.kind().isSafety())
                .map(ClaimStatusTable.Entry::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private long spent(UnsafePointSearch<?> search) {
        return earlierEffort + search.effort() + proposals * PROPOSAL + verifications * VERIFICATION;
    }

    private DerivedCondition givenUp(List<Inequality> last, Limit limit) {
        List<DerivedCondition.Part> parts = last.stream()
                .map(each -> new DerivedCondition.Part(text(each), Optional.empty()))
                .toList();
        return result(parts, List.of(), Optional.empty(), Optional.of(limit));
    }

    private boolean isAssumption(String name) {
        return protocol.spec().assumptions().stream().anyMatch(it -> it.name().equals(name));
    }

    private boolean isKept(String name) {
        return !ranges.replaced.contains(name) && !unusedInvariants.contains(name);
    }

    private void exclude(Trace run, ConditionProposer proposer) {
        Schedule schedule = run.schedule();
        proposer.exclude(IntStream.concat(
                        fields.stream().mapToInt(field -> schedule.parameters().getOrDefault(field, 0)),
                        IntStream.of(schedule.n()))
                .toArray());
        runs++;
        lastRun = Optional.of(run);
        progress.at(runs, runs + 1, "a run under a condition that is too liberal");
    }

    /** Verifies all claims. If only those on progress fail, safety is verified by itself, since a refutation leaves others open. */
    private Report verifiedWhole(List<Inequality> condition) {
        Report whole = verified(condition, Set.of());
        Set<String> safety = safety();
        ClaimStatusTable stated = ClaimStatusTable.of(protocol.spec());
        unmet = whole.claims().stream()
                .filter(claim -> stated.has(claim.name())
                        && !safety.contains(claim.name())
                        && !claim.verdict().isGood())
                .toList();
        boolean isUnsafe = refuted(whole).keySet().stream().anyMatch(it -> safety.contains(it) || mustHold(it));
        return unmet.isEmpty() || isUnsafe ? whole : verified(condition, safety);
    }

    /** A deselected invariant may be true only under the author's stricter condition. The claims are then proved without it. */
    private Report verifiedSelection(List<Inequality> condition) {
        unusedInvariants.clear();
        while (true) {
            Report report = verified(condition, claims);
            Set<String> refuted = refuted(report).keySet();
            if (refuted.isEmpty() || refuted.stream().anyMatch(it -> mustHold(it) || !isKept(it))) {
                return report;
            }
            unusedInvariants.addAll(refuted);
        }
    }

    private Report verified(List<Inequality> condition, Set<String> asked) {
        try (Pasted pasted = new Pasted(protocol.type(), "DerivedCondition")) {
            return verifier.verify(pasted.protocol(protocol.parameters(), this::isKept, statements(condition)), asked);
        } catch (IOException e) {
            throw new UncheckedIOException("the condition cannot be compiled in a temporary folder", e);
        }
    }

    private static Map<String, Trace> refuted(Report report) {
        Map<String, Trace> runs = new LinkedHashMap<>();
        for (Report.ClaimReport claim : report.claims()) {
            if (claim.verdict() instanceof Verdict.Refuted refuted) {
                runs.put(claim.name(), refuted.trace());
            }
        }
        return runs;
    }

    private List<DerivedCondition.Part> parts(List<Inequality> condition, UnsafePointSearch<P> search) {
        return condition.stream()
                .map(each -> new DerivedCondition.Part(text(each), search.runIfWeakened(condition, each)))
                .toList();
    }

    private String text(Inequality inequality) {
        return inequality.text(Stream.concat(fields.stream(), Stream.of("n")).toList(), " ");
    }

    /** A claim that stays may already be named by the text. */
    private String name(Inequality inequality) {
        String text = text(inequality);
        boolean isTaken = ranges.kept.contains(text)
                || ClaimStatusTable.of(protocol.spec()).has(text);
        return isTaken ? "derived: " + text : text;
    }

    private List<String> statements(List<Inequality> condition) {
        JavaAccess access = new JavaAccess(protocol.type());
        List<String> java = new ArrayList<>();
        List<AnnotatedElement> named = new ArrayList<>();
        for (String field : fields) {
            Optional<JavaAccess.FieldRead> read = access.parameter(field);
            java.add(read.map(JavaAccess.FieldRead::java).orElse("p." + field));
            read.ifPresent(it -> named.addAll(it.named()));
        }
        java.add("p.n()");
        return Stream.concat(ranges.added.stream(), condition.stream())
                .map(it -> "spec.constrain(\"" + name(it) + "\", p -> " + it.text(java, " * ") + ");"
                        + access.comment(named))
                .toList();
    }

    private DerivedCondition result(
            List<DerivedCondition.Part> parts,
            List<String> statements,
            Optional<Report> report,
            Optional<Limit> limit) {
        return new DerivedCondition(
                form,
                new DerivedCondition.Compared(grid.points().size(), grid.largestGroup(), grid.isSample()),
                parts,
                statements,
                ranges.kept,
                ranges.replaced,
                unusedInvariants,
                demanding,
                runs,
                lastRun,
                report,
                report.isPresent() ? unmet : List.of(),
                limit);
    }
}
