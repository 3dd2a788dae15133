package dev.earshot.cli.ui;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.CodeLocation;
import dev.earshot.cli.ui.RunBranches.Branch;
import dev.earshot.cli.ui.worker.JsonBuilder;
import dev.earshot.cli.ui.worker.RequestForm;
import dev.earshot.cli.ui.worker.ScheduleDraft;
import dev.earshot.cli.ui.worker.WorkbenchWorker;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import dev.earshot.cli.ui.worker.WorkerChannel.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Answers the page's requests, in JSON. A request names its branch and step, so several tabs can share a session. */
final class WorkbenchSession implements AutoCloseable {
    /** What the page can ask, as the last part of the path. */
    enum Route {
        STATUS,
        LIBRARY,
        VIEW,
        CREATE,
        OPEN,
        UPLOAD,
        FOUND,
        VERDICT,
        EDIT,
        UNDO,
        REDO,
        FORK,
        CLOSE,
        REOPEN,
        EXPLAIN,
        EXPORT,
        SEARCH,
        CANCEL,
        VERIFY
    }

    /** A search, and the run that it continues. */
    private record Asked(String subject, Branch branch, ScheduleDraft from) {
        String described() {
            boolean isCurrent = branch.draft().first(from.rounds().size()).equals(from);
            return isCurrent ? subject : "before the branch was edited, " + subject;
        }
    }

    /** A small heap is soon exhausted by code that never stops allocating. */
    private static final List<String> IMPATIENT = List.of("-Dearshot.call.seconds=3", "-Xmx1g");

    private static final Duration RUN_PATIENCE = Duration.ofMinutes(1);
    private static final Duration JOB_PATIENCE = Duration.ofHours(1);
    private static final int POLL_SECONDS = 20;

    private final SavedRunFolder kept;
    private final boolean verifying;
    private final boolean inferring;
    private final WorkerProcess child;
    private final DraftRunner runner;
    private final BackgroundJob search;
    private final BackgroundJob verification;
    private final RunBranches branches = new RunBranches();
    private final AtomicInteger version = new AtomicInteger();
    private final AtomicInteger loads = new AtomicInteger();
    private final AtomicReference<CompletableFuture<Boolean>> news = new AtomicReference<>(new CompletableFuture<>());
    /** What the next view tells the user once. */
    private String note = "";

    private boolean compiles = true;
    private Optional<Asked> asked = Optional.empty();

    /** @param verifying whether algorithms are verified without being asked */
    WorkbenchSession(Console console, CodeLocation code, SavedRunFolder kept, boolean verifying, boolean inferring) {
        this.inferring = inferring;
        this.kept = kept;
        this.verifying = verifying;
        this.child = new WorkerProcess(console, WorkbenchWorker.command(console, code, IMPATIENT), RUN_PATIENCE);
        this.runner = new DraftRunner(child);
        List<String> patient = WorkbenchWorker.command(console, code, List.of());
        this.search = new BackgroundJob(() -> new WorkerProcess(console, patient, JOB_PATIENCE), this::announce);
        this.verification = new BackgroundJob(() -> new WorkerProcess(console, patient, JOB_PATIENCE), this::announce);
    }

    /**
     * The answer to one request.
     *
     * @throws InputException or {@link WorkerProcess.Failure} if there is none; the branches are unchanged then
     */
    String answer(Route route, RequestForm form) {
        if (route == Route.STATUS) {
            return status(form);
        }
        if (route == Route.CANCEL) {
            search.cancel();
            return "{}";
        }
        // the worker's refusal would be taken for a fault of the code, and remembered
        Stream.of("at", "then").filter(form::has).forEach(step -> form.number(step, 0, ScheduleDraft.ROUNDS));
        return inTurn(route, form);
    }

    private synchronized String inTurn(Route route, RequestForm form) {
        return switch (route) {
            case STATUS, CANCEL -> throw new AssertionError(route + " does not wait for its turn");
            case LIBRARY ->
                JsonBuilder.of("runs", kept.names())
                        .and("folder", kept.folder().toString())
                        .andText("protocols", runner.call(Task.PROTOCOLS, form).text());
            case VIEW -> view(form.has("round") ? form.with("at", stepOfRound(form)) : form);
            case CREATE -> shown(create(form), form);
            case OPEN -> shown(open(kept.file(form.text("name"))), form);
            case UPLOAD ->
                shown(
                        read(
                                form.text("name"),
                                RequestForm.EMPTY
                                        .with("name", form.text("name"))
                                        .with("text", form.text("text"))),
                        form);
            case FOUND -> shown(branches.open(form.text("name"), search.run(id(form, "job"), 0)), form);
            case VERDICT ->
                shown(branches.open(form.text("name"), verification.run(id(form, "job"), id(form, "run"))), form);
            case EDIT -> {
                Branch branch = branch(form);
                Done done = runner.call(Task.EDIT, form, branch.draft());
                branch.edit(done.drafts().get(0));
                note = done.text();
                yield view(form.has("then") ? form.with("at", form.text("then")) : form);
            }
            case UNDO -> {
                Optional<Branch> reopened = branches.undo(id(form, "branch"));
                note = reopened.map(it -> "branch " + it.id + " is open again").orElse("");
                yield reopened.isPresent() ? shown(reopened.get(), form) : view(form);
            }
            case REDO -> {
                branches.redo(id(form, "branch"));
                yield view(form);
            }
            case FORK -> {
                Branch from = branch(form);
                yield view(form.with("branch", branches.add("copy of " + from.id, from.draft()).id));
            }
            case CLOSE -> {
                branches.close(id(form, "branch"));
                yield view(form);
            }
            case REOPEN -> shown(branches.reopen(id(form, "branch")), form);
            case EXPLAIN ->
                runner.call(Task.EXPLAIN, form, branch(form).draft()).text();
            case EXPORT -> runner.export(branch(form).draft(), form);
            case SEARCH -> {
                ScheduleDraft draft = branch(form).draft();
                asked = Optional.of(new Asked(form.text("subject"), branch(form), draft.first(id(form, "at"))));
                Call call = new Call(Task.SEARCH, form, List.of(draft));
                yield JsonBuilder.of("id", search.start(form.text("subject"), call))
                        .toString();
            }
            case VERIFY -> {
                verify(branch(form).draft().protocol());
                yield "{}";
            }
        };
    }

    private static int id(RequestForm form, String field) {
        return form.number(field, 0, Integer.MAX_VALUE);
    }

    private Branch branch(RequestForm form) {
        return branches.get(id(form, "branch"));
    }

    /** The user counts the rounds before an edited state too. */
    private int stepOfRound(RequestForm form) {
        ScheduleDraft draft = branch(form).draft();
        int last = draft.offset() + draft.rounds().size();
        return form.number("round", draft.offset(), last) - draft.offset();
    }

    /** A new run of the algorithm that the form names. */
    synchronized Branch create(RequestForm form) {
        ScheduleDraft draft = runner.call(Task.CREATE, form).drafts().get(0);
        return branches.add(draft.protocol().replaceFirst(".*[.$]", ""), draft);
    }

    /** The run in a file that the user has named. */
    synchronized Branch open(Path file) {
        return read(String.valueOf(file.getFileName()), RequestForm.EMPTY.with("file", file));
    }

    private Branch read(String name, RequestForm source) {
        Done done = runner.call(Task.READ, source);
        note = done.text();
        return branches.open(
                name.replaceFirst("\\.itf\\.json$", ""), done.drafts().get(0));
    }

    /** A run opens at its end, and a counterexample to induction at its state. */
    private String shown(Branch branch, RequestForm form) {
        return view(form.with("branch", branch.id).with("at", opening(branch)));
    }

    private static int opening(Branch branch) {
        return branch.draft().start() == null ? branch.draft().rounds().size() : 0;
    }

    private String view(RequestForm form) {
        asked.map(Asked::described).ifPresent(search::rename);
        boolean isOpen = form.has("branch") && branches.has(id(form, "branch"));
        if (form.has("branch") && branches.closed(id(form, "branch")).isPresent()) {
            note = "branch " + id(form, "branch") + " is closed";
        }
        if (!isOpen && branches.latest() > 0) {
            return shown(branches.get(branches.latest()), form);
        }
        JsonBuilder json = JsonBuilder.of("branches", branches.json())
                .and("closed", branches.closedJson())
                .and("note", note)
                .and("loads", loads.get())
                .and("compiles", compiles);
        note = "";
        if (!isOpen) {
            return json.toString();
        }
        ScheduleDraft draft = branch(form).draft();
        if (verifying && !verification.subject().equals(draft.protocol())) {
            verification.resume(draft.protocol(), verifying(draft.protocol()));
        }
        int against = form.has("against") ? id(form, "against") : 0;
        boolean compares = against != branch(form).id
                && branches.has(against)
                && branches.get(against).draft().protocol().equals(draft.protocol());
        json.and("branch", branch(form).id).and("against", compares ? against : 0);
        RequestForm placed = form.with("at", id(form, "at"));
        return runner.view(json, draft, compares ? branches.get(against).draft() : null, placed);
    }

    private void verify(String protocol) {
        verification.start(protocol, verifying(protocol));
    }

    private Call verifying(String protocol) {
        return new Call(
                Task.VERIFY, RequestForm.EMPTY.with("protocol", protocol).with("infer", inferring), List.of());
    }

    /**
     * The code has changed: nothing that was computed from the old classes is shown again.
     *
     * @param isCompiled false if the sources have errors
     */
    synchronized void reload(boolean isCompiled) {
        compiles = isCompiled;
        search.forget();
        verification.outdate();
        if (!verification.subject().isEmpty()) {
            verify(verification.subject());
        }
        runner.renew();
        loads.incrementAndGet();
        announce();
    }

    private void announce() {
        version.incrementAndGet();
        Objects.requireNonNull(news.getAndSet(new CompletableFuture<>())).complete(true);
    }

    /** Waits for a while if the page has seen the present status. */
    private String status(RequestForm form) {
        CompletableFuture<Boolean> next = Objects.requireNonNull(news.get()).copy();
        if (form.has("seen") && id(form, "seen") == version.get()) {
            next.completeOnTimeout(false, POLL_SECONDS, TimeUnit.SECONDS).join();
        }
        return "{\"version\":" + version.get() + ",\"loads\":" + loads.get() + ",\"search\":" + search.status()
                + ",\"verification\":" + verification.status() + "}";
    }

    @Override
    public void close() {
        child.close();
        search.forget();
        verification.forget();
    }
}
