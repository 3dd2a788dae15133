package dev.earshot.cli.sources;

import java.util.List;

/**
 * What a source says of a class before its body.
 *
 * @param outermost the top-level class that it is, or is nested in
 */
record ClassHeader(
        String name, String outermost, boolean isConcrete, List<Variable> variables, List<TypeName> supertypes) {
    record Variable(String name, List<TypeName> bounds) {}

    /** @param qualifier the identifier before the last dot; empty for a simple name */
    record TypeName(String qualifier, String name, List<TypeName> arguments) {}
}
