package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.stream.Collectors;

/** Formats names and lists for the text of advice. */
public final class AdviceFormatting {
    private AdviceFormatting() {}

    /** How an invariant is limited to the start of this round, as in {@code " .after(Vote.Ask.class)"}; empty if there is no other. */
    public static String before(RoundSystem system, int round) {
        return system.rounds().size() > 1 ? " .after(" + previous(system, round) + ")" : "";
    }

    /** The class of the round before this one. */
    static String previous(RoundSystem system, int round) {
        int last = system.rounds().size() - 1;
        return literal(system, system.rounds().get(round == system.places().opening() ? last : Math.max(0, round - 1)));
    }

    /** Qualified, since a generic algorithm's rounds must be. */
    static String literal(RoundSystem system, RoundRelation round) {
        return system.name() + "." + round.name().split("#", -1)[0] + ".class";
    }

    /** The name as a Java string literal. */
    static String quoted(String name) {
        StringBuilder literal = new StringBuilder("\"");
        name.chars().forEach(each -> {
            if (each == '"' || each == '\\') {
                literal.append('\\').append((char) each);
            } else if (each < ' ') {
                literal.append('\\').append(each / 64).append(each / 8 % 8).append(each % 8);
            } else {
                literal.append((char) each);
            }
        });
        return literal.append('"').toString();
    }

    /** As in {@code "a", "b"}. */
    static String arguments(List<String> names) {
        return names.stream().map(AdviceFormatting::quoted).collect(Collectors.joining(", "));
    }

    /** As in {@code a, b and c}; there is at least one. */
    static String joined(List<String> parts) {
        int last = parts.size() - 1;
        return last == 0 ? parts.get(0) : String.join(", ", parts.subList(0, last)) + " and " + parts.get(last);
    }
}
