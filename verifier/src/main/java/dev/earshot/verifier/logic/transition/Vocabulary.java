package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The symbols that every transition system shares. */
public final class Vocabulary {
    /** {@code ho(p, q)}: p hears of q in the round at hand. */
    public static final Function HEARD = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    /** {@code sho(p, q)}: p hears of q, and what it hears was sent. Only where messages may be altered. */
    public static final Function SAFELY_HEARD = HEARD.as("sho", Role.HEARD);
    /** {@code alive(p)}: p was heard of, unaltered, by every process in every earlier round. */
    public static final Function ALIVE = Function.of("alive", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);
    /** {@code alive'(p)}: the same at the end of the round at hand. */
    public static final Function ALIVE_AFTER = ALIVE.as("alive'", Role.ENVIRONMENT);
    /** {@code coord(k)}: the coordinator with the number k. */
    public static final Function COORDINATOR = Function.of("coord", List.of(Sort.INT), Sort.PID, Role.COORDINATOR);
    /** {@code phase}: the number of the phase at the moment a formula speaks of, {@code phase >= 0}. */
    public static final Function PHASE = Function.PHASE;

    /** Names that fields and parameters of an algorithm do not get. */
    public static final Set<String> TAKEN = Set.of("n", "ho", "sho", "alive", "coord", "phase", "input", "self", "in");

    /** Qualifies a parameter whose name another symbol has. No other name starts with a keyword. */
    private static final String QUALIFIER = "this.";

    private Vocabulary() {}

    /**
     * The symbol of a parameter.
     *
     * @param isTaken whether another symbol has the name of the field
     */
    public static Function parameter(String field, boolean isTaken) {
        return Function.of(isTaken ? QUALIFIER + field : field, List.of(), Sort.INT, Role.PARAMETER);
    }

    /** The name of the field that the symbol of a parameter stands for. */
    public static String fieldOf(Function parameter) {
        String name = parameter.name();
        return name.startsWith(QUALIFIER) ? name.substring(QUALIFIER.length()) : name;
    }

    /** {@code ho(p, q)}. */
    public static Term heard(Term p, Term q) {
        return Terms.apply(HEARD, p, q);
    }

    /** Different processes have different numbers. */
    public static Term numbered() {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        return Terms.forAll(
                List.of(p, q),
                Terms.implies(
                        Terms.eq(Terms.apply(Function.NUMBER, p), Terms.apply(Function.NUMBER, q)), Terms.eq(p, q)));
    }

    /** {@code sho(p, q)}. */
    public static Term safelyHeard(Term p, Term q) {
        return Terms.apply(SAFELY_HEARD, p, q);
    }

    /** The phase. */
    public static Term phase() {
        return Terms.apply(PHASE);
    }

    /** What a round does to {@code alive}: a process that is safely heard of by all stays alive. */
    public static Term aliveStep(RoundRelation round) {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term stays = Terms.and(
                Terms.apply(ALIVE, p), Terms.forAll(q, round.arrival().isPresent() ? safelyHeard(q, p) : heard(q, p)));
        return Terms.forAll(p, Terms.eq(Terms.apply(ALIVE_AFTER, p), stays));
    }

    /** The term with the number of the phase replaced. */
    public static Term atPhase(Term term, Term phase) {
        return Rewriting.replace(
                term, (function, arguments) -> function == PHASE ? phase : Terms.apply(function, arguments));
    }

    /** The functions renamed at the end of a round, besides the state: {@code alive}. */
    static Map<Function, Function> after() {
        return Map.of(ALIVE, ALIVE_AFTER);
    }

    /**
     * Names the invariants that Earshot finds apart from all else: reports, runs and obligations refer to a claim by its name.
     */
    @NullMarked
    public static final class FoundNames {
        private FoundNames() {}

        /** The names of all that is stated of the system, or was found. */
        public static Set<String> taken(RoundSystem system) {
            Set<String> taken = new HashSet<>(system.stated());
            system.terminations().forEach(chain -> taken.add(chain.name()));
            system.enforced().ifPresent(enforced -> taken.add(enforced.name()));
            return taken;
        }

        /** The invariants with names that are not taken, which are added to those. */
        public static List<GuidedClaim> apart(List<GuidedClaim> found, Set<String> taken) {
            List<GuidedClaim> named = new ArrayList<>();
            found.forEach(each -> named.add(new GuidedClaim(
                    each.kind(), unused(each.name(), taken), each.where(), each.at(), each.guidance())));
            return named;
        }

        /** The name, with a number if it is taken; the result is taken then. */
        public static String unused(String name, Set<String> taken) {
            String unique = name;
            for (int i = 2; !taken.add(unique); i++) {
                unique = name + " (" + i + ")";
            }
            return unique;
        }
    }
}
