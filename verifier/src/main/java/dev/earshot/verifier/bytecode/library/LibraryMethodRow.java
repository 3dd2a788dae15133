package dev.earshot.verifier.bytecode.library;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A row of the table of library methods: methods that are admitted with equal traits.
 *
 * @param owners simple names of classes. Subtypes inherit their instance methods; {@code function} stands for all of
 *     {@code java.util.function}
 * @param methods names, with the parameter types where only one overload is meant; {@code new} is a constructor
 */
public record LibraryMethodRow(List<String> owners, List<String> methods, Set<LibraryMethodTrait> traits) {
    /** From a line such as {@code List Deque: add(Object) clear: changes}. */
    static LibraryMethodRow parse(String line) {
        String[] cells = line.split(": ", -1);
        Set<LibraryMethodTrait> traits = EnumSet.noneOf(LibraryMethodTrait.class);
        for (String word : cells.length > 2 ? words(cells[2]) : List.<String>of()) {
            traits.add(LibraryMethodTrait.valueOf(word.toUpperCase(Locale.ROOT)));
        }
        return new LibraryMethodRow(words(cells[0]), words(cells[1]), Collections.unmodifiableSet(traits));
    }

    private static List<String> words(String cell) {
        return List.of(cell.split(" ", -1));
    }

    public boolean is(LibraryMethodTrait trait) {
        return traits.contains(trait);
    }
}
