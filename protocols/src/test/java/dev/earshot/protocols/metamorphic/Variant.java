package dev.earshot.protocols.metamorphic;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An algorithm with some edits. Its template is Java in which {@code #EDIT(a ~ b)} stands for b with that edit and for a
 * without. The other names after a {@code #} are defined in {@code macros.txt}.
 */
record Variant(String algorithm, Set<SourceEdit> edits) {
    static final List<String> ALGORITHMS = List.of(
            "OneThird",
            "Ate",
            "LastVoting",
            "UniformVoting",
            "BenOr",
            "Commit",
            "WriteOnce",
            "Echo",
            "Pbft",
            "FastByzantine",
            "Council");

    private static final String IMPORTS = """
            import dev.earshot.specs.*;
            import dev.earshot.specs.heardof.*;
            import java.util.*;
            import java.util.function.*;
            """;

    private static final Map<String, String> MACROS = resource("macros")
            .lines()
            .map(line -> line.split(" = ", 2))
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));

    static Variant of(String algorithm, SourceEdit... edits) {
        return new Variant(algorithm, Set.of(edits));
    }

    /** Different variants: each harmless edit that changes the source, then all together, then random subsets. */
    static List<Variant> sample(String algorithm, int count, long seed) {
        String original = of(algorithm).expanded();
        List<SourceEdit> effective = Arrays.stream(SourceEdit.values())
                .filter(edit -> edit != SourceEdit.BUG
                        && !of(algorithm, edit).expanded().equals(original))
                .toList();
        Set<Variant> variants = new LinkedHashSet<>();
        effective.forEach(edit -> variants.add(of(algorithm, edit)));
        variants.add(new Variant(algorithm, Set.copyOf(effective)));
        Random random = new Random(seed);
        while (variants.size() < Math.min(count, (1 << effective.size()) - 1)) {
            Set<SourceEdit> edits =
                    effective.stream().filter(any -> random.nextBoolean()).collect(Collectors.toSet());
            if (!edits.isEmpty()) {
                variants.add(new Variant(algorithm, edits));
            }
        }
        return List.copyOf(variants);
    }

    Variant with(SourceEdit edit) {
        return new Variant(
                algorithm, Stream.concat(edits.stream(), Stream.of(edit)).collect(Collectors.toSet()));
    }

    /** The name of its class. */
    String name() {
        return algorithm + edits.stream().sorted().map(edit -> "_" + edit).collect(Collectors.joining());
    }

    String source() {
        return IMPORTS + expanded().replace("Edited", name());
    }

    private String expanded() {
        StringBuilder text = new StringBuilder(resource(algorithm));
        text.insert(text.lastIndexOf("}"), resource("members"));
        // the last call has none in its arguments
        for (int start = text.lastIndexOf("#"); start >= 0; start = text.lastIndexOf("#")) {
            int open = text.indexOf("(", start);
            int end = open + 1;
            for (int depth = 1; depth > 0; end++) {
                depth += text.charAt(end) == '(' ? 1 : text.charAt(end) == ')' ? -1 : 0;
            }
            List<String> arguments =
                    new ArrayList<>(List.of(text.substring(open + 1, end - 1).split("~", -1)));
            arguments.replaceAll(String::strip);
            text.replace(start, end, call(text.substring(start + 1, open), arguments));
        }
        return text.toString();
    }

    private String call(String name, List<String> arguments) {
        String body = MACROS.get(name);
        if (body == null) {
            return arguments.get(edits.contains(SourceEdit.valueOf(name)) ? 1 : 0);
        }
        for (int i = 0; i < arguments.size(); i++) {
            body = body.replace("$" + (i + 1), arguments.get(i));
        }
        return body;
    }

    private static String resource(String name) {
        try (InputStream in = Variant.class.getResourceAsStream(name + ".txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
