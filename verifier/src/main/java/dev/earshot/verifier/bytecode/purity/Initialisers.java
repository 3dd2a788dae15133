package dev.earshot.verifier.bytecode.purity;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.logic.graph.Cycles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The dependencies among the pieces of code that compute constants. Cyclic static initialisers see fields that are not
 * set yet, and the outcome depends on which class a run uses first.
 */
final class Initialisers {
    private final Map<ClassFiles.Code, Integer> numbers = new HashMap<>();
    private final List<ClassFiles.Code> codes = new ArrayList<>();
    private final Map<Integer, Set<Integer>> next = new LinkedHashMap<>();
    private final Set<ClassFiles.Code> refused = new HashSet<>();
    private boolean changed;

    /** Notes that the one may run the other; the first is null if nobody in particular does. */
    void leads(ClassFiles.Code from, ClassFiles.Code to) {
        int target = number(to);
        if (from != null) {
            changed |= next.get(number(from)).add(target);
        }
    }

    private int number(ClassFiles.Code code) {
        return numbers.computeIfAbsent(code, fresh -> {
            int number = codes.size();
            codes.add(fresh);
            next.put(number, new LinkedHashSet<>());
            return number;
        });
    }

    /** One static initialiser from each cycle of initialisers. */
    List<ClassFiles.Code> entangled() {
        List<ClassFiles.Code> found = new ArrayList<>();
        if (changed) {
            changed = false;
            for (Set<Integer> cycle : Cycles.of(next)) {
                List<ClassFiles.Code> initialisers = cycle.stream()
                        .sorted()
                        .map(codes::get)
                        .filter(code -> code.method().name.equals("<clinit>"))
                        .toList();
                if (initialisers.size() > 1 && refused.addAll(initialisers)) {
                    found.add(initialisers.get(0));
                }
            }
        }
        return found;
    }
}
