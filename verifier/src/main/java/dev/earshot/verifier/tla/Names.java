package dev.earshot.verifier.tla;

import dev.earshot.specs.engine.values.CompositeValues;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that a module defines. TLA+ lets no name hide another, so a Java name that is taken gets a number. */
final class Names {
    private static final Set<String> KEYWORDS = words("""
            ACTION ASSUME ASSUMPTION AXIOM BOOLEAN BY CASE CHOOSE CONSTANT CONSTANTS COROLLARY DEF DEFINE DEFS DOMAIN ELSE
            ENABLED EXCEPT EXTENDS FALSE HAVE HIDE IF IN INSTANCE LAMBDA LEMMA LET LOCAL MODULE NEW OBVIOUS OMITTED ONLY
            OTHER PICK PROOF PROPOSITION PROVE QED RECURSIVE STATE STRING SUBSET SUFFICES TAKE TEMPORAL THEN THEOREM TRUE
            UNCHANGED UNION USE VARIABLE VARIABLES WITH WITNESS INIT NEXT VIEW ALIAS SYMMETRY INVARIANT INVARIANTS PROPERTY
            PROPERTIES CONSTRAINT CONSTRAINTS SPECIFICATION POSTCONDITION
            """);

    /** The standard modules, what they and HeardOf define, and what every exported module may define. */
    private static final Set<String> DEFINED = words("""
            HeardOf Naturals Integers Sequences FiniteSets TLC Nat Int Cardinality IsFiniteSet Print PrintT Assert JavaTime
            TLCGet TLCSet Permutations SortSeq RandomElement Any ToString TLCEval
            N None Null Proc Product AlteredHO Heard Safe Honest Arrivals Alone Kernel Together ByKernel Min Max Best
            SmallestMostOften KthSmallest AnyOf Ordinal MapOf Functions Indices Size InTurn Div
            Values Numbers Phases Coordinators Coordinator Inputs state round phase coord commonCoin alive initial good vars
            Init Next Spec Advance Outcomes Defined Definedness Causes Bound GoodNext GoodSpec GoodBound
            """);

    /** What definitions call their parameters and variables. */
    private static final Set<String> LOCAL = words("p q r s u HO HOs Out kernel rcvd msg input step number");

    private final Set<String> taken = new HashSet<>(DEFINED);
    private final Set<String> locals = new HashSet<>();

    private static Set<String> words(String text) {
        return Set.of(text.strip().split("\\s+"));
    }

    /** A name like this one, which is taken from now on. */
    String define(String wish) {
        String name = numbered(identifier(wish), it -> taken.contains(it) || LOCAL.contains(it));
        taken.add(name);
        return name;
    }

    /** The same for a definition that is put above those that are written already, whose local names it must not have. */
    String defineAbove(String wish) {
        return define(numbered(identifier(wish), it -> taken.contains(it) || locals.contains(it)));
    }

    /** A name for a claim, as {@code ValuesAreInputs} for "values are inputs". A colon ends it after two words. */
    String defineClaim(String claim) {
        String words = claim.replaceFirst("^([^:]* [^:]*):.*", "$1").replace("'", "");
        return define(
                Stream.of(words.split("[^A-Za-z0-9]+")).map(Names::capital).collect(Collectors.joining()));
    }

    /** A name that hides none of the module, and none of these. */
    String local(String wish, Predicate<String> isTaken) {
        Predicate<String> clashes = isTaken.or(taken::contains);
        String name = Stream.of(wish.matches("[pq]") ? List.of(wish, "q", "r", "u") : List.<String>of())
                .flatMap(List::stream)
                .filter(clashes.negate())
                .findFirst()
                .orElseGet(() -> numbered(identifier(wish), clashes));
        locals.add(name);
        return name;
    }

    private static String numbered(String name, Predicate<String> isTaken) {
        String unique = name;
        for (int i = 2; isTaken.test(unique); i++) {
            unique = name + "_" + i;
        }
        return unique;
    }

    /** The name in the letters that TLA+ has. */
    static String identifier(String name) {
        String plain = name.chars()
                .mapToObj(c ->
                        c > '~' ? "u%04x".formatted(c) : Character.isLetterOrDigit(c) ? Character.toString(c) : "_")
                .collect(Collectors.joining());
        if (!plain.matches("[A-Za-z].*") || plain.matches("[WS]F_.*")) {
            return "v" + plain;
        }
        return KEYWORDS.contains(plain) ? plain + "_" : plain;
    }

    /** The name of a component of a record, or of a field of a helper class. */
    static String component(Class<?> type, int index) {
        if (type.getName().startsWith("java.")) {
            return index == 0 ? "value" : "value" + index;
        }
        return identifier(CompositeValues.name(type, index));
    }

    static String capital(String word) {
        return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    /** The string literal. Different texts give different ones. */
    static String quoted(String text) {
        return text.chars()
                .mapToObj(c ->
                        c < ' ' || c > '~' || c == '"' || c == '\\' ? "\\\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
    }

    /** A constant of an enum, or one of the strings in the code, which the logic has in quotes. */
    static String constant(String name) {
        return quoted(name.startsWith("\"") ? name.substring(1, name.length() - 1) : name);
    }
}
