package dev.earshot.cli.api;

import japicmp.model.JApiCompatibilityChangeType;
import java.util.ArrayList;
import java.util.List;

/** The entries of {@code cli/src/test/api/breaks.txt}, whose head gives the format. */
record DeliberateBreaks(List<Entry> entries) {
    record Entry(String name, String step) {
        /** A package or an enclosing type covers only removals, so it hides no break in a type that stays. */
        boolean covers(ApiBreak found) {
            String itsPackage = found.type().substring(0, found.type().lastIndexOf('.'));
            boolean isRemoved = found.change() == JApiCompatibilityChangeType.CLASS_REMOVED;
            return found.name().equals(name)
                    || found.name().startsWith(name + "(")
                    || (isRemoved && (name.equals(itsPackage) || found.type().startsWith(name + "$")));
        }
    }

    static DeliberateBreaks parse(String text) {
        return new DeliberateBreaks(text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("\\s+", 2))
                .map(cells -> new Entry(cells[0], cells.length == 2 ? cells[1] : ""))
                .toList());
    }

    /** A line for each break without an entry, and for each entry without a break or without a step. */
    List<String> problems(List<ApiBreak> breaks) {
        List<String> problems = new ArrayList<>();
        breaks.stream()
                .filter(found -> entries.stream().noneMatch(entry -> entry.covers(found)))
                .forEach(found -> problems.add(found + " is not listed; undo it, or list it with its upgrade step"));
        for (Entry entry : entries) {
            if (entry.step().isEmpty()) {
                problems.add(entry.name() + " has no upgrade step; add it after the name");
            }
            if (breaks.stream().noneMatch(entry::covers)) {
                problems.add(entry.name() + " matches no break; correct it or delete it");
            }
        }
        return problems;
    }
}
