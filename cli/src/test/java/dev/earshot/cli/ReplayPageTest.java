package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The file that {@code replay --page} writes, in a real browser. */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplayPageTest {
    private static final String SHOWN = "[...document.querySelectorAll('.panel')].filter(it => it.offsetHeight > 0)";

    private static String panel(Browser browser) {
        return (String) browser.script("return " + SHOWN + ".map(it => it.innerText).join('another panel')");
    }

    @Test
    void the_keyboard_and_the_buttons_step_through_a_run_whose_current_round_stays_in_sight(@TempDir Path folder)
            throws IOException {
        Ran.in(folder, "simulate LastVoting --n 3 --inputs 3,1,2 --record run.json".split(" "));
        Ran.in(folder, "replay run.json --cut 0 --add 20 --hear 1:p0-=p1 --page run.html".split(" "));

        try (Browser browser = new Browser(folder)) {
            browser.open(folder.resolve("run.html").toUri().toString());
            assertThat(panel(browser)).contains("The initial state").doesNotContain("another panel");

            browser.find("input:focus").sendKeys(Keys.ARROW_DOWN);
            assertThat(panel(browser))
                    .contains("After round 1, Collect", "(x=1 ts=0) to p0", "got p0 p2; lost p1", "✓ agreement");

            for (int round = 2; round <= 12; round++) {
                browser.focused().sendKeys(Keys.ARROW_RIGHT);
                assertThat(browser.script(
                                "const row = document.querySelector('.turn:has(:checked)').getBoundingClientRect();"
                                        + " return row.top >= 0 && row.bottom <= " + SHOWN
                                        + "[0].getBoundingClientRect().top"))
                        .as("round %d is above the panel", round)
                        .isEqualTo(true);
            }
            assertThat(panel(browser)).contains("After round 12, Decide");

            browser.find("//*[@id='run-12-shown']//label[.='last']").click();
            assertThat(panel(browser)).contains("After round 20, Decide").doesNotContain("another panel");
            assertThat(browser.errors()).isEmpty();
        }
    }
}
