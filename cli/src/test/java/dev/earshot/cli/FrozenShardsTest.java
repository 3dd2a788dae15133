package dev.earshot.cli;

import static dev.earshot.cli.Sharding.ran;
import static dev.earshot.cli.Sharding.rewrite;
import static dev.earshot.cli.Sharding.shards;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of the format earshot-shard/1, written by Earshot 0.2.0. They are never edited. */
class FrozenShardsTest {
    private static final Path FROZEN = Repository.root().resolve("cli/src/test/golden/shard-1");
    private static final String BEGIN = "\nbegin\n";

    @TempDir
    Path folder;

    /** Their records are merged under a header of this build, since the merge refuses other code. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sample OneThirdRule --n 3 --rounds 80 | held=5 refuted=0 reached=1 exercised=1 untested=0 rounds=100 runs=10",
                "simulate OneThirdRule --n 3 --runs 6 --loss 0.1 | runs=6 decided=6 undecided=0 refuted=0 rounds=5 messages=170 held=5 untested=0",
                "experiment --set protocol=OneThirdRule --set loss=0,0.1 --set repetitions=2 | runs=4 settings=2 instances=4 decided=4 undecided=0 refuted=0"
            })
    void their_headers_and_records_are_read(String command, String result) throws IOException {
        String name = command.split(" ")[0];
        Path frozen = Files.createDirectories(folder.resolve("frozen"));
        shards(folder, command + " --out o", 2);
        for (String file : new String[] {name + "-0-of-2.shard", name + "-1-of-2.shard"}) {
            String text = Files.readString(Files.copy(FROZEN.resolve(file), frozen.resolve(file)))
                    .replaceAll("\t[0-9a-f]{8}\r?\n", "\n");
            rewrite(
                    folder.resolve("o/shards").resolve(file),
                    own -> own.substring(0, own.indexOf(BEGIN)) + text.substring(text.indexOf(BEGIN)));
        }

        assertThat(ran(folder, "merge frozen").err())
                .startsWith(
                        "error: 'frozen/" + name + "-0-of-2.shard' was made by Earshot 0.2.0, and this is Earshot ");
        assertThat(ran(folder, "merge o").out()).endsWith("\nRESULT " + result + "\n");
    }
}
