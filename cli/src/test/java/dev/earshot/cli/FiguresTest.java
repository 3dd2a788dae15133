package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tables beside the example studies say what is measured. A figure does not depend on what else is in the grid, so
 * every CI run measures a part of each table, and the heavy one all of them.
 */
class FiguresTest {
    @TempDir
    Path folder;

    /** One entry for each figure that was compared: what is wrong with it, or an empty text. */
    private final List<String> faults = new ArrayList<>();

    @Test
    void the_latency_at_the_best_timeout_is_that_of_the_page() {
        timeouts("--set", "timeout=20ms", "--set", "loss=0.2", "--set", "crash=p0");
    }

    @Test
    @Tag("heavy")
    void latencies_under_all_timeouts_are_those_of_the_page() {
        timeouts();
    }

    @Tag("heavy")
    @Test
    void the_gain_of_swift_rounds_is_that_of_the_page() {
        Figures table = new Figures("swift");
        for (JsonNode cell : Figures.cells(folder, "swift")) {
            check(
                    table,
                    setting(cell, "protocol"),
                    setting(cell, "catch-up") + (setting(cell, "loss").equals("0") ? "" : ", 5 % loss"),
                    mean(cell));
        }
        assertThat(faults).containsOnly("");
    }

    @Test
    @Tag("medium")
    void the_costs_of_synchronisers_are_those_of_the_page() {
        Figures table = new Figures("synchronisers");
        for (JsonNode cell : Figures.cells(folder, "synchronisers")) {
            String down = setting(cell, "crash").equals("p0") ? "p0 down: " : "";
            check(table, setting(cell, "synchroniser"), down + "mean, ms", mean(cell));
            check(
                    table,
                    setting(cell, "synchroniser"),
                    down + "messages",
                    number("%.0f", cell.at("/messages/estimate").asDouble()));
        }
        assertThat(faults).containsOnly("");
    }

    private static String mean(JsonNode cell) {
        return number("%.0f", cell.at("/instance_latency_ns/mean/estimate").asDouble() / 1e6);
    }

    private void timeouts(String... options) {
        Figures table = new Figures("timeouts");
        for (JsonNode cell : Figures.cells(folder, "timeouts", options)) {
            String loss = setting(cell, "loss");
            boolean down = setting(cell, "crash").equals("p0");
            if (loss.equals("0") || loss.equals("0.2") && down) {
                String row = !down ? "none" : loss.equals("0") ? "p0 down" : "20 %, p0 down";
                check(table, row, spaced(setting(cell, "timeout")), millis(cell, "/latency_ns/p50"));
            }
        }
        assertThat(faults).containsOnly("");
    }

    @Tag("medium")
    @Test
    void serial_decisions_a_second_are_those_of_the_page() {
        progress("--set", "n=3", "--set", "close=enough,all", "--set", "load=sequential", "--set", "x=close");
    }

    @Test
    @Tag("heavy")
    void decisions_a_second_by_progress_condition_are_those_of_the_page() {
        progress("--set", "n=3", "--set", "x=close");
    }

    private void progress(String... options) {
        Figures table = new Figures("progress");
        for (JsonNode cell : Figures.cells(folder, "progress", options)) {
            String column = setting(cell, "load").equals("sequential") ? "serial" : "window of 20";
            double rate = cell.at("/decisions_per_s/estimate").asDouble();
            check(table, "ours, `" + setting(cell, "close") + "`", column, number("%,.0f", rate));
        }
        assertThat(faults).containsOnly("");
    }

    @Tag("medium")
    @Test
    void how_often_assumptions_hold_in_short_rounds_is_what_the_page_says() {
        assumptions("--set", "timeout=10ms", "--set", "protocol=FloodMin");
    }

    @Test
    @Tag("heavy")
    void how_often_assumptions_hold_is_what_the_page_says() {
        assumptions();
    }

    private void assumptions(String... options) {
        Figures table = new Figures("assumptions");
        for (JsonNode cell : Figures.cells(folder, "assumptions", options)) {
            String row = spaced(setting(cell, "timeout"));
            switch (setting(cell, "protocol")) {
                case "FloodMin" -> {
                    double broken = cell.get("broken").asDouble()
                            / cell.get("instances").asDouble();
                    check(table, row, "FloodMin: assumption held", percent(cell.get("kept_fraction")));
                    check(table, row, "FloodMin: claim violated", number("%.0f", 100 * broken));
                }
                case "UniformVoting" -> {
                    check(table, row, "UniformVoting: assumption held", percent(cell.get("kept_fraction")));
                    check(table, row, "UniformVoting: uniform round", percent(cell.get("good_fraction")));
                }
                default -> check(table, row, "LastVoting: good phase", percent(cell.get("good_fraction")));
            }
        }
        assertThat(faults).containsOnly("");
    }

    @Test
    @Tag("heavy")
    void what_becomes_of_decisions_when_delays_change_is_what_the_page_says() {
        shift();
    }

    @Tag("medium")
    @Test
    void what_a_timeout_does_that_fits_the_later_delays_is_what_the_page_says() {
        shift("--set", "timeout=300ms");
    }

    private void shift(String... options) {
        Figures table = new Figures("shift");
        for (JsonNode cell : Figures.cells(folder, "shift", options)) {
            String timeout = setting(cell, "timeout");
            String row = timeout.startsWith("adaptive") ? "adaptive" : spaced(timeout);
            double rate = cell.at("/decisions_per_s/estimate").asDouble();
            double decided = cell.at("/decided_fraction/estimate").asDouble();
            check(table, row, "decided", number("%.0f", 100 * decided));
            check(table, row, "decisions/s", number(rate < 1 ? "%.2f" : "%.1f", rate));
            check(table, row, "latency", millis(cell, "/instance_latency_ns/mean"));
        }
        assertThat(faults).containsOnly("");
    }

    @Test
    @Tag("heavy")
    void what_journals_cost_and_save_is_what_the_page_says() {
        Figures table = new Figures("recovery");
        for (JsonNode cell : Figures.cells(folder, "recovery")) {
            String row = spaced(setting(cell, "journal"));
            if (setting(cell, "crash").equals("none")) {
                double rate = cell.at("/decisions_per_s/estimate").asDouble();
                check(table, row, "latency", millis(cell, "/instance_latency_ns/mean"));
                check(table, row, "decisions/s", number("%.0f", rate));
            } else {
                double decided = cell.at("/decided_fraction/estimate").asDouble();
                check(table, row, "decided with crashes", number("%.1f", 100 * decided));
            }
        }
        assertThat(faults).containsOnly("");
    }

    @Test
    @Tag("heavy")
    void what_a_dead_process_costs_is_what_the_page_says() {
        Figures table = new Figures("dead-process");
        Map<String, Double> sums = new TreeMap<>();
        for (JsonNode cell : Figures.cells(folder, "dead-process")) {
            String column = setting(cell, "suspect-after").equals("never") ? "never" : "suspected";
            check(table, setting(cell, "crash"), column, mean(cell));
            if (!setting(cell, "crash").equals("none")) {
                sums.merge(column, Study.mean(cell), Double::sum);
            }
        }
        sums.forEach((column, sum) -> check(table, "average", column, number("%.0f", sum / 5)));
        assertThat(faults).containsOnly("");
    }

    private void check(Figures table, String row, String column, String measured) {
        faults.add(table.fault(row, column, measured));
    }

    static String setting(JsonNode cell, String key) {
        return cell.get("setting").get(key).asText();
    }

    /** Times as the page writes them, with a space before the unit. */
    private static String spaced(String text) {
        return text.replaceAll("([0-9])(m?s)\\b", "$1 $2");
    }

    /** An infinite latency is written as never. */
    private static String millis(JsonNode cell, String path) {
        JsonNode nanos = cell.requiredAt(path + "/estimate");
        return nanos.isNull() ? "never" : number("%.0f", nanos.asDouble() / 1e6);
    }

    private static String percent(JsonNode interval) {
        return number("%.0f", 100 * interval.get("estimate").asDouble())
                + number(" [%.0f", 100 * interval.get("low").asDouble())
                + number(", %.0f]", 100 * interval.get("high").asDouble());
    }

    private static String number(String form, double value) {
        return String.format(Locale.ROOT, form, value);
    }

    @Test
    @Tag("heavy")
    void the_gain_of_a_fast_path_is_that_of_the_page() {
        Figures table = new Figures("prove/sequences.md", "fast-path");
        for (JsonNode cell : Figures.cells(folder, "fast-path")) {
            check(table, setting(cell, "protocol"), setting(cell, "inputs"), mean(cell));
        }
        assertThat(faults).containsOnly("");
    }
}
