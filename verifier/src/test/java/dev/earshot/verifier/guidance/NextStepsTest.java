package dev.earshot.verifier.guidance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.pipeline.pasting.Pasted;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Where the next step of an open verdict gives Java, that very text compiles, and the claim is proved with it. */
@NullMarked
class NextStepsTest {
    /** A baton goes round. Its holder gives it up when it sends it, so its output changes. */
    static final class Baton extends RoundProcess<Integer, Boolean> {
        boolean holds;

        @Override
        protected void init(Integer input) {
            holds = id().equals(rotating(0));
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pass());
        }

        @Override
        protected Optional<Boolean> output() {
            return holds ? Optional.of(true) : Optional.empty();
        }

        final class Pass extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (holds) {
                    out.send(rotating(phase() + 1), true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                holds = !in.isEmpty();
            }
        }
    }

    private static final String ONE_HOLDER =
            "spec.invariant(\"one holder\", g -> g.forAll(p -> g.forAll(q -> !p.holds || !q.holds || p == q)));";
    private static final String FEW_SHOWN = "spec.invariant(\"few shown\", g -> g.forAll(p -> p.shown <= g.n()));";
    private static final String FEW_COUNTED = "(\"few counted\", g -> g.forAll(p -> p.counted <= g.n()))";
    private static final String LIMIT =
            "ToyPriceVote.claimQuorum(spec); Consensus.claim(spec, p -> p.x); ToyPriceVote.claimLimitOfHighPrices(spec);";

    /**
     * One kind of advice.
     *
     * @param stated the body of {@code specify}
     * @param java finds the Java in the advice, as its first group
     * @param edit gives the new body from the old one and that Java
     */
    record Kind(String name, Class<?> type, String stated, String claim, String java, BinaryOperator<String> edit) {
        static Kind appending(String name, Class<?> type, String stated, String claim, String java) {
            return new Kind(name, type, stated, claim, java, (body, statement) -> body + statement + ";");
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Kind> kinds() {
        Class<?> adopt = DiagnosisTest.Adopt.class;
        return Stream.of(
                Kind.appending("changing outputs", Baton.class, ONE_HOLDER, "one holder", "(spec[.]\\w+[(][)])"),
                Kind.appending(
                        "no telling", ToyPriceVote.class, LIMIT, ToyPriceVote.LIMIT, "(spec[.]forbid\\w+[(][)])"),
                Kind.appending("an exemption", ToyPriceVote.class, LIMIT, ToyPriceVote.LIMIT, "(spec[.]allow.*?[)])"),
                Kind.appending("a witness", Poll.class, "Poll.seats(spec);", "no gaps", "(spec[.]proof.*);"),
                new Kind(
                        "a property as an invariant",
                        adopt,
                        FEW_SHOWN + "spec.property" + FEW_COUNTED + ";",
                        "few shown",
                        "with (spec[.]\\w+) instead of",
                        (body, method) -> body.replace("spec.property", method)),
                new Kind(
                        "another round",
                        adopt,
                        FEW_SHOWN + "spec.invariant" + FEW_COUNTED + ".after(DiagnosisTest.Adopt.Show.class);",
                        "few shown",
                        "add (\\S+) to the after",
                        (body, round) -> body.replace(".after(", ".after(DiagnosisTest." + round + ", ")),
                new Kind(
                        "another premise",
                        adopt,
                        FEW_SHOWN + "spec.invariant" + FEW_COUNTED + ";"
                                + "spec.invariant(\"no timestamps\", g -> g.forAll(p -> p.ts == 0));"
                                + "spec.proof(\"few shown\").using(\"no timestamps\");",
                        "few shown",
                        "add (\".*?\") to spec",
                        (body, name) -> body.replace(".using(", ".using(" + name + ", ")));
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void the_claim_is_proved_once_the_advice_is_followed(Kind kind) throws IOException {
        ClaimReport open = verified(kind.type(), kind.stated(), kind.claim());
        Matcher java = Pattern.compile(kind.java()).matcher(advice(open));

        assertThat(java.find()).as(advice(open)).isTrue();
        String followed = kind.edit().apply(kind.stated(), java.group(1));

        assertThat(verified(kind.type(), followed, kind.claim()).verdict())
                .as(followed)
                .isInstanceOf(Verdict.Proved.class);
    }

    @Tag("medium")
    @Test
    void changing_outputs_are_named_in_the_verdict_and_excuse_no_false_claim() throws IOException {
        String allowed = "spec.allowChangingOutputs();";
        String neverLost = "spec.invariant(\"never lost\", g -> g.exists(p -> p.output().isPresent()));";

        assertThat(verified(Baton.class, ONE_HOLDER + allowed, "one holder")
                        .scope()
                        .constraints())
                .containsExactly("outputs that may change");
        assertThat(verified(Baton.class, neverLost + allowed, "never lost").verdict())
                .isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void outputs_that_may_change_are_neither_agreed_on_nor_told() {
        assertThatThrownBy(() -> Protocol.of(Baton::new, spec -> {
                    spec.allowChangingOutputs();
                    spec.property("agreement", Consensus.agreement());
                }))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "Baton states allowChangingOutputs(), and claims \"agreement\", which says that all results"
                                + " are equal; remove one of the two. Of present outputs, claim g -> g.distinct(p -> p.output()) <= 1");
        assertThatThrownBy(() -> Protocol.of(Baton::new, spec -> {
                    spec.allowChangingOutputs();
                    spec.allowTelling();
                }))
                .hasMessageStartingWith("Baton states allowChangingOutputs(), and claims \"told results agree\"");
    }

    /** The hint, and the statements below it. */
    private static String advice(ClaimReport claim) {
        String hint = claim.verdict() instanceof Verdict.Unknown unknown
                ? unknown.hint()
                : ((Verdict.NotInductive) claim.verdict()).hint();
        return hint + "\n"
                + claim.diagnosis().map(it -> String.join("\n", it.paste())).orElse("");
    }

    private static ClaimReport verified(Class<?> type, String statements, String claim) throws IOException {
        try (Pasted pasted = new Pasted(type)) {
            pasted.importing(Consensus.class);
            Report report = ToyBudget.verifier().verify(pasted.protocol(Map.of(), name -> false, List.of(statements)));
            return report.claims().stream()
                    .filter(it -> it.name().equals(claim))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(report.refusals()));
        }
    }
}
