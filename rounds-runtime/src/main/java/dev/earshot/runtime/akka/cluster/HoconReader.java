package dev.earshot.runtime.akka.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.text.TextFile;
import dev.earshot.runtime.text.UserPaths;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads a HOCON file with what it includes. Only files of this machine and class path resources can be included. */
@NullMarked
final class HoconReader implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
    /** Of a file together with those that it includes. */
    static final int MAX_BYTES = 1 << 20;

    static final int MAX_INCLUDES = 100;

    private static final Pattern URL_FORM = Pattern.compile("(?is)([a-z][a-z0-9+.-]+://|(file|jar|https?|ftp):).*");
    private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");

    private final HoconLimits limits = new HoconLimits();

    /** The files being read, the innermost first. */
    private final Deque<Path> open = new ArrayDeque<>();

    private long bytes;
    private int includes;

    private HoconReader() {}

    /**
     * The content of the file, with its substitutions resolved.
     *
     * @throws RefusedException if it is past a limit or includes what it may not or what is missing
     * @throws com.typesafe.config.ConfigException if it is not HOCON
     */
    static Config read(Path file) {
        try {
            HoconReader hocon = new HoconReader();
            ConfigObject root = hocon.parse(file, ConfigSyntax.CONF);
            hocon.limits.checkExpansion(file, root);
            return root.toConfig().resolve();
        } catch (StackOverflowError e) {
            // the limits hold for each file and key, and the library recurses over their sum
            throw new RefusedException(file + ": its includes or substitutions are nested too deep; write values out");
        }
    }

    private ConfigObject parse(Path file, ConfigSyntax syntax) {
        String text;
        try {
            for (Path outer : open) {
                if (Files.isSameFile(outer, file)) {
                    throw refused("it includes " + file + ", which is being read already; break the cycle");
                }
            }
            bytes += Files.size(file);
            text = TextFile.read(file, MAX_BYTES);
        } catch (IOException e) {
            throw new RefusedException(TextFile.unreadable(file.toString(), e).getMessage());
        } catch (IllegalArgumentException e) {
            throw new RefusedException(e.getMessage());
        }
        if (bytes > MAX_BYTES) {
            throw refused("with its includes it has more than " + (MAX_BYTES >> 20) + " MiB, which is the limit");
        }
        // HOCON ends lines at \n only, so a comment would swallow the rest of a file with \r alone
        text = text.contains("\n") ? text : text.replace('\r', '\n');
        limits.checkText(file, text);
        open.push(file);
        try {
            return ConfigFactory.parseString(text, options().setSyntax(syntax).setOriginDescription(file.toString()))
                    .root();
        } finally {
            open.pop();
        }
    }

    private ConfigParseOptions options() {
        return ConfigParseOptions.defaults().setIncluder(this);
    }

    /** The library's own includer fetches URLs, so it is never asked. */
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        return this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        if (URL_FORM.matcher(name).matches()) {
            return files(local(name));
        }
        Path file = path(open.element().toAbsolutePath().resolveSibling(""), name);
        // as HOCON has it, a name that is no file may be a resource
        return candidates(file).isEmpty() && !Files.exists(file) ? resource(name, file.toString()) : files(file);
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
        return files(path(Path.of(""), file.getPath()));
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        return files(local(url.toString()));
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
        return resource(name, "the resource " + name);
    }

    private Path path(Path directory, String name) {
        try {
            return UserPaths.resolve(directory, name);
        } catch (IllegalArgumentException e) {
            throw refused("in an include, " + e.getMessage());
        }
    }

    /** A {@code file:} URL with a host would be fetched too. */
    private Path local(String url) {
        try {
            URI uri = URI.create(url.replace(" ", "%20"));
            if ("file".equalsIgnoreCase(uri.getScheme()) && uri.getAuthority() == null) {
                return uri.isOpaque() ? Path.of(uri.getSchemeSpecificPart()) : Path.of(uri);
            }
        } catch (IllegalArgumentException e) {
            throw refused("it includes " + url + ", which is not the URL of a file; include the file by its path");
        }
        throw refused("it includes " + url
                + ", and nothing is included over the network; copy that file here, and include the copy");
    }

    /** A name without one of the extensions stands for the files with each of them. */
    private static List<Path> candidates(Path file) {
        return (EXTENSIONS.stream().anyMatch(file.toString()::endsWith)
                        ? Stream.of(file)
                        : EXTENSIONS.stream().map(extension -> Path.of(file + extension)))
                .filter(Files::exists)
                .toList();
    }

    private ConfigObject files(Path file) {
        count();
        List<Path> found = candidates(file);
        if (found.isEmpty()) {
            throw missing(
                    Files.exists(file) ? file + ", since its name ends in none of " + EXTENSIONS : file.toString());
        }
        ConfigObject merged = ConfigFactory.empty().root();
        for (Path each : found) {
            ConfigSyntax syntax =
                    options().setSyntaxFromFilename(each.toString()).getSyntax();
            merged = merged.withFallback(parse(each, syntax));
        }
        return merged;
    }

    private ConfigObject resource(String name, String sought) {
        count();
        try {
            return ConfigFactory.parseResourcesAnySyntax(
                            name.replaceFirst("^/", ""), options().setAllowMissing(false))
                    .root();
        } catch (ConfigException.IO e) {
            throw missing(sought);
        }
    }

    private void count() {
        if (++includes > MAX_INCLUDES) {
            throw refused("there are more than " + MAX_INCLUDES + " includes, which is the limit");
        }
    }

    /** HOCON would leave it out. But it may name the journal, and a group with other journals has forgotten all. */
    private RefusedException missing(String what) {
        return refused("an include is not found: " + what + "; create it, if need be empty, or remove the line");
    }

    private RefusedException refused(String why) {
        return new RefusedException(open.element() + ": " + why);
    }
}
