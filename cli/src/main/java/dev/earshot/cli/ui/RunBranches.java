package dev.earshot.cli.ui;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.ui.worker.JsonBuilder;
import dev.earshot.cli.ui.worker.ScheduleDraft;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    private final Map<Integer, Branch> open = new TreeMap<>();
    /** The one that was closed last comes first. */
    private final Deque<Branch> closed = new ArrayDeque<>();

    private int made;

    /** A new branch, unless this very run is open under this name. */
    Branch open(String name, ScheduleDraft draft) {
        return open.values().stream()
                .filter(branch -> branch.name.equals(name) && branch.draft().equals(draft))
                .findFirst()
                .orElseGet(() -> add(name, draft));
    }

    Branch add(String name, ScheduleDraft draft) {
        requireRoom();
        Branch branch = new Branch(++made, name, draft);
        open.put(branch.id, branch);
        return branch;
    }

    private void requireRoom() {
        if (open.size() >= MOST) {
            throw new InputException(MOST + " branches are open, which is the limit; close one");
        }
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

    /** The id of the newest open branch; 0 if there is none. */
    int latest() {
        return open.keySet().stream().mapToInt(id -> id).max().orElse(0);
    }

    /** Does nothing if the branch is not open. The last branches that were closed can be reopened. */
    void close(int id) {
        Optional.ofNullable(open.remove(id)).ifPresent(closed::push);
        if (closed.size() > MOST) {
            closed.removeLast();
        }
    }

    Optional<Branch> closed(int id) {
        return closed.stream().filter(branch -> branch.id == id).findFirst();
    }

    /** The branch, open and with its history. */
    Branch reopen(int id) {
        closed(id).ifPresent(branch -> {
            requireRoom();
            closed.remove(branch);
            open.put(id, branch);
        });
        return get(id);
    }

    List<JsonBuilder> closedJson() {
        return closed.stream().map(Branch::json).toList();
    }

    List<JsonBuilder> json() {
        return open.values().stream().map(Branch::json).toList();
    }
}
