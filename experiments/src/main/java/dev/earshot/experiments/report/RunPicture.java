package dev.earshot.experiments.report;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.Run;
import dev.earshot.specs.engine.plumbing.PageStyle;
import dev.earshot.specs.engine.plumbing.XmlText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The picture of one run in a report. Drawing repeats the run, so the report of a stored study takes the picture from
 * the page that it replaces.
 *
 * @param run the setting and the seed, as HTML
 * @param isMedian whether it is the run that the report {@linkplain Summary#drawn draws}
 */
@NullMarked
record RunPicture(String run, boolean isMedian, String svg) {
    private static final String OPENING = "The first instance, as far as there is room, of ";
    private static final String MEDIAN = "the run with the median latency";
    private static final String OTHER = "a stored run";
    private static final String FIGURE = "<figure class=\"wide\" id=\"timeline\">";

    private static final Pattern IN_PAGE = Pattern.compile(
            OPENING + "(?:" + MEDIAN + "|" + OTHER + ")([^<]*, seed -?[0-9]+)\\.[^<]*</p>\\s*(?:<div [^>]*>)?" + FIGURE
                    + "(.*?)</figure>",
            Pattern.DOTALL);

    /** Empty if the report draws no run, or its runs cannot be repeated and the page has no picture. */
    static Optional<RunPicture> of(Summary summary, Path page) throws IOException {
        Optional<Run> drawn = summary.drawn();
        Optional<String> median = drawn.map(run -> name(summary, run));
        if (summary.settings().get(0).setting().isRunnable()) {
            return drawn.map(run -> {
                Setting setting = summary.experiment().settings().get(run.setting());
                return new RunPicture(median.orElseThrow(), true, Timeline.of(setting, run.seed()));
            });
        } else if (!Files.isRegularFile(page)) {
            return Optional.empty();
        }
        Matcher stored = IN_PAGE.matcher(new String(Files.readAllBytes(page), StandardCharsets.UTF_8));
        return stored.results()
                .findFirst()
                .map(it -> new RunPicture(it.group(1), median.equals(Optional.of(it.group(1))), it.group(2)));
    }

    /** Settings may share their seeds, so the seed alone does not name a run. */
    private static String name(Summary summary, Run run) {
        String label = Plots.label(summary.settingOf(run), summary.experiment().varied());
        return XmlText.content((label.isEmpty() ? "" : " of " + label) + ", seed " + run.seed());
    }

    /** Its section of the page. */
    String html() {
        return "<h2>One run to look at</h2>\n<p class=\"muted\">" + OPENING + (isMedian ? MEDIAN : OTHER) + run
                + ". A lane is a process, a box a round, empty if it was closed because enough was heard,"
                + " strongly shaded by its timeout, faintly to catch up; a line is a message of a round that arrives,"
                + " and a thick bar a result. Point at a box to see its heard-of set.</p>\n"
                + PageStyle.drawing(Timeline.WIDTH, FIGURE + svg + "</figure>");
    }
}
