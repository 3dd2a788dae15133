package dev.earshot.cli.report;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code summary.json} of a study says besides its figures. {@code docs/formats/experiment.schema.json} has the
 * format.
 *
 * @param until the stopping rule
 * @param cells the settings, in the order of the grid
 * @param environment the release, the machine and the files that made the runs
 * @param lacking what the runs left open
 * @param namesRules whether the study named its rules; null up to 0.9.0
 * @param namesWarmUp the same for its warm-up; null up to 0.10.0
 * @param goal null in releases that had none
 */
@NullMarked
public record StoredSummary(
        int repetitions,
        @Nullable String until,
        List<Cell> cells,
        Map<String, String> environment,
        List<String> lacking,
        @Nullable Boolean namesRules,
        @Nullable Boolean namesWarmUp,
        @Nullable String goal) {
    /** Its name in the folder of a study. */
    public static final String FILE = "summary.json";

    /** A setting, with the number of its runs. */
    public record Cell(int runs) {}

    private record Document(@Nullable StoredSummary experiment) {}

    /** Takes what the file leaves out as empty. */
    public StoredSummary {
        cells = List.copyOf(Objects.requireNonNullElse(cells, List.of()));
        environment = Objects.requireNonNullElse(environment, Map.of());
        lacking = Objects.requireNonNullElse(lacking, List.of());
    }

    /** All that the summary of the folder says, with no letter escaped; nothing if it has none. */
    public static String textIn(Path folder) throws IOException {
        File file = folder.resolve(FILE).toFile();
        return file.isFile() ? new ObjectMapper().readTree(file).toString() : "";
    }

    /** That of the folder; empty if it has none that can be read. The runs do not depend on it. */
    public static Optional<StoredSummary> in(Path folder) {
        try {
            return Optional.ofNullable(new ObjectMapper()
                            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                            .readValue(folder.resolve(FILE).toFile(), Document.class))
                    .map(Document::experiment);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
