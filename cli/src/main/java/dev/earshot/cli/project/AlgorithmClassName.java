package dev.earshot.cli.project;

import dev.earshot.cli.console.InputException;
import dev.earshot.protocols.Catalog;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The package and the class name of a new project's algorithm, both valid. */
@NullMarked
record AlgorithmClassName(String packageName, String className) {
    /** Leaves room in a file name of 255 bytes for the names of nested classes. */
    private static final int LONGEST = 100;

    private static final Pattern PACKAGE = Pattern.compile("[a-z][a-z0-9_]*+(\\.[a-z][a-z0-9_]*+)*+");
    private static final Pattern CLASS = Pattern.compile("[A-Z][A-Za-z0-9_]*");
    private static final Set<String> KEYWORDS = Set.of("""
            abstract assert boolean break byte case catch char class const continue default do double else enum extends
            false final finally float for goto if implements import instanceof int interface long native new null
            package private protected public return short static strictfp super switch synchronized this throw throws
            transient true try void volatile while""".split("\\s"));

    AlgorithmClassName {
        checkPackage(packageName);
        checkClass(className);
    }

    /** The file of a class of the package, in the sources of this kind: main or test. */
    String file(String kind, String type) {
        return "src/" + kind + "/java/" + folder() + "/" + type + ".java";
    }

    String folder() {
        return packageName.replace('.', '/');
    }

    private static void checkPackage(String name) {
        if (!PACKAGE.matcher(name).matches()) {
            throw new InputException("--package is '" + name
                    + "', which is not a package name; expected lower-case words separated by dots, such as"
                    + " org.example");
        }
        for (String word : name.split("\\.")) {
            if (KEYWORDS.contains(word)) {
                throw new InputException("--package is '" + name + "', but " + word
                        + " is a keyword of Java; choose another word, such as " + word + "_");
            }
        }
        if ((name + ".").startsWith("java.")) {
            throw new InputException("--package is '" + name
                    + "', but only the JDK may have classes under java; choose another, such as org.example");
        }
    }

    private static void checkClass(String name) {
        if (KEYWORDS.contains(name)) {
            throw new InputException("--name is '" + name + "', a keyword of Java; choose a name such as FastVoting");
        }
        if (name.length() > LONGEST || !CLASS.matcher(name).matches()) {
            throw new InputException("--name is '" + name
                    + "', which is not a class name; expected a capital and then letters, digits or _, at most "
                    + LONGEST + " in all and in ASCII, as in FastVoting");
        }
        Catalog.find(name).ifPresent(entry -> {
            throw new InputException("--name is '" + name + "', like " + entry.name() + " of the catalogue, so a"
                    + " command without --classpath would verify that and not yours; choose another, such as My"
                    + entry.name());
        });
    }
}
