package dev.earshot.cli.ui;

import dev.earshot.specs.engine.plumbing.PageStyle;
import dev.earshot.verifier.report.diagram.SpaceTimeSvg;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** The files of the page, all from Earshot's own class path. */
final class WebAssets {
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    /** A file with its media type. */
    record Asset(String type, String text) {}

    private WebAssets() {}

    static Optional<Asset> named(String name) throws IOException {
        String type = TYPES.get(name.substring(name.indexOf('.') + 1));
        if (type == null || !name.matches("[a-z]+\\.[a-z]+")) {
            return Optional.empty();
        }
        Optional<String> text = switch (name) {
            case "blocks.css" -> Optional.of(PageStyle.CSS);
            case "diagram.css" -> Optional.of(SpaceTimeSvg.CSS);
            case "preact.js" -> preact();
            default -> resource(name);
        };
        return text.map(it -> new Asset(type, it));
    }

    private static Optional<String> preact() throws IOException {
        Properties jar = new Properties();
        jar.load(new StringReader(resource("/META-INF/maven/org.webjars.npm/preact/pom.properties")
                .orElse("")));
        return resource("/META-INF/resources/webjars/preact/" + jar.getProperty("version") + "/dist/preact.module.js");
    }

    private static Optional<String> resource(String name) throws IOException {
        try (InputStream in = WebAssets.class.getResourceAsStream(name)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
