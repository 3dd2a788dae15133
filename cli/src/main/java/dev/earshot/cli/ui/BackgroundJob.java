package dev.earshot.cli.ui;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.ui.worker.JsonBuilder;
import dev.earshot.cli.ui.worker.ScheduleDraft;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Long work of one kind, a search or a verification, in a process of its own. New work replaces the old. */
final class BackgroundJob {
    private final Supplier<WorkerProcess> children;
    private final Runnable changed;
    /** The outcomes that {@link #resume} has set aside, by subject. */
    private final Map<String, Done> aside = new HashMap<>();
    /** An idle child is kept, since it is warm. */
    private @Nullable WorkerProcess child;

    private int id;
    private boolean running;
    private String subject = "";
    private String activity = "";
    private Done outcome = failed("");

    /** @param changed is told whenever the status is another one */
    BackgroundJob(Supplier<WorkerProcess> children, Runnable changed) {
        this.children = children;
        this.changed = changed;
    }

    private static Done failed(String why) {
        return new Done(JsonBuilder.of("error", why).toString(), List.of());
    }

    /**
     * Begins the work, and returns its id.
     *
     * @param about names it in the page
     */
    synchronized int start(String about, Call call) {
        cancel();
        WorkerProcess worker = child == null ? children.get() : child;
        child = worker;
        subject = about;
        running = true;
        activity = "";
        int mine = ++id;
        Thread thread = new Thread(() -> finish(mine, answer(mine, worker, call)), "earshot-ui-job");
        thread.setDaemon(true);
        thread.start();
        changed.run();
        return mine;
    }

    /** Turns to this subject, and begins the work unless it is done. The present outcome is set aside. */
    synchronized void resume(String about, Call call) {
        if (!running) {
            aside.put(subject, outcome);
        }
        Done done = aside.remove(about);
        if (done == null) {
            start(about, call);
            return;
        }
        cancel();
        subject = about;
        outcome = done;
        id++;
        changed.run();
    }

    /** What was set aside is about other classes. */
    synchronized void outdate() {
        aside.clear();
    }

    private synchronized void report(int of, String text) {
        if (of == id && running) {
            activity = text;
            changed.run();
        }
    }

    private Done answer(int of, WorkerProcess worker, Call call) {
        try {
            return worker.call(call, text -> report(of, text));
        } catch (WorkerProcess.Failure e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    private synchronized void finish(int finished, Done done) {
        if (finished == id && running) {
            running = false;
            outcome = done;
            changed.run();
        }
    }

    synchronized void cancel() {
        if (running) {
            forget();
            outcome = failed("cancelled");
        }
    }

    /** Ends the process and drops the outcome, which was about other classes. */
    synchronized void forget() {
        if (child != null) {
            child.close();
        }
        child = null;
        running = false;
        outcome = failed("");
        changed.run();
    }

    synchronized void rename(String about) {
        if (!about.equals(subject)) {
            subject = about;
            changed.run();
        }
    }

    synchronized String subject() {
        return subject;
    }

    synchronized String status() {
        return JsonBuilder.of("id", id)
                .and("subject", subject)
                .and("running", running)
                .and("activity", activity)
                .andText("outcome", running ? "{}" : outcome.text());
    }

    /** A run in the outcome of the work with this id. */
    synchronized ScheduleDraft run(int of, int index) {
        if (of != id || running || index >= outcome.drafts().size()) {
            throw new InputException("that run belongs to an earlier result; use the current one");
        }
        return outcome.drafts().get(index);
    }
}
