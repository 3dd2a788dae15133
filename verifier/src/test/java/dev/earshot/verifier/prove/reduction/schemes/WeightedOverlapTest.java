package dev.earshot.verifier.prove.reduction.schemes;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.reduction.distinct.Lemmas;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The overlap of sets with weights is true in random groups, and its mutants are not. */
class WeightedOverlapTest {
    private static final int SEEDS = 300;
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final List<Function> SETS = Stream.of("a", "b", "c", "d")
            .map(name -> Function.of(name, List.of(Sort.PID), Sort.BOOL, Role.STATE))
            .toList();

    /** The lemma of the same sets for other weights and another depth. */
    private interface Lemmas {
        Apply of(int extraWeight, int extraDepth);
    }

    private interface Mutant {
        Term of(Lemmas lemmas);
    }

    private static Structure group(SplittableRandom random) {
        int n = random.nextInt(1, 6);
        Structure.Builder group = Structure.of(n);
        for (Function set : SETS) {
            for (int p = 0; p < n; p++) {
                group.set(set, List.of(new Value.Process(p)), new Value.Truth(random.nextBoolean()));
            }
        }
        return group.build();
    }

    /** Whether some process can be the witness, where each name has its meaning. */
    private static boolean isTrue(Term lemma, BinderNames names, Structure group) {
        return IntStream.range(0, group.n()).anyMatch(witness -> {
            Structure.Builder meant = group.toBuilder();
            names.all().forEach(count -> meant.set(count.name(), Evaluator.evaluate(count.binder(), group)));
            Rewriting.functions(lemma).stream()
                    .filter(it -> it.role() == Role.SKOLEM)
                    .forEach(it -> meant.set(it, new Value.Process(witness)));
            return Evaluator.holds(lemma, meant.build());
        });
    }

    private static List<Long> refuting(Mutant mutant) {
        List<Long> seeds = new ArrayList<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            BinderNames names = new BinderNames(Set.copyOf(SETS));
            Schemes schemes = new Schemes(names);
            SETS.subList(0, random.nextInt(2, 5)).forEach(set -> names.named(count(Q, apply(set, Q))));
            List<Schemes.Side> sides = names.all().stream()
                    .map(count -> new Schemes.Side(count, random.nextBoolean(), random.nextInt(1, 4)))
                    .toList();
            int depth = random.nextInt(
                    1, sides.stream().mapToInt(Schemes.Side::weight).sum());
            Term lemma = mutant.of((extraWeight, extraDepth) -> {
                List<Schemes.Side> changed = sides.stream()
                        .map(it -> new Schemes.Side(it.count(), it.isInside(), it.weight() + extraWeight))
                        .toList();
                return (Apply)
                        schemes.overlap(changed, 0, depth + extraDepth).clause().matrix();
            });
            if (!isTrue(lemma, names, group(random))) {
                seeds.add(seed);
            }
        }
        return seeds;
    }

    private static Term mixed(Apply withBound, Apply withWitness) {
        return or(withBound.argument(0), or(withWitness.arguments().subList(1, withWitness.arity())));
    }

    @Test
    void the_weighted_sizes_are_bounded_or_some_process_is_that_heavy() {
        assertThat(refuting(lemmas -> mixed(lemmas.of(0, 0), lemmas.of(0, 0)))).isEmpty();
        assertThat(refuting(lemmas -> mixed(lemmas.of(1, 1), lemmas.of(1, 1)))).isEmpty();
    }

    @Test
    void no_process_need_be_heavier_than_that() {
        assertThat(refuting(lemmas -> mixed(lemmas.of(0, 0), lemmas.of(0, 1)))).isNotEmpty();
    }

    @Test
    void the_sizes_must_not_weigh_more_than_the_members() {
        assertThat(refuting(lemmas -> mixed(lemmas.of(1, 0), lemmas.of(0, 0)))).isNotEmpty();
    }
}
