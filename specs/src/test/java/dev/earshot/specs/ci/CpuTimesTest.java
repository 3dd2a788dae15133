package dev.earshot.specs.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class CpuTimesTest {
    private static final AtomicLong CLOCK = new AtomicLong();

    static class Sample {
        @BeforeAll
        static void set_up() {
            CLOCK.addAndGet(700);
        }

        @Tag("medium")
        @Test
        void once() {
            CLOCK.addAndGet(2000);
        }

        @RepeatedTest(3)
        void repeated() {
            CLOCK.addAndGet(10);
        }
    }

    @Test
    void a_method_is_charged_for_all_its_invocations_and_its_class_for_the_remainder(@TempDir Path folder)
            throws IOException {
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(Sample.class))
                                .configurationParameter(CpuTimes.FOLDER, folder.toString())
                                .build(),
                        new CpuTimes(() -> new CpuTimes.Times(CLOCK.get(), 2 * CLOCK.get())));

        String sample = Sample.class.getName();
        assertThat(Files.readAllLines(folder.resolve(sample + ".tsv")))
                .containsExactlyInAnyOrder(
                        "2000\t4000\tmedium\t" + sample + "#once",
                        "30\t60\t\t" + sample + "#repeated",
                        "700\t1400\t\t" + sample);
    }

    @Test
    void junit_finds_the_listener() {
        assertThat(ServiceLoader.load(TestExecutionListener.class)).hasAtLeastOneElementOfType(CpuTimes.class);
    }

    @Test
    void the_clock_adds_the_user_and_system_time_of_the_process_and_its_children() {
        assertThat(CpuClock.millis("7 (a) b) S 1 7 7 0 -1 4194304 90 80 70 60 1 20 300 4000 20 0 19 0"))
                .isEqualTo(43_210);
    }

    @EnabledOnOs(OS.LINUX)
    @Tag("medium")
    @Test
    void the_time_of_a_child_process_counts() throws Exception {
        long before = CpuClock.millis();

        // spins for 50 ticks of its own CPU time, so the result is the same on a slow or busy machine
        String spin = "while read -r stat </proc/$$/stat; do set -- $stat; [ $((${14} + ${15})) -lt 50 ] || exit; done";
        new ProcessBuilder("sh", "-c", spin).start().waitFor();

        assertThat(CpuClock.millis() - before).isGreaterThan(400);
    }
}
