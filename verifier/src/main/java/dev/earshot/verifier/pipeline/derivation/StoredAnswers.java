package dev.earshot.verifier.pipeline.derivation;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.prove.cache.StoredRun;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.verdict.DerivedRounds;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The answers of a derivation as the cache keeps them. A run is the text of its trace file, and is executed again. */
record StoredAnswers(List<Diagnosis> diagnoses, List<Rounds> derived) {
    /** @param crashed as the bits of a set */
    record Diagnosis(
            String claim,
            TerminationDiagnosis.Answer answer,
            String headline,
            List<String> evidence,
            Optional<String> next,
            Optional<String> lasso,
            int loop,
            long crashed) {}

    record Rounds(
            String claim,
            String headline,
            boolean isProved,
            List<DerivedRounds.GoodRound> rounds,
            Optional<String> crashes,
            List<String> remarks,
            String java,
            List<Weaker> weakenings) {}

    record Weaker(String change, Optional<String> run) {}

    /**
     * The stored answers, or else those of the search.
     *
     * @param instances makes the protocol with the parameters of a run
     */
    static <P extends RoundProcess<?, ?>> TerminationAnswers of(
            TaskResultCache.Entry<StoredAnswers> entry,
            Function<Map<String, Integer>, Protocol<P>> instances,
            Supplier<TerminationAnswers> search) {
        Optional<TerminationAnswers> known = entry.find().flatMap(stored -> stored.restored(instances));
        if (known.isPresent()) {
            return known.get();
        }
        TerminationAnswers found = search.get();
        if (entry.isStored()) {
            of(found, run -> ItfWriter.write(instances.apply(run.schedule().parameters()), run.schedule()))
                    .ifPresent(entry::keep);
        }
        return found;
    }

    /** Empty if the format of traces has no text for some value. */
    private static Optional<StoredAnswers> of(TerminationAnswers answers, Function<Trace, String> text) {
        try {
            return Optional.of(new StoredAnswers(
                    answers.diagnoses().stream().map(it -> stored(it, text)).toList(),
                    answers.derived().stream().map(it -> stored(it, text)).toList()));
        } catch (IllegalArgumentException | ProtocolException e) {
            return Optional.empty();
        }
    }

    private static Diagnosis stored(TerminationDiagnosis it, Function<Trace, String> text) {
        return new Diagnosis(
                it.claim(),
                it.answer(),
                it.headline(),
                it.evidence(),
                it.next(),
                it.lasso().map(text),
                it.lasso().map(lasso -> lasso.loop().orElseThrow()).orElse(0),
                it.crashed().bits());
    }

    private static Rounds stored(DerivedRounds it, Function<Trace, String> text) {
        List<Weaker> weakenings = it.weakenings().stream()
                .map(weaker -> new Weaker(weaker.change(), weaker.run().map(text)))
                .toList();
        return new Rounds(
                it.claim(),
                it.headline(),
                it.isProved(),
                it.rounds(),
                it.crashes(),
                it.remarks(),
                it.java(),
                weakenings);
    }

    /** Empty if a run no longer passes through its states. */
    private <P extends RoundProcess<?, ?>> Optional<TerminationAnswers> restored(
            Function<Map<String, Integer>, Protocol<P>> instances) {
        Map<String, Trace> runs = new HashMap<>();
        List<String> texts = Stream.concat(
                        diagnoses.stream().map(Diagnosis::lasso),
                        derived.stream().flatMap(it -> it.weakenings().stream()).map(Weaker::run))
                .flatMap(Optional::stream)
                .toList();
        texts.forEach(text -> StoredRun.replayed(text, instances).ifPresent(run -> runs.put(text, run)));
        return runs.keySet().containsAll(texts)
                ? Optional.of(new TerminationAnswers(
                        diagnoses.stream().map(it -> restored(it, runs)).toList(),
                        derived.stream().map(it -> restored(it, runs)).toList()))
                : Optional.empty();
    }

    private static TerminationDiagnosis restored(Diagnosis it, Map<String, Trace> runs) {
        return new TerminationDiagnosis(
                it.claim(),
                it.answer(),
                it.headline(),
                it.evidence(),
                it.next(),
                OptionalInt.empty(),
                false,
                it.lasso().map(runs::get).map(run -> run.withLoop(it.loop())),
                PidSet.ofBits(it.crashed()));
    }

    private static DerivedRounds restored(Rounds it, Map<String, Trace> runs) {
        List<DerivedRounds.WeakerRounds> weakenings = it.weakenings().stream()
                .map(weaker -> new DerivedRounds.WeakerRounds(
                        weaker.change(), weaker.run().map(runs::get)))
                .toList();
        return new DerivedRounds(
                it.claim(),
                it.headline(),
                it.isProved(),
                it.rounds(),
                it.crashes(),
                it.remarks(),
                it.java(),
                weakenings);
    }
}
