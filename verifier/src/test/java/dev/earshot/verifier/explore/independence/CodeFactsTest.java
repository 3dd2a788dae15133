package dev.earshot.verifier.explore.independence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each doubt is raised by a small class, and not by its twin, which lacks nothing but what it is about. */
class CodeFactsTest {
    private static <P extends Doubted.Numbers> CodeFacts facts(Supplier<P> process) {
        return CodeFacts.of(Protocol.of(process), List.of(), List.of(0, 1));
    }

    private static Arguments pair(
            Supplier<? extends Doubted.Numbers> doubted, String why, Supplier<? extends Doubted.Numbers> twin) {
        return Arguments.of(doubted, why, twin);
    }

    static Stream<Arguments> doubts() {
        return Stream.of(
                pair(
                        Doubted.CatchesErrors::new,
                        "catches java.lang.StackOverflowError",
                        Doubted.CatchesExceptions::new),
                pair(Doubted.Locks::new, "waits for a lock", Doubted.DoesNotLock::new),
                pair(Doubted.IsNative::new, "is native", Doubted.IsNotNative::new),
                pair(Doubted.AsksIdentity::new, "asks Object.equals", Doubted.AsksEquality::new),
                pair(Doubted.ComparesReferences::new, "compares references with ==", Doubted.ComparesValues::new),
                pair(
                        Doubted.WritesListInText::new,
                        "(writes a java.util.List into a string|calls java.lang.String.valueOf)",
                        Doubted.WritesNumberInText::new),
                pair(Doubted.AsksTheClock::new, "calls java.lang.System.nanoTime", Doubted.AsksNoClock::new),
                pair(Doubted.HashesRecord::new, "calls hashCode", Doubted.AsksRecord::new),
                pair(Doubted.WritesStatic::new, "writes static field calls", Doubted.WritesLocal::new),
                pair(
                        Doubted.ReadsStatic::new,
                        "reads static field never, which is not final",
                        Doubted.ReadsConstant::new),
                pair(Doubted.ReadsArray::new, "holds a int\\[], which can change", Doubted.ReadsFixedList::new),
                pair(
                        Doubted.ReadsList::new,
                        "holds a java.util.ArrayList, which can change",
                        Doubted.ReadsFixedList::new),
                pair(
                        Doubted.ReadsGrowing::new,
                        "which is a java.util.TreeSet and can change",
                        Doubted.ReadsConstant::new),
                pair(Doubted.ReadsVariable::new, "is not final and no part of the state", Doubted.ReadsConstant::new),
                pair(Doubted.CallsFunction::new, "the code of static field FUNCTION", Doubted.CallsNewFunction::new),
                pair(Doubted.ReadsMany::new, "leads to more than 10000 objects", Doubted.ReadsFew::new),
                pair(Doubted.UsesBrokenEnum::new, "Broken cannot be read", Doubted.UsesWholeEnum::new),
                pair(
                        () -> new Doubted.Ranked<>(Math.random()),
                        "differs between processes",
                        () -> new Doubted.Ranked<>(1)),
                pair(
                        () -> new Doubted.Ranked<>(new Object()),
                        "field rank of .* holds a java.lang.Object, which can change",
                        () -> new Doubted.Ranked<>(null)));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("doubts")
    void a_doubt_is_raised_by_one_class_and_not_by_its_twin(
            Supplier<Doubted.Numbers> doubted, String why, Supplier<Doubted.Numbers> twin) {
        assertThat(facts(doubted).doubt())
                .hasValueSatisfying(doubt -> assertThat(doubt).containsPattern(why));
        assertThat(facts(twin).doubt()).isEmpty();
    }

    @Test
    void a_claim_that_changes_what_it_looks_at_is_doubted() {
        StateClaim<Doubted.ReadsConstant> writes = g -> g.forAll(p -> (p.x = 1) == 1);
        StateClaim<Doubted.ReadsConstant> reads = g -> g.forAll(p -> p.x == 1);
        Protocol<Doubted.ReadsConstant> protocol = Protocol.of(Doubted.ReadsConstant::new);

        CodeFacts ofWriting = CodeFacts.of(protocol, List.of(writes), List.of());
        CodeFacts ofReading = CodeFacts.of(protocol, List.of(reads), List.of());

        assertThat(ofWriting.doubt())
                .hasValueSatisfying(why -> assertThat(why).contains("is called by a claim and writes field x"));
        assertThat(ofWriting.claimsChange()).isTrue();
        assertThat(ofReading.doubt()).isEmpty();
        assertThat(ofReading.claimsChange()).isFalse();
    }

    @Test
    void what_processes_ask_for_is_what_they_can_depend_on() {
        assertThat(facts(Doubted.AsksForContents::new))
                .isEqualTo(
                        new CodeFacts(false, false, false, false, false, SenderUse.CHOICES, false, Optional.empty()));
        assertThat(facts(Doubted.AsksPhase::new).readsRoundNumber()).isTrue();
        assertThat(facts(Doubted.AsksPhaseInAdd::new).readsRoundNumber()).isTrue();
        assertThat(facts(Doubted.AsksWhoItIs::new))
                .isEqualTo(new CodeFacts(false, true, false, true, false, SenderUse.CHOICES, false, Optional.empty()));
        assertThat(facts(Doubted.AsksItsNumber::new).namesProcesses()).isTrue();
    }

    @Tag("medium")
    @Test
    void code_that_leads_into_a_large_library_is_given_up_and_may_do_anything() {
        Reach reach = new Reach(new Classes(CodeFactsTest.class));

        reach.use(ObjectMapper.class);
        reach.construct(ObjectMapper.class);
        reach.finish();

        assertThat(reach.uses()).containsExactlyInAnyOrder(Known.Use.values());
        assertThat(reach.doubt()).isNotNull();
        assertThat(reach.iteration().doubt()).isPresent();
        assertThat(reach.increments()).isTrue();
    }
}
