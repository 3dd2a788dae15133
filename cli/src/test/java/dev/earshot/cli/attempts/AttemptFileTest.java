package dev.earshot.cli.attempts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.cli.console.InputException;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AttemptFileTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private static Attempt about(String subject) {
        return new Attempt(
                Attempt.Stage.TOLD_RESULTS, Attempt.Kind.STRATEGY, "long/lean", subject, Attempt.Result.STUCK, 12, "B");
    }

    private List<String> lines() {
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void a_line_is_written_at_once_and_none_after_the_end() {
        AttemptFile file = new AttemptFile(Path.of("a.tsv"), bytes);

        file.of("A").accept(about("agreement"));
        List<String> whileOpen = lines();
        file.close();
        file.of("A").accept(about("late"));

        assertThat(whileOpen)
                .containsExactly(
                        "protocol\tstage\tkind\tname\tsubject\tresult\teffort\tpart",
                        "A\ttold-results\tstrategy\tlong/lean\tagreement\tstuck\t12\tB")
                .isEqualTo(lines());
    }

    @Test
    void any_name_stays_the_text_of_one_cell() {
        try (AttemptFile file = new AttemptFile(Path.of("a.tsv"), bytes)) {
            List.of("a\tb\nc\r", "=1+1", "+1", "-1", "@a", "\"a", " =1", "a = \\t", "\0\u2028", "größer")
                    .forEach(name -> file.of("A").accept(about(name)));
        }

        assertThat(lines().stream().skip(1).map(line -> line.split("\t")[4]))
                .containsExactly(
                        "a\\tb\\nc\\r",
                        "\\=1+1",
                        "\\+1",
                        "\\-1",
                        "\\@a",
                        "\\\"a",
                        "\\ =1",
                        "a = \\\\t",
                        "\\u0000\\u2028",
                        "größer");
    }

    @Test
    void a_failure_to_write_is_told_at_the_end_and_not_to_the_verifier() {
        OutputStream full = new OutputStream() {
            @Override
            public void write(int any) throws IOException {
                throw new FileSystemException("a.tsv", null, "No space left on device");
            }
        };
        AttemptFile file = new AttemptFile(Path.of("a.tsv"), full);

        file.of("A").accept(about("agreement"));

        assertThatThrownBy(file::close)
                .isInstanceOf(InputException.class)
                .hasMessage("the attempts cannot be written to 'a.tsv': no space left on device; name another file with"
                        + " --attempts");
    }
}
