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

/**
 * The open runs, each with its own history. Undo takes back the last edit of a branch or the last closing of any branch,
 * whichever came later.
 */
final class RunBranches {
    private static final int MOST = 50;
    private static final int UNDONE = 500;

    /** A draft, and the number of the action that made it the present one. */
    private record Version(ScheduleDraft draft, long action) {}

    /** One run, with the drafts that undo and redo lead to. */
    final class Branch {
        final int id;
        final String name;
        private final List<Version> history = new ArrayList<>();
        private int now;
        /** The number of the action that closed it last. */
        private long closing;
        /** The place in the history at which undo has reopened it, so that redo closes it there; otherwise -1. */
        private int reopenedAt = -1;

        private Branch(int id, String name, ScheduleDraft draft) {
            this.id = id;
            this.name = name;
            history.add(new Version(draft, ++actions));
        }

        ScheduleDraft draft() {
            return history.get(now).draft();
        }

        void edit(ScheduleDraft next) {
            if (!next.equals(draft())) {
                history.subList(now + 1, history.size()).clear();
                history.add(new Version(next, ++actions));
                history.subList(0, Math.max(0, history.size() - 1 - UNDONE)).clear();
                now = history.size() - 1;
                reopenedAt = -1;
            }
        }

        private JsonBuilder json() {
            return JsonBuilder.of("id", id)
                    .and("name", name)
                    .and("protocol", draft().protocol())
                    .and("undo", now > 0 || closedSinceEditOf(id).isPresent())
                    .and("redo", now < history.size() - 1 || now == reopenedAt);
        }
    }

    private final Map<Integer, Branch> open = new TreeMap<>();
    /** The one that was closed last comes first. */
    private final Deque<Branch> closed = new ArrayDeque<>();

    private int made;
    private long actions;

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
        Optional.ofNullable(open.remove(id)).ifPresent(branch -> {
            branch.closing = ++actions;
            branch.reopenedAt = -1;
            closed.push(branch);
        });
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

    /**
     * Takes back the last action, if there is one.
     *
     * @param id the branch that is shown, if any
     * @return the branch that is open again, if that action was a closing
     */
    Optional<Branch> undo(int id) {
        Optional<Branch> reopened = closedSinceEditOf(id).map(branch -> reopen(branch.id));
        if (reopened.isPresent()) {
            reopened.get().reopenedAt = reopened.get().now;
        } else {
            get(id).now = Math.max(0, get(id).now - 1);
        }
        return reopened;
    }

    /** Repeats the action that was taken back last in this branch, if there is one. */
    void redo(int id) {
        Branch branch = get(id);
        if (branch.now == branch.reopenedAt) {
            close(id);
        } else if (branch.now < branch.history.size() - 1) {
            branch.now++;
            branch.history.set(branch.now, new Version(branch.draft(), ++actions));
        }
    }

    private Optional<Branch> closedSinceEditOf(int id) {
        long edited = has(id) ? get(id).history.get(get(id).now).action() : 0;
        return Optional.ofNullable(closed.peek()).filter(branch -> branch.closing > edited);
    }

    List<JsonBuilder> closedJson() {
        return closed.stream().map(Branch::json).toList();
    }

    List<JsonBuilder> json() {
        return open.values().stream().map(Branch::json).toList();
    }
}
