package dev.earshot.verifier.report.diagram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Trace;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class SpaceTimeSvgTest {
    private static Element parsed(String svg) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)))
                .getDocumentElement();
    }

    private static Element file(Trace trace) throws Exception {
        RunView run = RunView.of(trace);
        return parsed(SpaceTimeSvg.file(run, StepRange.all(run)));
    }

    private static List<Element> all(Element picture, String style) {
        NodeList all = picture.getElementsByTagName("*");
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i))
                .filter(element -> element.getAttribute("class").equals(style))
                .toList();
    }

    @Test
    void only_what_was_sent_has_an_arrow() throws Exception {
        Element picture = file(Runs.lastVoting(List.of("c", "a", "b"), Runs.sets(0b101, 0b111, 0)));

        assertThat(all(picture, "line")).hasSize(3);
        assertThat(List.of("delivered", "lost", "silent", "absent"))
                .map(fate -> all(picture, fate).size())
                .containsExactly(2, 1, 3, 3);
        assertThat(picture.getTextContent()).contains("1 Collect", "x=c");
    }

    @Test
    void an_altered_message_has_an_arrow_and_a_label_of_its_own() throws Exception {
        Element picture = file(Runs.altered());

        assertThat(all(picture, "altered")).hasSize(1);
        assertThat(all(picture, "delivered")).hasSize(3);
        assertThat(picture.getTextContent()).contains("p1 altered to 7");
    }

    @Test
    void a_round_whose_code_threw_is_drawn_with_its_messages() throws Exception {
        Element picture = file(Runs.throwing());

        assertThat(all(picture, "delivered")).hasSize(6);
        assertThat(all(picture, "box blamed")).hasSize(1);
        assertThat(picture.getTextContent()).contains("throws NoSuchElement", "which breaks \"definedness\"");
    }

    @Test
    void values_stay_text_and_a_long_one_is_whole_in_its_title() throws Exception {
        String longer = "😀".repeat(40);
        Trace trace = Runs.lastVoting(List.of("<a>&\u0007" + (char) 0xd800, longer), HeardOfSets.silent(2));
        RunView run = RunView.of(trace);

        Element picture = file(trace);

        assertThat(picture.getElementsByTagName("a").getLength()).isZero();
        assertThat(picture.getTextContent())
                .contains("<a>&\\u0007\\ud800", "x=" + longer + "x=" + "😀".repeat(26) + "…");
        assertThat(RunPage.html(run, StepRange.all(run))).contains("&lt;a&gt;").doesNotContain("<a>");
    }

    @Test
    void a_window_has_its_steps_and_marks_every_pair_of_its_processes() throws Exception {
        String svg = SpaceTimeSvg.inline(Runs.complete(30, 8), new StepRange(5, 6, PidSet.ofBits(0b110)));

        Element picture = parsed(svg);

        assertThat(all(picture, "step")).map(it -> it.getAttribute("data-step")).containsExactly("5", "6");
        assertThat(all(picture, "pair delivered"))
                .map(it -> it.getAttribute("data-from") + ">" + it.getAttribute("data-to"))
                .containsExactly("1>1", "2>1", "1>1", "1>2");
        assertThat(svg).contains(">got all<").doesNotContain("style", " id=");
    }

    @Test
    void a_picture_beyond_the_limit_is_refused() {
        RunView one = Runs.complete(10, 0);
        RunView run = new RunView(
                one.schedule(),
                one.fields(),
                Collections.nCopies(10_001, one.steps().get(0)),
                one.violation(),
                one.source(),
                false,
                List.of());

        assertThatThrownBy(() -> SpaceTimeSvg.file(run, StepRange.all(run)))
                .hasMessage("10001 states of 10 processes are too many for a picture, which has at most 100000 boxes");
    }

    @Test
    void the_page_has_a_panel_with_the_truths_of_each_step_and_loads_nothing() {
        RunView run = Runs.disagreement();

        String page = RunPage.html(run, StepRange.all(run));

        assertThat(Pattern.compile("(.) agreement <i>property, (\\w+)")
                        .matcher(page)
                        .results())
                .map(match -> match.group(1) + match.group(2))
                .containsExactly("✓true", "✓true", "✗false", "✗false");
        assertThat(page)
                .containsOnlyOnce(" checked")
                .contains("<mark>1 → <b>0</b></mark>", "default-src 'none'")
                .doesNotContain("<script", "http://", "https://", " src=", "url(");
    }
}
