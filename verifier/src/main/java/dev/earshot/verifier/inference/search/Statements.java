package dev.earshot.verifier.inference.search;

import dev.earshot.specs.lockstep.Protocol;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes invariants as the statements of a specification. */
final class Statements {
    private static final Pattern MEMBER = Pattern.compile("\\.(\\w+)");

    private Statements() {}

    /** One statement each, named after its template and its fields, and unlike all that the protocol states. */
    static List<String> of(Protocol<?> protocol, Set<String> taken, List<Candidate> invariants) {
        Set<String> names = new HashSet<>(taken);
        List<String> statements = new ArrayList<>();
        for (Candidate each : invariants) {
            String name = name(protocol, each);
            String unique = name;
            for (int i = 2; !names.add(unique); i++) {
                unique = name + " (" + i + ")";
            }
            statements.add("spec.invariant(\"" + unique + "\",\n        " + rest(protocol, each) + ";");
        }
        return statements;
    }

    private static String name(Protocol<?> protocol, Candidate invariant) {
        Set<String> fields =
                protocol.fields().fields().stream().map(Field::getName).collect(Collectors.toSet());
        return MEMBER.matcher(invariant.formula.java())
                .results()
                .map(found ->
                        found.group(1).equals("decided") && !fields.contains("decided") ? "decision" : found.group(1))
                .filter(member -> fields.contains(member) || member.equals("alive") || member.equals("phase"))
                .distinct()
                .collect(Collectors.joining(", ", invariant.template + ": ", ""));
    }

    private static String rest(Protocol<?> protocol, Candidate invariant) {
        List<Class<?>> rounds = protocol.rounds();
        String head = invariant.speaksOfStart() ? "(init, g) -> " : "g -> ";
        String body = invariant.formula.java() + ")";
        if (invariant.rounds.cardinality() == rounds.size()) {
            return head + body;
        }
        boolean haveNames = rounds.stream()
                        .map(Class::getCanonicalName)
                        .filter(Objects::nonNull)
                        .distinct()
                        .count()
                == rounds.size();
        if (haveNames) {
            return head
                    + body
                    + IntStream.range(0, rounds.size())
                            .filter(round -> invariant.rounds.get((round + 1) % rounds.size()))
                            .mapToObj(round -> StateParts.name(rounds.get(round), protocol.type()) + ".class")
                            .collect(Collectors.joining(", ", "\n        .after(", ")"));
        }
        return IntStream.range(0, rounds.size())
                .filter(round -> !invariant.rounds.get(round))
                .mapToObj(round ->
                        "g.round() == " + rounds.size() + " * g.phase()" + (round == 0 ? "" : " + " + round) + " || ")
                .collect(Collectors.joining("", head, body));
    }
}
