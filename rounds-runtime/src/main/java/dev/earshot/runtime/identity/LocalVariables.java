package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Describes each read of a local variable by the writes that can reach it, so that the numbers of variables do not show.
 * They depend on {@code -g}: only with that option does javac store a constant such as {@code final int cap = 3}.
 */
final class LocalVariables {
    private final List<Operation> code;
    private final List<List<Integer>> before = new ArrayList<>();
    /** For a handler, the operations that it covers. They may throw before they write. */
    private final List<List<Integer>> throwing = new ArrayList<>();

    LocalVariables(MethodBody method) {
        code = method.code();
        for (int i = 0; i < code.size(); i++) {
            before.add(new ArrayList<>());
            throwing.add(new ArrayList<>());
        }
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i).fallsThrough() && i + 1 < code.size()) {
                before.get(i + 1).add(i);
            }
            for (int target : code.get(i).targets()) {
                before.get(target).add(i);
            }
        }
        for (MethodBody.Handler handler : method.handlers()) {
            for (int i = handler.start(); i < handler.end(); i++) {
                throwing.get(handler.target()).add(i);
            }
        }
    }

    /** The method without the constants that it stores and never reads. */
    static MethodBody withoutUnreadConstants(MethodBody method) {
        LocalVariables variables = new LocalVariables(method);
        List<Operation> code = method.code();
        BitSet read = new BitSet();
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i).reads()) {
                variables.sources(i).tailSet(0).forEach(read::set);
            }
        }
        BitSet unread = new BitSet();
        for (int i = 1; i < code.size(); i++) {
            boolean isStore = code.get(i).writes() && !code.get(i).reads();
            if (isStore
                    && !read.get(i)
                    && code.get(i - 1).isConstant()
                    && variables.before.get(i).size() == 1) {
                unread.set(i - 1, i + 1);
            }
        }
        return unread.isEmpty() ? method : method.retaining(i -> !unread.get(i));
    }

    /** The operations whose value this one may read; -1 - v stands for the argument in variable v. */
    SortedSet<Integer> sources(int read) {
        int variable = code.get(read).variable();
        SortedSet<Integer> sources = new TreeSet<>();
        BitSet seen = new BitSet();
        Deque<Integer> open = new ArrayDeque<>(List.of(read));
        while (!open.isEmpty()) {
            int at = open.pop();
            if (seen.get(at)) {
                continue;
            }
            seen.set(at);
            if (at == 0) {
                sources.add(-1 - variable);
            }
            open.addAll(throwing.get(at));
            for (int earlier : before.get(at)) {
                if (code.get(earlier).writes() && code.get(earlier).variable() == variable) {
                    sources.add(earlier);
                } else {
                    open.push(earlier);
                }
            }
        }
        return sources;
    }
}
