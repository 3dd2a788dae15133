package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.console.ProgressBar;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1);
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private ProgressBar progress(boolean live) {
        return progress(live, false);
    }

    private ProgressBar progress(boolean live, boolean lines) {
        PrintStream printer = new PrintStream(err, true, StandardCharsets.UTF_8);
        return new ProgressBar(
                new Console(Path.of(""), Path.of(""), printer, printer, live, lines, false, now::get, new Folders()),
                "runs",
                200);
    }

    private void after(long millis) {
        now.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private String shown() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void a_long_command_shows_a_bar_at_most_ten_times_a_second_and_takes_it_away() {
        try (ProgressBar progress = progress(true)) {
            after(499);
            progress.done(1);
            assertThat(shown()).isEmpty();

            after(1);
            progress.done(20);
            after(99);
            progress.done(21);
            after(1);
            progress.done(100);
        }

        assertThat(shown())
                .isEqualTo("\r[###...........................] 20 of 200 runs"
                        + "\r[###############...............] 100 of 200 runs"
                        + "\r\u001b[K");
    }

    @Test
    void a_quick_command_and_one_without_a_terminal_show_nothing() {
        try (ProgressBar progress = progress(true)) {
            progress.done(200);
        }
        try (ProgressBar progress = progress(false)) {
            after(10_000);
            progress.done(100);
        }

        assertThat(shown()).isEmpty();
    }

    @Test
    void while_one_task_lasts_the_bar_says_for_how_long_it_goes_on() {
        try (ProgressBar progress = progress(true)) {
            after(600);
            progress.at(100, 200, "Vote keeps: agreement");
            after(500);
            progress.still();
            after(1_000);
            progress.still();
            progress.say("REFUTED  agreement");
        }

        assertThat(shown())
                .isEqualTo("\r[###############...............] 100 of 200 Vote keeps: agreement"
                        + "\r[###############...............] 2 s, 100 of 200 Vote keeps: agreement"
                        + "\r\u001b[KREFUTED  agreement\n");
    }

    @Test
    void without_a_terminal_a_long_command_prints_a_line_every_five_seconds_if_the_console_wants_them() {
        try (ProgressBar progress = progress(false, true)) {
            after(4_999);
            progress.still();
            assertThat(shown()).isEmpty();

            after(1);
            progress.still();
            progress.at(7, 200, "Vote keeps: agreement");
            after(4_999);
            progress.still();
            progress.say("REFUTED  agreement");
            after(1);
            progress.still();
        }

        assertThat(shown()).isEqualTo("""
                runs: 5 s
                REFUTED  agreement
                10 s, 7 of 200 Vote keeps: agreement
                """);
    }

    @Test
    void a_log_gets_no_line_that_repeats_the_one_before() {
        try (ProgressBar progress = progress(false, true)) {
            for (String status : List.of("proving", "proving", "proving", "checking")) {
                progress.status(status);
                after(5_000);
                progress.still();
            }
        }

        assertThat(shown()).isEqualTo("5 s, proving\n20 s, checking\n");
    }

    @Test
    void a_line_for_logs_is_not_printed_on_a_terminal() {
        progress(true, true).log("on a terminal");
        progress(false, true).log("in a log");

        assertThat(shown()).isEqualTo("in a log\n");
    }

    @Test
    void without_a_terminal_and_without_lines_nothing_is_said() {
        try (ProgressBar progress = progress(false, false)) {
            after(60_000);
            progress.still();
            progress.say("REFUTED  agreement");
        }

        assertThat(shown()).isEmpty();
    }
}
