package dev.earshot.verifier.pipeline.derivation;

import static dev.earshot.verifier.infer.search.SpecStatementWriter.quoted;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.question.BareTermination;
import dev.earshot.verifier.pipeline.derivation.search.CounterFacts;
import dev.earshot.verifier.pipeline.pasting.Pasted;
import dev.earshot.verifier.verdict.DerivedRounds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derived good rounds as a statement of Java. What is proved is this text, compiled beside the algorithm.
 *
 * @param conditions for each round, the arguments of its calls of {@code when}
 * @param facts what is claimed besides, to guide the proof
 */
record DerivedClaim(BareTermination<?> termination, List<List<String>> conditions, CounterFacts facts) {
    /** Stands for code of the author's, which cannot be printed. */
    private static final String AS_BEFORE = "/* as before */";

    /** The statement for the author, with a claim of these crashes. */
    String java(Optional<String> crashes) {
        String goal = termination.isOfDeciding() ? "Consensus.allDecided()" : AS_BEFORE;
        List<String> calls = new ArrayList<>();
        termination
                .phases()
                .start()
                .ifPresent(start -> calls.add("from(" + quoted(start.name()) + ", " + AS_BEFORE + ")"));
        calls.addAll(rounds(goal));
        crashes.ifPresent(bound -> calls.add("tolerates(" + quoted(bound) + ")"));
        return Stream.concat(facts.invariants().stream(), Stream.of(statement(termination.name(), calls)))
                .collect(Collectors.joining("\n"));
    }

    private List<String> rounds(String goal) {
        List<String> calls = new ArrayList<>();
        for (int round = 1; round <= conditions.size(); round++) {
            conditions.get(round - 1).forEach(arguments -> calls.add("when(" + arguments + ")"));
            calls.add(
                    round < conditions.size()
                            ? "then(" + facts.afterRound().getOrDefault(round, "") + ")"
                            : "then(" + quoted(termination.goal().reached()) + ", " + goal + ")");
        }
        return calls;
    }

    private static String statement(String name, List<String> calls) {
        return "spec.termination(" + quoted(name) + ")"
                + calls.stream().map(call -> "\n        ." + call).collect(Collectors.joining()) + ";";
    }

    /**
     * Verifies the statement in place of the algorithm's own terminations.
     *
     * @param lemmas the statements of the invariants that were inferred, so that they are not searched again
     * @throws ProtocolException if the statements cannot be compiled
     */
    ClaimProver.Result verify(List<String> lemmas, long units, ClaimProver prover) {
        Protocol<?> protocol = termination.protocol();
        String name = termination.name() + ", derived";
        List<String> statements = new ArrayList<>(lemmas);
        statements.addAll(facts.invariants());
        statements.add(statement(name, rounds("Consensus.allDecided()")));
        try (Pasted pasted = new Pasted(protocol.type(), "DerivedGoodRounds")) {
            DerivedRounds.IMPORTS.forEach(pasted::importing);
            Protocol<?> copy = pasted.protocol(protocol.parameters(), any -> true, statements);
            return prover.verify(withConditionsOf(copy, name), termination.name(), units);
        } catch (IOException e) {
            throw new ProtocolException("no temporary folder can be written: " + e.getMessage());
        }
    }

    /** The compiled conditions, with the start and the goal that the author has stated, if any. */
    private <P extends RoundProcess<?, ?>> Protocol<P> withConditionsOf(Protocol<P> copy, String compiled) {
        Map<String, GoodPhases<P>> stated =
                copy.spec().terminations().stream().collect(Collectors.toMap(GoodPhases::name, it -> it));
        GoodPhases<P> derived = Objects.requireNonNull(stated.get(compiled));
        return copy.withOwnClaims(spec -> {
            spec.include(copy.spec(), name -> !stated.containsKey(name));
            BareTermination.restate(
                    spec, termination.name(), stated.getOrDefault(termination.name(), derived), derived.links());
        });
    }
}
