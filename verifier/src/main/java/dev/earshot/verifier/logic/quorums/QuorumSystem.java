package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A test of a set of processes that otherwise reads only n, the parameters and the positions. The sets that pass are its
 * quorums. Nothing is known of them in advance: they need not meet, and a superset need not pass.
 *
 * @param test a closed formula in which {@link #MEMBER} stands for the set
 */
@NullMarked
public record QuorumSystem(Term test) {
    /** Stands for membership in the set. */
    public static final Function MEMBER = Function.of("member", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);

    /** Lemmas and laws spell a test out, and one of k nodes that shares its parts may then have 2^k. */
    private static final int MOST_NODES = 10_000;

    private static final Var ANY = Var.fresh("e", Sort.PID);
    private static final ProcessSet MEMBERS = new ProcessSet(ANY, Terms.apply(MEMBER, ANY));

    /** The system whose only quorum is the whole group. */
    public static final QuorumSystem ALL = new QuorumSystem(Terms.forAll(ANY, MEMBERS.condition()));

    /** The system in which every set is a quorum. Only a system without quorums meets it. */
    public static final QuorumSystem ANY_SET = new QuorumSystem(Literal.TRUE);

    /** Systems that are written alike are equal. */
    public QuorumSystem {
        test = new CanonicalForm().of(test);
    }

    /** Whether the term reads only n, the parameters and the positions. */
    public static boolean isFixed(Term term) {
        return Rewriting.functions(term).stream().allMatch(QuorumSystem::isFixed);
    }

    static boolean isFixed(Function read) {
        return read.role() == Role.RING
                || (read.role() == Role.PARAMETER && read.parameters().isEmpty() && !read.equals(Vocabulary.PHASE));
    }

    /** Whether the formula can be the test of a system. */
    static boolean isTest(Term formula) {
        return isAboutSet(formula) && nodes(formula, new TermMemo<>()) <= MOST_NODES;
    }

    /** Whether the formula reads the set, and otherwise only what is fixed. It may be too large for a test. */
    static boolean isAboutSet(Term formula) {
        Set<Function> read = Rewriting.functions(formula);
        return formula.free().isEmpty() && read.remove(MEMBER) && read.stream().allMatch(QuorumSystem::isFixed);
    }

    /** The size of the term as a tree. */
    private static double nodes(Term term, TermMemo<Double> known) {
        List<Term> parts = term instanceof Apply apply
                ? apply.arguments()
                : term instanceof Bind bind ? List.of(bind.body()) : List.of();
        return known.of(
                term,
                any -> 1 + parts.stream().mapToDouble(it -> nodes(it, known)).sum());
    }

    /** That the set is a quorum. */
    public Term holds(ProcessSet set) {
        return substituted(test, set);
    }

    /** Whether the set, given as bits, is a quorum in a group with these values of n and the parameters. */
    public boolean accepts(int set, Structure group) {
        return Evaluator.holds(test, withMembers(group, set));
    }

    /** The structure in which {@link #MEMBER} stands for the set, which is given as bits. */
    public static Structure withMembers(Structure structure, int set) {
        return structure.toBuilder()
                .computed(MEMBER, at -> new Value.Truth(((set >> ((Value.Process) at.get(0)).index()) & 1) != 0))
                .build();
    }

    /** The term with the set in place of {@link #MEMBER}. */
    public static Term substituted(Term term, ProcessSet set) {
        return substituted(term, set, new TermMemo<>());
    }

    private static Term substituted(Term term, ProcessSet set, TermMemo<Term> done) {
        return done.of(term, any -> {
            if (term instanceof Bind bind) {
                // new variables cannot capture one of the set
                List<Var> fresh = bind.variables().stream().map(Var::renewed).toList();
                return Terms.rebind(bind.binder(), fresh, substituted(Rewriting.instantiate(bind, fresh), set, done));
            }
            if (!(term instanceof Apply apply)) {
                return term;
            }
            List<Term> arguments = apply.arguments().stream()
                    .map(it -> substituted(it, set, done))
                    .toList();
            return apply.is(MEMBER) ? set.has(arguments.get(0)) : Terms.rebuild(apply.symbol(), arguments);
        });
    }

    /** The system of the sets that fail this test. */
    public QuorumSystem negated() {
        return new QuorumSystem(Terms.not(test));
    }

    /** The system of the sets whose complement is no quorum. Its quorums meet ours just if our supersets are quorums. */
    public QuorumSystem dual() {
        return new QuorumSystem(Terms.not(holds(MEMBERS.complement())));
    }

    /** Whether it tells processes apart, so that it is more than a threshold on the size. */
    public boolean readsPositions() {
        return Rewriting.functions(test).stream().anyMatch(it -> it.role() == Role.RING);
    }

    /** Whether it reads neither n, nor a parameter, nor a position. */
    public boolean isFixedSize() {
        return Rewriting.functions(test).equals(Set.of(MEMBER));
    }

    /** Whether it is one quantifier over members, which needs no rule of counting. */
    public boolean isFirstOrder() {
        return test instanceof Bind bind && !Rewriting.contains(bind.body(), Bind.class::isInstance);
    }

    /** The test where all processes are members, or where none is. */
    Term ofAllOrNone(boolean isAll) {
        return new CanonicalForm().of(holds(new ProcessSet(ANY, Literal.of(isAll))));
    }

    /** A guess, from the signs in the test, whether larger sets pass it less often. No proof rests on it. */
    boolean shrinks() {
        return growth(test, new TermMemo<>()) < 0;
    }

    /** Positive if the term mostly grows with the set, and negative if it mostly shrinks. */
    private static int growth(Term term, TermMemo<Integer> known) {
        ToIntFunction<Term> of = part -> known.of(part, any -> Integer.signum(growth(part, known)));
        if (term instanceof Bind bind) {
            return of.applyAsInt(bind.body());
        }
        if (!(term instanceof Apply apply) || apply.is(Operator.EQ)) {
            return 0;
        }
        if (!(apply.symbol() instanceof Operator operator)) {
            return apply.is(MEMBER) ? 1 : 0;
        }
        int[] parts = apply.arguments().stream().mapToInt(of).toArray();
        return switch (operator) {
            case NOT -> -parts[0];
            case LT, LE -> parts[1] - parts[0];
            case MUL -> sign(apply.argument(0)) * parts[1];
            case ITE -> parts[1] + parts[2] + step(apply) * parts[0];
            default -> IntStream.of(parts).sum();
        };
    }

    private static int step(Apply choice) {
        return choice.sort() == Sort.INT ? sign(Terms.sub(choice.argument(1), choice.argument(2))) : 0;
    }

    private static int sign(Term number) {
        return number instanceof Literal literal ? Long.signum(literal.value()) : 0;
    }
}
