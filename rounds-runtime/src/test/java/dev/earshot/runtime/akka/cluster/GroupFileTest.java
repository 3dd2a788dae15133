package dev.earshot.runtime.akka.cluster;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupFileTest {
    private static final String GROUP = "name = demo\nmembers = [{ host = \"127.0.0.1\", port = 7100 }]\n";
    private static final Path HOME = Path.of(System.getProperty("user.home"));

    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private GroupConfig read(String more) throws IOException {
        return GroupConfig.read(write("group.conf", GROUP + more), warnings::add);
    }

    private void refused(String more, String why) {
        assertThatThrownBy(() -> read(more))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(why);
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n") + '"';
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "off", "OFF", "None", "false", "no", "disabled", "0"})
    void a_journal_can_be_switched_off(String word) throws IOException {
        assertThat(read("journal = " + word).journal()).isEmpty();
    }

    @Test
    void a_journal_that_is_switched_on_is_in_the_usual_folder() throws IOException {
        assertThat(read("journal = true").journal()).contains(folder.resolve("journal"));
        assertThat(read("journal = ./off").journal()).contains(folder.resolve("./off"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void a_policy_names_its_rules() throws IOException {
        assertThat(RuleSet.of(read("").policy())).isEqualTo(RuleSet.DEFAULT);
        assertThat(RuleSet.of(read("policy.rules = \"0.8 - memory\"").policy()))
                .isEqualTo(RuleSet.RELEASE_0_8.without(RuntimeRule.MEMORY));
        assertThat(RuleSet.of(read("policy.rules = 0.8").policy())).isEqualTo(RuleSet.RELEASE_0_8);
        refused("policy.rules = \"0.8 - windows\"", "there is no rule 'windows'");
    }

    @Test
    void a_file_with_removed_rules_runs_the_default_with_its_other_switches_and_says_so() throws IOException {
        GroupConfig config = read("policy.rules = \"0.7 - window - memory\"");

        assertThat(RuleSet.of(config.policy())).isEqualTo(RuleSet.DEFAULT.without(RuntimeRule.MEMORY));
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("the members run 'default - memory', because the rules 0.7 were removed");
    }

    @Test
    void a_tilde_is_the_home_folder_and_a_backslash_separates_folders_in_every_path() throws IOException {
        GroupConfig group = read("journal = ~/j\nclasspath = [~/c, \"target\\\\classes\"]\ntls.key = \"~/{name}.key\"");

        assertThat(group.journal()).contains(HOME.resolve("j"));
        assertThat(group.code().classPath()).containsExactly(HOME.resolve("c"), folder.resolve("target/classes"));
        assertThat(group.keys("p0").orElseThrow().key()).contains(HOME.resolve("p0.key"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"D:\temp\new", "D:\\j", "D:/j", "$HOME/j", "${HOME}/j", "%TEMP%/j", "~bob/j", "file:///j", " j"})
    void what_is_no_path_here_is_refused_under_every_key(String text) {
        refused("journal = " + quoted(text), "group.conf: 3: journal is '");
        refused("tls.authority = " + quoted(text), "group.conf: 3: authority is '");
        refused("classpath = [" + quoted(text) + "]", "group.conf: 3: classpath is '");
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "true", "None", "~/journal", "D:\temp\new", "a\\b", "$HOME/j", "j/{name}", ""})
    void a_journal_in_a_folder_of_that_very_name_stays_in_use_with_a_warning(String text) throws IOException {
        write(Path.of(text, "p0", "journal").toString(), "promises");

        assertThat(read("journal = " + quoted(text)).journal()).contains(folder.resolve(text));
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("holds a journal")
                .doesNotContain("\n");
    }

    @Test
    void a_journal_in_a_folder_with_a_garbled_name_stays_in_use() throws IOException {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names have ASCII only");
        write("K\uFFFDln/p0/journal", "promises");
        Path file = Files.writeString(folder.resolve("group.conf"), GROUP + "journal = Köln");

        assertThat(GroupConfig.read(file, warnings::add).journal()).contains(folder.resolve("K\uFFFDln"));
        assertThat(warnings).hasSize(1);
    }

    @Test
    void a_folder_from_which_the_journals_were_moved_is_not_used_for_new_ones() throws IOException {
        Files.createDirectories(folder.resolve("~/journal"));

        refused("journal = ~/journal", "holds no journal; remove it");
    }

    @Test
    void keys_in_a_folder_of_that_very_name_stay_in_use_with_a_warning() throws IOException {
        Path key = write("~/client.key", "");

        assertThat(read("tls.key = \"~/{name}.key\"")
                        .keys("client")
                        .orElseThrow()
                        .key())
                .contains(key);
        assertThat(warnings).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "[::1]", "[0:0:0:0:0:0:0:1]"})
    void an_address_of_ipv6_may_be_in_brackets(String host) throws IOException {
        String member = "{ host = \"" + host + "\", bind = \"[::1]\", port = 1 }";
        Endpoint read = read("members = [" + member + "]").members().get(0);

        assertThat(read.host()).isEqualTo(host.replaceAll("[\\[\\]]", ""));
        assertThat(read.bind()).isEqualTo("::1");
        assertThat(read.isLoopback()).isTrue();
        refused("members = [" + member + ", { host = \"0::1\", port = 1 }]", "[0::1]:1 is used twice");
        refused("members = [{ host = \"[::1]:7100\", port = 1 }]", "without a port");
    }

    @Test
    void a_parameter_is_not_rounded() {
        refused("parameters.f = 1.5", "parameters.f is '1.5': expected a whole number");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void files_and_their_includes_are_read_as_editors_save_them(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);
        String mark = "\uFEFF";
        Files.writeString(folder.resolve("more.conf"), mark + "tls { store = s, password = \"Köln€\" }\r\n", charset);
        Path file = Files.writeString(folder.resolve("group.conf"), mark + GROUP + "include \"more\"", charset);

        assertThat(GroupConfig.read(file).keys().orElseThrow().password()).isEqualTo("Köln€");
    }

    @Test
    void lines_may_end_with_a_carriage_return_alone() throws IOException {
        Path file = write("group.conf", (GROUP + "# a comment\ngroups = 2\n").replace('\n', '\r'));

        assertThat(GroupConfig.read(file).groups()).isEqualTo(2);
    }

    @Test
    void local_includes_are_relative_to_the_file_that_has_them() throws IOException {
        write("parts/a.conf", "include \"b\"\ngroups = 2");
        write("parts/b.json", "{\"results\": 77}");
        Path third = write("c.properties", "protocol=Paxos");

        GroupConfig group = read("include \"parts/a.conf\"\ninclude url(\"" + third.toUri() + "\")");

        assertThat(List.of(group.groups(), group.results())).containsExactly(2, 77);
        assertThat(group.code().protocol()).contains("Paxos");
        assertThat(warnings).isEmpty();
    }

    @Test
    void nothing_is_included_over_the_network_at_any_depth() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.close();
        });
        server.start();
        String place = "://127.0.0.1:" + server.getAddress().getPort() + "/a.conf";
        try {
            for (String what : List.of("\"http%s\"", "url(\"http%s\")", "required(\"jar:http%s!/a\")", "\"file%s\"")) {
                String include = "include " + what.replace("%s", place);
                write("inner.conf", "policy { " + include + " }");

                refused(include, "nothing is included over the network");
                refused("include \"inner.conf\"", "inner.conf: it includes ");
            }
        } finally {
            server.stop(0);
        }
        assertThat(requests).hasValue(0);
    }

    @Test
    void a_missing_include_is_refused_and_an_empty_one_is_not() throws IOException {
        String advice = "; create it, if need be empty, or remove the line";
        refused("include \"gone.conf\"", "an include is not found: " + folder.resolve("gone.conf") + advice);
        refused("include classpath(\"gone\")", "an include is not found: the resource gone" + advice);
        refused("include required(\"gone.conf\")", "an include is not found");

        write("gone.conf", "");
        read("include \"gone.conf\"");
        assertThat(warnings).isEmpty();
    }

    @Test
    void a_code_page_is_not_guessed_since_it_could_select_another_journal() throws IOException {
        Files.write(folder.resolve("site.conf"), "tls { store = s, password = \"Größe\" }".getBytes("windows-1252"));

        refused("include \"site.conf\"", "line 1 is not in UTF-8");
    }

    @Test
    void includes_neither_cycle_nor_multiply() throws IOException {
        write("back.conf", "include \"group.conf\"");
        for (int i = 0; i < 30; i++) {
            write(i + ".conf", ("include \"" + (i + 1) + ".conf\"\n").repeat(2));
        }
        write("30.conf", "");
        write("large.conf", " ".repeat(HoconReader.MAX_BYTES / 2));

        refused("include \"back.conf\"", "break the cycle");
        refused("include \"0.conf\"", "more than 100 includes");
        refused("include \"large.conf\"\n".repeat(2), "with its includes it has more than 1 MiB");
    }

    @Test
    void a_file_past_a_limit_is_refused() {
        refused("#".repeat(HoconReader.MAX_BYTES), "more than 1 MiB");
        refused("policy " + "{ a ".repeat(50_000), "3: it is nested more than 64 deep");
        refused("classpath = " + "[".repeat(50_000), "3: it is nested more than 64 deep");
        refused("a.".repeat(50_000) + "a = 1", "3: it is nested more than 64 deep");
        refused("classpath += a\n".repeat(50_000), "203: it has += more than 200 times");
        refused("members = [" + lines(1_001, p -> "{ host = h" + p + ", port = 1 }") + "]", "the limit is 1000");
    }

    @Test
    void substitutions_do_not_blow_up() {
        refused("protocol = ${protocol}${protocol}\n".repeat(40), "may expand to more than 16 MiB");
        refused("a0 = x\n" + lines(40, i -> "a" + (i + 1) + " = ${a" + i + "}${a" + i + "}"), "may expand");
        refused(
                "tls.a0 = x\n" + lines(40, i -> "tls.a" + (i + 1) + " = ${tls.a" + i + "}${tls.a" + i + "}"),
                "may expand");
    }

    @Test
    void ordinary_substitutions_appends_and_brackets_in_text_are_within_the_limits() throws IOException {
        GroupConfig group = read(lines(40, p -> "members += { host = ${name}\"-" + p + ".a.b\", port = 1 }") + "# "
                + "{".repeat(99) + "\nprotocol = \"\\\"" + "[".repeat(99) + "\"\njournal = j-${name}");

        assertThat(group.members())
                .hasSize(41)
                .last()
                .extracting(Endpoint::host)
                .isEqualTo("demo-39.a.b");
        assertThat(group.journal()).contains(folder.resolve("j-demo"));
    }

    @Test
    void key_files_are_regular_files_within_a_limit_in_any_encoding() throws IOException {
        GroupConfig group = read("tls {}");
        group.makeTestCertificates();
        KeyFiles files = group.keys("p0").orElseThrow();
        Files.writeString(files.authority(), "\uFEFF" + Files.readString(files.authority()), UTF_8);
        Path key = files.key().orElseThrow();
        Files.writeString(key, Files.readString(key), UTF_16);

        assertThat(group.tls("p0", false, notice -> {})).isPresent();

        Files.write(key, new byte[(4 << 20) + 1]);
        for (GroupConfig bad : List.of(group, read("tls.authority = /dev/zero"))) {
            assertThatThrownBy(() -> bad.tls("p0", false, notice -> {}))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("is not a regular file of at most 4 MiB");
        }
    }
}
