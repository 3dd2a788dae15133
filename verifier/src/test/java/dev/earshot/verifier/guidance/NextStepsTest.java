package dev.earshot.verifier.guidance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyPriceVote;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.pipeline.pasting.Pasted;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.Effort;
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
import org.junit.jupiter.params.provider.Arguments;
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

    /** The first process holds a lock, and loses it later than any search looks. */
    static final class LateLoss extends RoundProcess<Integer, Boolean> {
        boolean holds;

        @Override
        protected void init(Integer input) {
            holds = position() == 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        @Override
        protected Optional<Boolean> output() {
            return holds ? Optional.of(true) : Optional.empty();
        }

        final class Wait extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                holds &= phase() < 1_000_000;
            }
        }
    }

    /** A process has a result without any message, later than any search looks. */
    static final class LateResult extends RoundProcess<Integer, Boolean> {
        boolean expired;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        @Override
        protected Optional<Boolean> output() {
            return expired ? Optional.of(true) : Optional.empty();
        }

        final class Listen extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                expired |= phase() >= 1_000_000;
            }
        }
    }

    /** OneThirdRule. */
    static final class Thirds extends DecidingProcess<Integer, Integer> {
        Integer x = 0;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (3 * in.size() > 2 * n()) {
                    x = in.smallestMostOften();
                    if (3 * in.countOf(x) > 2 * n()) {
                        decide(x);
                    }
                }
            }
        }
    }

    /** Takes one of the values that it hears. */
    abstract static class Choosing extends RoundProcess<Integer, Integer> {
        int x;

        /** All but one may crash. */
        int f;

        abstract int chosen(Mailbox<Integer> in);

        @Override
        protected void init(Integer input) {
            x = input;
            f = n() - 1;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Choose());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Choose extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    x = chosen(in);
                }
            }
        }
    }

    static final class AnyMostOften extends Choosing {
        @Override
        int chosen(Mailbox<Integer> in) {
            return in.maxBy(m -> in.countOf(m));
        }
    }

    static final class LargestMostOften extends Choosing {
        @Override
        int chosen(Mailbox<Integer> in) {
            return in.maxBy(m -> in.countOf(m), m -> m);
        }
    }

    static final class AnyValue extends Choosing {
        @Override
        int chosen(Mailbox<Integer> in) {
            return in.any(m -> true);
        }
    }

    static final class SmallestValue extends Choosing {
        @Override
        int chosen(Mailbox<Integer> in) {
            return in.min();
        }
    }

    private static final String THIRDS =
            "Consensus.claim(spec, p -> p.x); spec.invariant(\"backed\", g -> g.forAll(p ->"
                    + " !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));";
    private static final String GOOD_ROUND = THIRDS + "spec.termination(\"ends\").when(PerRound.complete())";
    private static final String ALL_DECIDED = ".then(\"all have decided\", Consensus.allDecided())";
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
                Kind.appending("an inferred invariant", adopt, FEW_SHOWN, "few shown", "(?s)(spec[.]invariant[(].*);"),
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
                        (body, name) -> body.replace(".using(", ".using(" + name + ", ")),
                new Kind(
                        "heard-of sets",
                        Poll.class,
                        "Poll.silence(spec);",
                        "just one is silent",
                        "(spec[.]proof.*…[)])",
                        (body, form) -> body + form.replace("…", "!q.id().equals(q.inTurn(0))") + ";"),
                new Kind(
                        "a bound on crashes",
                        SmallestValue.class,
                        "spec.assume(\"one survives\", g -> g.exists(q -> g.alive(q) && g.forAll(p -> g.heard(p, q))));",
                        "one survives",
                        "such as (.*)",
                        (body, claim) -> body + "spec.invariant(\"few crash\", " + claim + ");"),
                new Kind(
                        "repeated good rounds",
                        Thirds.class,
                        GOOD_ROUND + ALL_DECIDED + ";",
                        "ends",
                        "append (\\S+) to the termination",
                        (body, times) -> body.replace(ALL_DECIDED, ALL_DECIDED + times)),
                new Kind(
                        "more repetitions",
                        Thirds.class,
                        GOOD_ROUND + ALL_DECIDED + ".times(1);",
                        "ends",
                        "change times[(]1[)] to (\\S+)",
                        (body, times) -> body.replace("times(1)", times)),
                new Kind(
                        "a good round without its claim",
                        Thirds.class,
                        GOOD_ROUND + ".then(\"early\", Consensus.allDecided()).when(PerRound.complete())" + ALL_DECIDED
                                + ";",
                        "ends",
                        "drop \"early\"; .* a bare (\\S+)",
                        (body, bare) -> body.replace("then(\"early\", Consensus.allDecided())", bare)));
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void the_claim_is_proved_once_the_advice_is_followed(Kind kind) throws IOException {
        Report open = report(ToyBudget.verifier().diagnosing(), kind.type(), kind.stated());
        String advice = open.details().terminations().diagnoses().stream()
                .flatMap(it -> it.next().stream())
                .findFirst()
                .orElseGet(() -> advice(claim(open, kind.claim())));

        String followed = kind.edit().apply(kind.stated(), javaIn(advice, kind.java()));

        assertThat(verified(kind.type(), followed, kind.claim()).verdict())
                .as(followed)
                .isInstanceOf(Verdict.Proved.class);
    }

    @Tag("heavy")
    @Test
    void the_advised_premises_give_the_proof_that_an_irrelevant_one_prevents() throws IOException {
        // the usual budgets need no advice for so small an example
        Verifier brief = DiagnosisTest.withEfforts(Map.of(Tier.NARROW, new Effort(70_000, 140_000)));
        String spread = "g -> g.count(p -> p.y < 0) + g.count(p -> p.y == 0) + g.count(p -> p.y == 1)"
                + " + g.count(p -> p.y == 2) + g.count(p -> p.y == 3) + g.count(p -> p.y > 3) <= g.n()";
        String stated = "spec.given(\"spread at first\", " + spread + "); spec.invariant(\"spread\", " + spread + ");"
                + "spec.property(\"one majority\","
                + " g -> 2 * g.count(p -> p.y < 0) <= g.n() || 2 * g.count(p -> p.y > 0) <= g.n());";
        Class<?> type = GuidanceTest.LargeTally.class;

        String java = javaIn(advice(claim(report(brief, type, stated), "one majority")), "(spec[.]proof.*using.*;)");

        assertThat(claim(report(brief, type, stated + java), "one majority").verdict())
                .isInstanceOf(Verdict.Proved.class);
    }

    static Stream<Arguments> ties() {
        return Stream.of(
                arguments(AnyMostOften.class, "break the tie with maxBy(key, second)", LargestMostOften.class),
                arguments(AnyValue.class, "choose with min, max or maxBy instead of any", SmallestValue.class));
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("ties")
    void processes_that_hear_the_same_are_proved_to_agree_once_the_tie_is_broken(
            Class<?> tied, String advice, Class<?> followed) throws IOException {
        String stated = "spec.termination(\"ends\").when(PerRound.complete())"
                + ".then(\"agreed\", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)));";

        assertThat(advice(verified(tied, stated, "ends"))).startsWith(advice);
        assertThat(verified(followed, stated, "ends").verdict()).isInstanceOf(Verdict.Proved.class);
    }

    @Tag("heavy")
    @Test
    void the_advised_irrevocability_shows_the_step_in_which_an_output_changes() throws IOException {
        String java = javaIn(advice(verified(LateLoss.class, ONE_HOLDER, "one holder")), "(spec[.]step.*?[)][)])");

        assertThat(verified(LateLoss.class, ONE_HOLDER + java + ";", "irrevocability")
                        .verdict())
                .isInstanceOfAny(Verdict.NotInductive.class, Verdict.Refuted.class);
    }

    @Tag("heavy")
    @Test
    void nothing_is_open_without_the_claim_on_majorities_that_is_to_be_removed() throws IOException {
        String stated = "spec.invariant(\"no result at first\", g -> g.phase() > 0 || g.none(p -> p.expired));"
                + "spec.decidesByMajority();";

        String advice = advice(verified(LateResult.class, stated, MajorityClaim.NAME));
        String followed = stated.replace(javaIn(advice, "remove (spec[.]\\w+[(][)])") + ";", "");

        assertThat(report(ToyBudget.verifier(), LateResult.class, followed).exitCode())
                .isZero();
    }

    @Tag("heavy")
    @Test
    void derived_good_rounds_and_their_crashes_are_proved_as_they_are_printed() throws IOException {
        Report unclaimed = ToyBudget.verifier().deriving().verify(Protocol.of(Thirds::new, spec -> {
            Consensus.claim(spec, p -> p.x);
            spec.invariant(
                    "backed",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
        }));
        String java = unclaimed.details().terminations().derived().get(0).java();

        Report claimed = report(ToyBudget.verifier(), Thirds.class, THIRDS + java);

        assertThat(java).contains(".tolerates(\"fewer than n/3\")");
        assertThat(claimed.claims()).hasSize(unclaimed.claims().size() + 2);
        assertThat(claimed.exitCode()).isZero();
    }

    private static String javaIn(String advice, String pattern) {
        Matcher java = Pattern.compile(pattern).matcher(advice);
        assertThat(java.find()).as(advice).isTrue();
        return java.group(1);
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
        return claim(report(ToyBudget.verifier(), type, statements), claim);
    }

    private static Report report(Verifier verifier, Class<?> type, String statements) throws IOException {
        try (Pasted pasted = new Pasted(type)) {
            pasted.importing(Consensus.class);
            pasted.importing(PerRound.class);
            return verifier.verify(pasted.protocol(Map.of(), name -> false, List.of(statements)));
        }
    }

    private static ClaimReport claim(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow(() -> new AssertionError(report.refusals()));
    }
}
