package dev.earshot.cli.corpus;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of claims in a cell of the table, as in {@code "agreement" "validity"}. */
final class ClaimNames {
    /** Matches one or more names, each after a blank. */
    static final String PATTERN = "(?: \"[^\"]*\")+";

    private static final Pattern NAME = Pattern.compile("\"([^\"]*)\"");

    private ClaimNames() {}

    /** Replaces the characters that would end the name or its cell. */
    static String plain(String name) {
        return name.replace('"', '\'').replaceAll("\\s", " ");
    }

    static String text(Collection<String> names) {
        return names.stream().map(name -> '"' + name + '"').collect(Collectors.joining(" "));
    }

    /** The names in a group of a match, which is null if there are none. */
    static List<String> parse(String group) {
        return group == null
                ? List.of()
                : NAME.matcher(group).results().map(name -> name.group(1)).toList();
    }
}
