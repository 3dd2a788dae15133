package dev.earshot.experiments.report;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.plot.Svg;
import dev.earshot.experiments.run.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The picture of the run that a report {@linkplain Summary#drawn draws}. Drawing repeats the run, so the report of a
 * stored study takes the picture from the page that it replaces.
 */
@NullMarked
final class RunPicture {
    static final String START = "<figure class=\"wide\" id=\"timeline\">";
    static final String END = "</figure>";

    private RunPicture() {}

    /** As SVG; empty if the report draws no run, or the run cannot be repeated and the page lacks it. */
    static Optional<String> of(Summary summary, Path page) throws IOException {
        Optional<Run> drawn = summary.drawn();
        if (drawn.isEmpty()) {
            return Optional.empty();
        }
        Setting setting = summary.experiment().settings().get(drawn.get().setting());
        return setting.isRunnable()
                ? Optional.of(Timeline.of(setting, drawn.get().seed()))
                : stored(page, caption(summary, drawn.get()));
    }

    /** The words that name the run. Settings may share their seeds, so the seed alone does not. */
    static String caption(Summary summary, Run run) {
        String label = Plots.label(summary.settingOf(run), summary.experiment().varied());
        return "of the run with the median latency" + (label.isEmpty() ? "" : " of " + label) + ", seed " + run.seed()
                + ".";
    }

    private static Optional<String> stored(Path page, String caption) throws IOException {
        if (!Files.isRegularFile(page)) {
            return Optional.empty();
        }
        Matcher figure = Pattern.compile(
                        Pattern.quote(Svg.escaped(caption)) + "[^<]*</p>\\s*" + START + "(.*?)" + END, Pattern.DOTALL)
                .matcher(new String(Files.readAllBytes(page), StandardCharsets.UTF_8));
        return figure.find() ? Optional.of(figure.group(1)) : Optional.empty();
    }
}
