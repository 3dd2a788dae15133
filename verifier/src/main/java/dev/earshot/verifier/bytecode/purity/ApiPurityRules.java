package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.Ballots;
import dev.earshot.specs.Condition;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.Term;
import dev.earshot.specs.heardof.PerRound;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the methods of the model may do where a constant is computed. Their code is not inspected, so a method that has no
 * row in the {@link LibraryMethodTable} is refused unless its class is listed here.
 */
@NullMarked
final class ApiPurityRules {
    /** The functions of the model. Specifications store lambdas of these types, and these are read as claims. */
    static final Set<Class<?>> FUNCTIONS = Set.of(
            StateClaim.class,
            PairClaim.class,
            LocalClaim.class,
            Condition.class,
            Term.class,
            IntTerm.class,
            Spec.Choice.class,
            Spec.Relation.class);

    /** With their nested classes, these store the functions that they are given, and call none without a state. */
    private static final Set<Class<?>> DECLARING = Set.of(
            Spec.class, Specification.class, GoodPhases.class, Consensus.class, Ballots.class, RoundPredicate.class);

    /** Only engines have objects of these, so a call of one does not happen while a constant is computed. */
    private static final Set<Class<?>> OF_ENGINES = Set.of(Global.class, Mailbox.class, Outbox.class);

    /** With their nested classes, these compute on their arguments alone. */
    private static final Set<Class<?>> COMPUTING = Set.of(HeardOfSets.class, RoundProcess.class, Round.class);

    private ApiPurityRules() {}

    /** Whether objects of the class may be made. */
    static boolean isConstructible(Class<?> type) {
        return isDeclaring(type) || COMPUTING.contains(type.getNestHost()) || Throwable.class.isAssignableFrom(type);
    }

    /** Whether the method gives the same in every run, provided that the {@link #calledFunctions} do. */
    static boolean isSame(Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (method.getName().equals("hashCode") || method.getName().equals("toString")) {
            // they may ask an enum or a lambda
            return false;
        }
        // an author's subtype of a function is inspected like any other
        return (owner == SequenceDriver.class && method.getName().equals("join"))
                || FUNCTIONS.contains(owner)
                || (!List.of(method.getParameterTypes()).contains(Global.class)
                        && (isDeclaring(owner) || COMPUTING.contains(owner.getNestHost())));
    }

    /** The types of the arguments that the method may call. */
    static List<Class<?>> calledFunctions(Method method) {
        Class<?> owner = method.getDeclaringClass();
        return isDeclaring(owner) || OF_ENGINES.contains(owner)
                ? List.of()
                : Stream.of(method.getParameterTypes())
                        .filter(FUNCTIONS::contains)
                        .toList();
    }

    private static boolean isDeclaring(Class<?> type) {
        return DECLARING.contains(type.getNestHost())
                || type == SequenceSpecBuilder.class
                || type.getPackageName().equals(PerRound.class.getPackageName());
    }
}
