package dev.earshot.cli.ui;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.ui.worker.JsonBuilder;
import dev.earshot.cli.ui.worker.ScheduleDraft;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The open runs, each with its own history. */
final class RunBranches {
    private static final int MOST = 50;
    private static final int UNDONE = 500;

    /** One run, with the drafts that undo and redo lead to. */
    static final class Branch {
        final int id;
        final String name;
        private final List<ScheduleDraft> history = new ArrayList<>();
        private int now;

        private Branch(int id, String name, ScheduleDraft draft) {
            this.id = id;
            this.name = name;
            history.add(draft);
        }

        ScheduleDraft draft() {
            return history.get(now);
        }

        void edit(ScheduleDraft next) {
            if (!next.equals(draft())) {
                history.subList(now + 1, history.size()).clear();
                history.add(next);
                history.subList(0, Math.max(0, history.size() - 1 - UNDONE)).clear();
                now = history.size() - 1;
            }
        }

        /** Back or forth in the history, as far as it goes. */
        void move(int steps) {
            now = Math.max(0, Math.min(now + steps, history.size() - 1));
        }

        private JsonBuilder json() {
            return JsonBuilder.of("id", id)
                    .and("name", name)
                    .and("protocol", draft().protocol())
                    .and("undo", now > 0)
                    .and("redo", now < history.size() - 1);
        }
    }

    private final Map<Integer, Branch> open = new LinkedHashMap<>();
    private int made;

    /** A new branch, unless this very run is open under this name. */
    Branch open(String name, ScheduleDraft draft) {
        return open.values().stream()
                .filter(branch -> branch.name.equals(name) && branch.draft().equals(draft))
                .findFirst()
                .orElseGet(() -> add(name, draft));
    }

    Branch add(String name, ScheduleDraft draft) {
        if (open.size() >= MOST) {
            throw new InputException(MOST + " branches are open, which is the limit; close one");
        }
        Branch branch = new Branch(++made, name, draft);
        open.put(branch.id, branch);
        return branch;
    }

    boolean has(int id) {
        return open.containsKey(id);
    }

    Branch get(int id) {
        Branch branch = open.get(id);
        if (branch == null) {
            throw new InputException("branch " + id + " is not open; choose another one");
        }
        return branch;
    }

    /** The id of the branch that was opened last; 0 if there is none. */
    int latest() {
        return open.keySet().stream().mapToInt(id -> id).max().orElse(0);
    }

    void close(int id) {
        open.remove(id);
    }

    List<JsonBuilder> json() {
        return open.values().stream().map(Branch::json).toList();
    }
}
