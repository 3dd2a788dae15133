package dev.earshot.cli.api;

import java.util.List;

/**
 * One line of a list of signatures: a type, one of its supertypes or permitted subtypes, or one of its members. Types
 * are written as in class files (JVMS 4.3 and 4.7.9.1).
 *
 * @param key what identifies it: the name of a type, {@code extends T}, {@code permits T}, {@code name:descriptor} for
 *     a field, {@code name(descriptor)} for a method
 * @param generic the type parameters of a type, or the generic signature of a member; empty if there is none
 * @param detail the components of a record, the value of a constant, or the checked exceptions of a method
 */
record Declaration(String key, List<String> flags, String generic, String detail) {
    private static final String SEPARATOR = " | ";

    static Declaration parse(String line) {
        String[] cells = (line.strip() + SEPARATOR.repeat(3)).split(" \\| ", -1);
        // the detail comes last, as a constant may contain the separator
        String detail = String.join(SEPARATOR, List.of(cells).subList(3, Math.max(4, cells.length - 3)));
        return new Declaration(cells[0], List.of(cells[1].split(" ")), cells[2], detail);
    }

    String line() {
        return String.join(SEPARATOR, key, String.join(" ", flags), generic, detail)
                .replaceFirst("( \\| )+$", "");
    }

    boolean is(String flag) {
        return flags.contains(flag);
    }

    boolean isVisible() {
        return is("public") || is("protected");
    }

    boolean isMethod() {
        return key.contains("(");
    }

    boolean isConstructor() {
        return key.startsWith("<init>");
    }
}
