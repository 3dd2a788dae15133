package dev.earshot.cli.console;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Shows the progress of a long command on stderr: a bar that rewrites its line on a terminal; elsewhere nothing, or a
 * line every few seconds if the console wants them. A command that is done quickly shows none.
 */
public final class ProgressBar implements AutoCloseable {
    private static final int WIDTH = 30;
    /** So much fits on a line of a terminal whose width is not known. */
    private static final int LINE = 79;

    private static final long QUIET = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(100);
    /** After this long without an update, the bar shows that work continues. */
    private static final long STILL = TimeUnit.SECONDS.toNanos(1);
    /** Between two lines where there is no bar. */
    private static final long PAUSE = TimeUnit.SECONDS.toNanos(5);

    private static final String START_OF_LINE = "\r";
    private static final String ERASE_LINE = "\r\u001b[K";

    private final Console console;
    private final String what;
    private final long total;
    private final long started;
    private long next;
    private long nextLine;
    private int shown;
    private String bar = "";
    private String last = "";
    /** What the last line of a log has said, besides the time. */
    private Optional<String> logged = Optional.empty();

    /**
     * Begins to show.
     *
     * @param what what is counted, as in "rounds"
     * @param total how many there will be at most
     */
    public ProgressBar(Console console, String what, long total) {
        this.console = console;
        this.what = what;
        this.total = total;
        this.started = console.clock().getAsLong();
        this.next = started + QUIET;
        this.nextLine = started + PAUSE;
    }

    /** Reports how many are done; cheap enough to call often. */
    public void done(long count) {
        at(count, total, what);
    }

    /**
     * Reports how many are done, with a total that was not known at the start; callable from any thread.
     *
     * @param task what was done last; cut where the line ends
     */
    public synchronized void at(long count, long all, String task) {
        int filled = (int) (WIDTH * count / all);
        bar = "[" + "#".repeat(filled) + ".".repeat(WIDTH - filled) + "] ";
        last = count + " of " + all + " " + task;
        if (isDue()) {
            show(bar + last);
        }
    }

    /** Shows this text in place of the bar, from the next {@link #still} on. */
    public synchronized void status(String text) {
        bar = "";
        last = text;
    }

    /**
     * Shows that the work continues, and the elapsed time. Call it periodically from another thread, since one task may
     * take long.
     */
    public synchronized void still() {
        long now = console.clock().getAsLong();
        String soFar = TimeUnit.NANOSECONDS.toSeconds(now - started) + " s" + (last.isEmpty() ? "" : ", " + last);
        if (now - next >= STILL && isDue()) {
            show(bar + soFar);
        } else if (!console.live() && console.lines() && now - nextLine >= 0 && !logged.equals(Optional.of(last))) {
            nextLine = now + PAUSE;
            logged = Optional.of(last);
            print((last.isEmpty() ? what + ": " : "") + Screen.printable(soFar) + "\n");
        }
    }

    /** Prints a permanent line, if progress is shown at all. */
    public synchronized void say(String line) {
        if (console.live() || console.lines()) {
            print((shown > 0 ? ERASE_LINE : "") + Screen.ofErrors(console).laidOut(line) + "\n");
            shown = 0;
        }
    }

    /** Prints a line if progress goes to a log. A terminal has the one line that is rewritten instead. */
    public synchronized void log(String line) {
        if (!console.live()) {
            say(line);
        }
    }

    /** Keeps the bar off the terminal while something else is printed there. */
    public synchronized void erasedFor(Runnable printing) {
        close();
        printing.run();
    }

    /**
     * Reports how many are done when the total is unknown; callable from any thread.
     *
     * @param task what is being done; cut where the line ends
     */
    public synchronized void counted(long count, String task) {
        if (isDue()) {
            show(count + " " + what + ", " + task);
        }
    }

    private boolean isDue() {
        long now = console.clock().getAsLong();
        if (!console.live() || now - next < 0) {
            return false;
        }
        next = now + INTERVAL;
        return true;
    }

    private void show(String text) {
        String line = Screen.printable(text).replace('\n', ' ');
        int most = console.columns() > 1 ? console.columns() - 1 : LINE;
        String cut = line.length() > most ? line.substring(0, most - 1) + "\u2026" : line;
        print((cut.length() < shown ? ERASE_LINE : START_OF_LINE) + cut);
        shown = cut.length();
    }

    @Override
    public synchronized void close() {
        if (shown > 0) {
            print(ERASE_LINE);
            shown = 0;
        }
    }

    private void print(String text) {
        console.err().print(text);
        console.err().flush();
    }
}
