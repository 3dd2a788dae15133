package dev.earshot.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.earshot.specs.engine.encoding.EncodedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
    private static final TextFile.Limits LIMITS = new TextFile.Limits(100, 3, 10);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    void every_encoding_gives_the_same_text(String charset, boolean marked) throws IOException {
        String text = "São Paulo – 12 µs\r\n5 €\n";
        Path file = Files.writeString(folder.resolve("a"), (marked ? "\uFEFF" : "") + text, Charset.forName(charset));

        assertThat(TextFile.read(file, 100)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,größe", "windows-1251,время", "Shift_JIS,遅延", "IBM850,µs"})
    void a_code_page_is_refused_with_its_line(String charset, String word) throws IOException {
        byte[] bytes = ("7\r\n".repeat(9000) + word + "\n8").getBytes(charset);
        Path file = Files.write(folder.resolve("a"), bytes);
        String why = "line 9001 is not in UTF-8; save the file as UTF-8, which a spreadsheet calls \"CSV UTF-8\"";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> TextFile.read(file, 100_000))
                .withMessage("'" + file + "' cannot be read: " + why);
        assertThatIOException().isThrownBy(() -> EncodedText.decode(bytes)).withMessage(why);
    }

    @Test
    void no_character_of_utf_8_is_taken_for_one_of_a_code_page() throws IOException {
        for (char letter : "§öáçóМ".toCharArray()) {
            String text = "journal = J" + letter + "\n";

            assertThat(TextFile.read(Files.writeString(folder.resolve("a"), text), 100))
                    .isEqualTo(text);
        }
    }

    @Test
    void utf_16_without_a_byte_order_mark_is_refused() throws IOException {
        for (String charset : new String[] {"UTF-16LE", "UTF-16BE"}) {
            Path file = Files.writeString(folder.resolve("a"), "12 µs\n", Charset.forName(charset));

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> TextFile.open(file, "a", LIMITS))
                    .withMessage(
                            "'a' is not a text file: line 1 has a zero byte; if it is UTF-16 without a byte order mark, save it as UTF-8");
        }
    }

    @Test
    void lines_are_counted_with_every_line_ending() throws IOException {
        assertThat(open("a\r\nb\rc\n").lines()).isEqualTo(3);
        assertThat(open("a\n\n0123456789").lines()).isEqualTo(3);
        assertThat(open("").lines()).isZero();
    }

    @Test
    void a_file_past_a_limit_is_refused() {
        refused("x".repeat(101), "'a' has more than 100 bytes, which is the limit");
        refused("a\nb\nc\nd", "'a' has more than 3 lines, which is the limit");
        refused("a\n0123456789x\n", "a:2 is longer than 10 characters, which is the limit");
    }

    @Test
    void what_is_not_text_is_refused() {
        refused(
                "abcd\ne\0",
                "'a' is not a text file: line 2 has a zero byte; if it is UTF-16 without a byte order mark, save it as UTF-8");
        refused("PK\3\4", "'a' is a workbook or an archive; save it as a text file, such as CSV");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TextFile.open(folder, "a", LIMITS))
                .withMessage("'a' is a folder; name a file");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TextFile.open(folder.resolve("b"), "b", LIMITS))
                .withMessage("'b' cannot be read: there is no such file");
    }

    @Tag("medium")
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void a_device_without_an_end_and_a_pipe_without_a_writer_are_refused() throws Exception {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> TextFile.read(Path.of("/dev/zero"), 100))
                .withMessage("'/dev/zero' is a pipe or a device with more than 100 bytes, which is the limit");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TextFile.open(pipe, "a", LIMITS))
                .withMessage("'a' is a pipe or a device that did not end within a second; save it to a file first");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void paths_are_read_as_people_type_them() {
        assertThat(UserPaths.resolve(folder, "~/a.csv")).isEqualTo(Path.of(System.getProperty("user.home"), "a.csv"));
        assertThat(UserPaths.resolve(folder, "data\\a.csv")).isEqualTo(folder.resolve("data/a.csv"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> UserPaths.resolve(folder, "D:\\data\\a.csv"))
                .withMessage("'D:\\data\\a.csv' is a Windows path, and this system has no such drive");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> UserPaths.resolve(folder, "D:\temp\new"))
                .withMessageStartingWith("the path 'D:?emp?ew' has a control character");
    }

    private TextFile open(String text) throws IOException {
        return TextFile.open(Files.writeString(folder.resolve("a"), text), "a", LIMITS);
    }

    private void refused(String text, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> open(text)).withMessage(message);
    }
}
