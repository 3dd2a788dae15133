package dev.earshot.verifier.family;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Each shape with its two quorums as parameters, under a constraint that is too weak. */
public final class FlexibleVariants {
    private FlexibleVariants() {}

    /** It is named after the shape, as in {@code FlexibleLastVoting}. */
    public static Variant of(VariantShape shape) {
        String name = Arrays.stream(shape.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
        return new Variant("Flexible" + name, shape, new Quorums.Parameters(2));
    }

    /** Writes their sources into the folder that it is given. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        for (VariantShape shape : VariantShape.values()) {
            Variant variant = of(shape);
            Files.writeString(folder.resolve(variant.name() + ".java"), variant.source());
        }
    }
}
