package dev.earshot.verifier.infer.lemmas;

import dev.earshot.specs.engine.loading.RoundNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.infer.search.RestoredLemmas;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.cache.StoredTerm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lemmas of one algorithm as text, a line for each. A line that does not fit the algorithm is skipped. */
public final class LemmaText {
    static final int MAX_LEMMAS = 256;

    private static final String HEADER = "earshot-lemmas 1";

    private final RoundSystem system;
    private final List<String> rounds;
    private final List<GuidedClaim> properties;

    /** For this algorithm. */
    public LemmaText(Protocol<?> protocol, RoundSystem system) {
        this.system = system;
        this.rounds = RoundNames.of(protocol.rounds());
        this.properties = RestoredLemmas.properties(system);
    }

    /** The text of a file. A formula that the format cannot hold is left out, and will be inferred again. */
    public String write(List<GuidedClaim> invariants, List<RestoredLemmas.Step> steps) {
        StringBuilder text = new StringBuilder(HEADER + "\n; Inferred for " + system.name()
                + ". Earshot tries these lemmas first, and proves them again.\n");
        for (GuidedClaim invariant : invariants) {
            text.append("\n; ").append(invariant.name().replaceAll("\\R", " ")).append('\n');
            Map<String, List<String>> places = new LinkedHashMap<>();
            for (GuidedClaim.At at : invariant.at()) {
                property(invariant, at)
                        .or(() -> formula(at.formula()))
                        .ifPresent(it -> places.computeIfAbsent(it, any -> new ArrayList<>())
                                .add(FormulaText.token(rounds.get(at.round()))));
            }
            places.forEach((formula, before) -> text.append(
                    (before.size() == rounds.size() ? "always " : "before (" + String.join(" ", before) + ") ")
                            + formula + "\n"));
        }
        steps.forEach(step -> formula(step.formula())
                .ifPresent(it -> text.append("\nstep " + LemmaTokenizer.quoted(step.termination()) + " "
                        + (step.link() + 1) + " " + it + "\n")));
        return text.toString();
    }

    private Optional<String> property(GuidedClaim invariant, GuidedClaim.At at) {
        Fingerprint hash = new Fingerprint();
        return properties.stream()
                // a clause that happens to equal a property keeps its own name
                .filter(it -> invariant.name().startsWith(it.name()))
                .filter(it -> it.at(at.round()).stream()
                        .map(own -> StoredTerm.of(own.formula()).term())
                        .anyMatch(own -> Arrays.equals(hash.of(own), hash.of(at.formula()))))
                .findFirst()
                .map(it -> "property " + LemmaTokenizer.quoted(it.name()));
    }

    private static Optional<String> formula(Term term) {
        try {
            return Optional.of(FormulaText.write(term, Map.of()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Hands over the lemmas of a text, and returns why lines were skipped. */
    public List<String> read(String text, RestoredLemmas into) {
        FormulaText formulas = new FormulaText(system.stateVocabulary());
        List<String> lines = text.lines().toList();
        List<String> problems = new ArrayList<>();
        int seen = 0;
        for (int i = 0; i < lines.size(); i++) {
            LemmaTokenizer in = new LemmaTokenizer(lines.get(i));
            if (in.isEmpty()) {
                continue;
            }
            if (seen++ == 0) {
                if (!Stream.of(HEADER.split(" ")).allMatch(in::skip)) {
                    return List.of("it does not begin with \"" + HEADER + "\", so it is damaged or of a later release");
                }
                continue;
            }
            try {
                LemmaTokenizer.require(seen <= MAX_LEMMAS + 1, "a file has at most " + MAX_LEMMAS + " lemmas");
                LemmaTokenizer.require(
                        lines.get(i).length() <= FormulaText.MAX_CHARS,
                        "a line has at most " + FormulaText.MAX_CHARS + " characters");
                lemma(in, formulas, into);
            } catch (IllegalArgumentException | ArithmeticException e) {
                problems.add("line " + (i + 1) + ": " + e.getMessage());
            }
        }
        return problems;
    }

    private void lemma(LemmaTokenizer in, FormulaText formulas, RestoredLemmas into) {
        if (in.skip("step")) {
            GoodRoundChain chain =
                    in.oneOf("termination", system.terminations(), it -> LemmaTokenizer.quoted(it.name()));
            int link = in.oneOf("good round", indices(chain.links()), it -> Integer.toString(it + 1));
            into.step(new RestoredLemmas.Step(chain.name(), link, last(formulas.read(in), in)));
            return;
        }
        List<Integer> places = indices(rounds);
        if (!in.skip("always")) {
            LemmaTokenizer.require(in.skip("before") && in.skip("("), "expected always, before (…) or step");
            places = in.untilClosed(() -> rounds.indexOf(in.oneOf("round", rounds, FormulaText::token)));
        }
        if (in.skip("property")) {
            into.property(last(in.oneOf("property", properties, it -> LemmaTokenizer.quoted(it.name())), in), places);
        } else {
            into.invariant(last(formulas.read(in), in), places);
        }
    }

    private static List<Integer> indices(List<?> list) {
        return IntStream.range(0, list.size()).boxed().toList();
    }

    private static <T> T last(T read, LemmaTokenizer in) {
        LemmaTokenizer.require(in.isEmpty(), "expected the end of the line");
        return read;
    }
}
