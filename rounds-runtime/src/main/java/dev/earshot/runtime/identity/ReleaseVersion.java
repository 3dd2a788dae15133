package dev.earshot.runtime.identity;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/** The release of this Earshot, as journals and greetings name it. It is only shown, and never compared. */
@NullMarked
public final class ReleaseVersion {
    /** Such as {@code 0.2.0}. */
    public static final String OWN = read();

    private ReleaseVersion() {}

    /** Maven's descriptor, unlike the manifest, stays Earshot's when a user merges jars. */
    private static String read() {
        Properties descriptor = new Properties();
        try (InputStream in = ReleaseVersion.class.getResourceAsStream(
                "/META-INF/maven/dev.earshot/earshot-rounds-runtime/pom.properties")) {
            if (in != null) {
                descriptor.load(in);
            }
        } catch (IOException e) {
            return "unknown";
        }
        return descriptor.getProperty("version", "unpackaged");
    }
}
