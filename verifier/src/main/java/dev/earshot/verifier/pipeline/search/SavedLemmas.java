package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.infer.lemmas.LemmaText;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.RestoredLemmas;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.LemmaSampling;
import dev.earshot.verifier.pipeline.proof.LostProofs;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.store.LemmaDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lemma file of one verification. Its lemmas are guesses: like those of a search, they only add claims, each with
 * its own obligations. Whatever goes wrong with them, the verification goes on as it would without the file.
 *
 * @param <P> the processes
 */
public final class SavedLemmas<P extends RoundProcess<?, ?>> {
    /** The lemmas that have last proved everything under {@code watch}, and the text that the file had then. */
    private record LastLemmas(String text, String ofFile) {}

    private static final int QUOTED_CHARS = 160;

    private final ProofProblem<P> stated;
    private final VerificationServices services;
    private final RoundSystem whole;
    private final Optional<LemmaDirectory> folder;
    private final List<String> problems = new ArrayList<>();
    private final List<InvariantSearch.Invariant> invariants = new ArrayList<>();
    private List<InvariantSearch.GoodRoundLemma> steps = List.of();
    private String ofFile = "";

    /** The lemmas that are tried: those of the file, or the last ones of {@code watch}. */
    private final String text;

    private boolean isParsed;

    /** @param whole the system with the claims that are not asked for, too */
    SavedLemmas(
            ProofProblem<P> stated, VerificationServices services, RoundSystem whole, Optional<LemmaDirectory> folder) {
        this.stated = stated;
        this.services = services;
        this.whole = whole;
        this.folder = folder;
        try {
            ofFile = folder.isPresent() ? folder.get().read(stated.protocol()) : "";
        } catch (IOException | RuntimeException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        this.text = services.setup()
                .last()
                .filter(any -> folder.isPresent())
                .flatMap(last -> last.of(LastLemmas.class, stated.className()))
                .filter(last -> last.ofFile().equals(ofFile))
                .map(LastLemmas::text)
                .orElse(ofFile);
    }

    /** Parses the text when its lemmas are first needed, so that a run in a small group does not wait for that. */
    private void parse() {
        if (isParsed || text.isEmpty()) {
            return;
        }
        isParsed = true;
        try {
            RestoredLemmas restored = new RestoredLemmas(stated.protocol(), whole);
            problems.addAll(new LemmaText(stated.protocol(), whole).read(text, restored));
            steps = restored.steps();
            invariants.addAll(restored.invariants());
            // the author has pasted these
            Set<String> taken = InvariantStrengthening.taken(stated);
            invariants.removeIf(it -> taken.contains(it.claim().name()));
        } catch (RuntimeException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    /** The entry of the lemmas that have proved everything with this very file. */
    TaskResultCache.Entry<InferredLemmas> entry() {
        Options options = services.options();
        return services.results()
                .of(
                        InferredLemmas.class,
                        () -> List.of(
                                text,
                                stated.code().ofAll(),
                                stated.read(),
                                stated.system(),
                                options.proving(),
                                options.running(),
                                List.of(
                                        options.runningInAll(),
                                        options.runningTogether(),
                                        options.largestRun(),
                                        options.phases(),
                                        options.states(),
                                        options.validationSeed())));
    }

    /** The decisions, if the lemmas that no run breaks prove everything. */
    Optional<SystemProofs<P>> provingAll(Runnable crossChecks) {
        return guarded(() -> {
            Set<String> broken =
                    LemmaSampling.broken(stated, services, lemmas(steps).claims());
            invariants.removeIf(it -> broken.contains(it.claim().name()));
            ProofProblem<P> stronger = stated.with(lemmas(steps), services);
            ProblemProgress progress = new ProblemProgress(stronger, services);
            return ObligationProver.silent(stronger, services)
                    .attempt(crossChecks, progress::tellAll)
                    .flatMap(decided -> new LostProofs(stated, decided).restoreAll()
                            ? ObligationProver.silent(stronger, services).attempt(() -> {}, progress::tellAll)
                            : Optional.of(decided))
                    .filter(ObligationDecisions::areProved)
                    .map(decided -> new SystemProofs<>(stronger, decided));
        });
    }

    /** Drops invariants until the rest is inductive, and lets a search go on from there. */
    Optional<SystemProofs<P>> extended(InvariantStrengthening<P> strengthening) {
        return guarded(() -> {
            while (!invariants.isEmpty() && !services.scheduler().isCancelled()) {
                ProofProblem<P> stronger = stated.with(lemmas(List.of()), services);
                ObligationProver proofs = ObligationProver.silent(stronger, services);
                if (drop(proofs.refuted().keySet().stream())) {
                    continue;
                }
                ObligationDecisions decided = proofs.decide(Set.of());
                if (!drop(decided.failed().keySet().stream())) {
                    return Optional.of(strengthening.searchedFrom(new SystemProofs<>(stronger, decided)));
                }
            }
            return Optional.empty();
        });
    }

    private boolean drop(Stream<ProofObligation> failed) {
        Set<String> names = failed.map(ProofObligation::claim).collect(Collectors.toSet());
        return invariants.removeIf(it -> names.contains(it.claim().name()));
    }

    private InferredLemmas lemmas(List<InvariantSearch.GoodRoundLemma> with) {
        return InferredLemmas.of(invariants, with, stated.system());
    }

    private <R> Optional<R> guarded(Supplier<Optional<R>> use) {
        parse();
        try {
            return lemmas(steps).isEmpty() ? Optional.empty() : use.get();
        } catch (RuntimeException | AssertionError e) {
            // a file can hold formulas that no claim in Java gives, and that the prover refuses
            problems.add("the prover cannot use its lemmas: " + e.getMessage());
            invariants.clear();
            steps = List.of();
            return Optional.empty();
        }
    }

    /**
     * Writes the file if that was asked for, and returns the notes on it. While a claim is open, an edit may be wrong, so
     * the file is only added to.
     *
     * @param isFinal whether all claims were asked for, and the checks have ended without a doubt
     * @param hasFalseInvariant whether the proofs leave one out, which counts as an open claim
     */
    public List<String> close(SystemProofs<P> proofs, boolean isFinal, boolean hasFalseInvariant) {
        if (folder.isEmpty()) {
            return List.of();
        }
        if (proofs.isAllProved() && !proofs.problem().lemmas().isEmpty()) {
            services.setup()
                    .last()
                    .ifPresent(last -> last.keep(stated.className(), new LastLemmas(textOf(proofs), ofFile)));
        }
        String name = "the lemma file " + folder.get().file(stated.protocol()).getFileName();
        if (folder.get().saves()
                && isFinal
                && !(ofFile.isEmpty() && proofs.problem().lemmas().isEmpty())) {
            String next = textOf(proofs);
            if ((hasFalseInvariant || !proofs.isAllProved())
                    && !next.lines().toList().containsAll(LemmaDirectory.linesOf(ofFile))) {
                return List.of(name + " is not replaced while a claim is open, since it would lose lemmas");
            }
            try {
                String kept = folder.get()
                        .write(stated.protocol(), next)
                        .map(copy -> "; the earlier file is kept as " + copy.getFileName())
                        .orElse("");
                return List.of(
                        name + " is saved in " + folder.get().path().getFileName() + "; commit that folder" + kept);
            } catch (IOException e) {
                return List.of(name + " is not saved, since " + folder.get().path() + " is not a writable folder");
            }
        }
        parse();
        return problems.stream()
                .filter(any -> text.equals(ofFile))
                .limit(1)
                .map(it -> it.substring(0, Math.min(it.length(), QUOTED_CHARS)).replaceAll("\\p{C}", "?"))
                .map(it -> name + " is not used in full (" + it + "); renew it with earshot verify --save-lemmas")
                .toList();
    }

    private String textOf(SystemProofs<P> proofs) {
        return proofs.problem().lemmas().text(stated.protocol(), stated.system());
    }
}
