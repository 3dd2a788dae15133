package dev.earshot.cli.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A type with what a release promises of it. In a list of signatures, the parts stand indented below the type. */
record ApiType(Declaration type, List<Declaration> parts) {
    /** The types of a list; lines that start with {@code #} are comments. */
    static List<ApiType> parse(String list) {
        List<ApiType> types = new ArrayList<>();
        for (String line : list.lines().filter(one -> !one.startsWith("#")).toList()) {
            if (line.startsWith(" ")) {
                types.get(types.size() - 1).parts().add(Declaration.parse(line));
            } else {
                types.add(new ApiType(Declaration.parse(line), new ArrayList<>()));
            }
        }
        return types;
    }

    static String list(Collection<ApiType> types) {
        return types.stream().flatMap(ApiType::lines).collect(Collectors.joining("\n", "", "\n"));
    }

    String name() {
        return type.key();
    }

    Stream<String> lines() {
        return Stream.concat(Stream.of(type.line()), parts.stream().map(part -> "  " + part.line()));
    }

    /** Whether a user can write a direct subtype. */
    boolean isExtensible() {
        return !type.is("final")
                && !type.is("sealed")
                && (type.is("interface") || parts.stream().anyMatch(Declaration::isConstructor));
    }
}
