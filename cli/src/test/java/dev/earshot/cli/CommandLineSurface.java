package dev.earshot.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.experiments.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Collects what scripts can rely on, as facts of one line each. */
final class CommandLineSurface {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern STATED_DEFAULT = Pattern.compile("\\(default: (\\S+)\\)");
    private static final Pattern KEYS = Pattern.compile("the keys (?:here )?are ([\\w-]+(?:, [\\w-]+)*)");

    private final SortedSet<String> facts = new TreeSet<>();
    private final Path folder;

    CommandLineSurface(Path folder) {
        this.folder = folder;
    }

    SortedSet<String> facts() {
        return facts;
    }

    /** The command and its subcommands, with the options and arguments that their help shows. */
    void command(CommandLine command) {
        String name = command.getCommandSpec().qualifiedName();
        List<ArgSpec> arguments = command.getCommandSpec().args().stream()
                .filter(argument -> !argument.hidden())
                .toList();
        facts.add(name + ": requires "
                + arguments.stream()
                        .filter(ArgSpec::required)
                        .flatMap(CommandLineSurface::names)
                        .sorted()
                        .toList());
        arguments.forEach(argument -> names(argument).forEach(one -> argument(name + " " + one, argument)));
        command.getSubcommands().values().forEach(this::command);
    }

    private static Stream<String> names(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? Stream.of(option.names())
                : Stream.of(
                        "argument " + ((PositionalParamSpec) argument).index().min());
    }

    private void argument(String name, ArgSpec argument) {
        facts.add(name + ": takes " + argument.arity());
        if (argument.isMultiValue()) {
            facts.add(name + ": repeats");
            return;
        }
        Object initial = argument.defaultValue() != null ? argument.defaultValue() : argument.initialValue();
        // the number of processors is no default that a list could hold
        if (initial != null && !argument.required() && argument.arity().max() > 0 && !name.endsWith("--threads")) {
            facts.add(name + ": starts as " + initial.toString().toLowerCase(Locale.ROOT));
        }
        Matcher stated = STATED_DEFAULT.matcher(String.join(" ", argument.description()));
        if (stated.find()) {
            facts.add(name + ": states the default " + stated.group(1));
        }
        if (argument.type().isEnum()) {
            for (Object choice : argument.type().getEnumConstants()) {
                facts.add(name + ": accepts " + choice.toString().toLowerCase(Locale.ROOT));
            }
        }
    }

    /** The defaults of an experiment's keys. */
    void settings() {
        for (Key key : Key.values()) {
            facts.add("experiment file: " + key.word() + " defaults to '" + key.byDefault() + "'");
        }
    }

    /** The keys that the command names as known when it refuses a file with an unknown one. */
    void keys(String subject, String command, String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
        Matcher keys = KEYS.matcher(Ran.in(folder, command, file).err());
        if (keys.find()) {
            Stream.of(keys.group(1).split(", ")).forEach(key -> facts.add(subject + ": has the key " + key));
        }
    }

    /** Runs the command for its exit code and the keys of its last line. */
    void text(String subject, String... command) {
        Ran ran = Ran.in(folder, command);
        facts.add(subject + ": exits " + ran.exit());
        ran.out()
                .lines()
                .reduce((first, second) -> second)
                .filter(last -> last.startsWith("RESULT "))
                .ifPresent(last -> Stream.of(last.split(" "))
                        .skip(1)
                        .forEach(pair -> facts.add(subject + ": RESULT has " + pair.split("=")[0])));
    }

    /** Runs the command twice, the second time for its JSON. */
    void textAndJson(String subject, String... command) throws IOException {
        text(subject, command);
        String out = Ran.in(
                        folder,
                        Stream.concat(Stream.of(command), Stream.of("--format", "json"))
                                .toArray(String[]::new))
                .out();
        json(subject + ": JSON has ", JSON.readTree(out));
    }

    /** The fields of a JSON file or of the first line of a JSONL file, or the columns of a CSV file. */
    void file(String subject, Path file) throws IOException {
        String text = Files.readString(folder.resolve(file));
        if (file.toString().endsWith(".csv")) {
            String[] columns = text.lines().findFirst().orElseThrow().split(",");
            for (int i = 0; i < columns.length; i++) {
                facts.add(String.format(Locale.ROOT, "%s: column %02d is %s", subject, i + 1, columns[i]));
            }
        } else {
            json(subject + ": has ", JSON.readTree(text));
        }
    }

    private void json(String path, JsonNode node) {
        if (node.isObject()) {
            node.properties().forEach(field -> json(path + "." + field.getKey(), field.getValue()));
        } else if (node.isArray()) {
            facts.add(path + " (array)");
            node.forEach(element -> json(path + "[]", element));
        } else {
            facts.add(path + " (" + node.getNodeType().name().toLowerCase(Locale.ROOT) + ")");
        }
    }

    /** The fields that a schema describes, which include those that only rare results have. */
    void schema(Path file) throws IOException {
        JsonNode root = JSON.readTree(file.toFile());
        schema(file.getFileName() + ": ", "", root, root);
    }

    private void schema(String subject, String path, JsonNode node, JsonNode root) {
        if (node.has("$ref")) {
            schema(subject, path, root.at(node.get("$ref").asText().substring(1)), root);
        }
        node.path("required").forEach(name -> facts.add(subject + "requires " + path + "." + name.asText()));
        node.path("enum").forEach(value -> facts.add(subject + "allows " + value + " in " + path));
        for (Map.Entry<String, JsonNode> field : node.path("properties").properties()) {
            facts.add(subject + "describes " + path + "." + field.getKey());
            schema(subject, path + "." + field.getKey(), field.getValue(), root);
        }
        for (String choice : List.of("oneOf", "anyOf", "allOf")) {
            node.path(choice).forEach(one -> schema(subject, path, one, root));
        }
        Map.of("items", "[]", "additionalProperties", ".*", "then", "").forEach((keyword, step) -> {
            if (node.path(keyword).isObject()) {
                schema(subject, path + step, node.get(keyword), root);
            }
        });
    }
}
