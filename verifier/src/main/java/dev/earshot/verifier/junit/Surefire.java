package dev.earshot.verifier.junit;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Maven's runner of tests, which Failsafe uses too, as the JVM of the tests sees it. */
@NullMarked
final class Surefire {
    private static final String DESCRIPTION = "/META-INF/maven/org.apache.maven.surefire/surefire-api/pom.properties";
    private static final Map<String, Integer> USES = new ConcurrentHashMap<>();
    private static final boolean LOSES_FAILURES = isRunning() && losesFailures(version());

    private Surefire() {}

    static boolean isRunning() {
        return System.getProperty("surefire.test.class.path") != null
                || System.getProperty("surefire.real.class.path") != null
                || System.getProperty("sun.java.command", "").contains("surefire.booter");
    }

    /**
     * The source to give a dynamic test, so that its failure fails the build.
     *
     * <p>Surefire 3.5.3 drops the results of tests whose source is a file. Earlier versions take all tests without a
     * source, and all of one name, for runs of one test; with reruns on, one that passes then hides one that fails. So
     * before 3.6 the source is a method, named like the test and like no other in this JVM.
     */
    static @Nullable URI source(String name, @Nullable URI wanted) {
        return LOSES_FAILURES ? uniqueMethod(name) : wanted;
    }

    static URI uniqueMethod(String name) {
        int use = USES.merge(name, 1, Integer::sum);
        try {
            return new URI("method", Surefire.class.getName(), name + (use == 1 ? "" : " [" + use + "]") + "()");
        } catch (URISyntaxException e) {
            throw new AssertionError("no URI for " + name, e);
        }
    }

    /** An unknown version is not trusted. */
    static boolean losesFailures(String version) {
        return !version.matches("[0-9]+(\\.[0-9]+)+") || Version.parse(version).compareTo(Version.parse("3.6")) < 0;
    }

    /** Empty if Surefire hides its classes from the tests. */
    private static String version() {
        Properties description = new Properties();
        try (InputStream in = Surefire.class.getResourceAsStream(DESCRIPTION)) {
            if (in != null) {
                description.load(in);
            }
            return description.getProperty("version", "");
        } catch (IOException e) {
            return "";
        }
    }
}
