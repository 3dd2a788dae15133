package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SidelinedLinesTest {
    private static final ResultOrigins P0 = ResultOrigins.NONE.withSidelined(PidSet.of(Pid.of(0)));
    private static final ResultOrigins P0_AND_P3 = P0.withSidelined(PidSet.of(Pid.of(3)));

    private static List<String> lines(ResultOrigins... settings) {
        return SidelinedLines.ofSettings(
                IntStream.range(0, settings.length).boxed().toList(), i -> settings[i], i -> "s" + i);
    }

    @Test
    void the_only_setting_is_not_named() {
        assertThat(lines(P0_AND_P3)).containsExactly("stragglers excluded: p0 and p3, in 2 of the instances");
        assertThat(RuntimeHelp.lines(P0_AND_P3)).isEqualTo(lines(P0_AND_P3));
    }

    @Test
    void settings_share_a_line_if_they_sidelined_the_same_members() {
        assertThat(lines(P0, P0)).containsExactly("stragglers excluded: p0, in 2 of the instances of all settings");
        assertThat(lines(P0, ResultOrigins.NONE, P0_AND_P3, P0))
                .containsExactly(
                        "stragglers excluded: p0, in 2 of the instances of s0 and s3",
                        "stragglers excluded: p0 and p3, in 2 of the instances of s2");
    }

    @Test
    void an_uncounted_run_makes_the_count_a_lower_bound_and_alone_gives_no_line() {
        assertThat(lines(P0.plus(ResultOrigins.UNCOUNTED_RUN)))
                .containsExactly("stragglers excluded: p0, in at least 1 of the instances");
        assertThat(lines(ResultOrigins.UNCOUNTED_RUN)).isEmpty();
    }
}
