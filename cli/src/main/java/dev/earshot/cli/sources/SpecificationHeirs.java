package dev.earshot.cli.sources;

import dev.earshot.cli.sources.ClassHeader.TypeName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the concrete classes of a package whose supertypes resolve to {@code Specification<Subject>}. It reads syntax
 * trees, so the other files of the package need not compile.
 */
final class SpecificationHeirs {
    private record Declared(SourceFile file, ClassHeader header) {}

    private final SourceFile home;
    private final String subject;
    private final List<SourceFile> files;
    private final SourcePath sources;
    private final Function<SourceFile, SourceOutline> outlines;
    private final Map<String, List<Declared>> declarations = new HashMap<>();

    /**
     * @param home the file that declares the subject
     * @param files those of the package
     */
    SpecificationHeirs(
            SourceFile home,
            String subject,
            List<SourceFile> files,
            SourcePath sources,
            Function<SourceFile, SourceOutline> outlines) {
        this.home = home;
        this.subject = subject;
        this.files = files;
        this.sources = sources;
        this.outlines = outlines;
    }

    /** The files of these classes and of the supertypes on the way, which javac finds only if named like their files. */
    Set<SourceFile> files() {
        Set<SourceFile> found = new LinkedHashSet<>();
        // few of the files need be parsed: an heir names the subject, or a class that specifies it
        Set<String> names = new HashSet<>(Set.of(subject));
        Deque<String> open = new ArrayDeque<>(names);
        while (!open.isEmpty()) {
            String name = open.remove();
            for (Declared type : files.stream()
                    .filter(file -> file.unescapedText().contains(name))
                    .flatMap(this::classesOf)
                    .toList()) {
                List<Declared> way = new ArrayList<>();
                if (specifies(type, boundedBySubject(type), way)) {
                    if (type.header().isConcrete()) {
                        way.forEach(it -> found.add(it.file()));
                    }
                    if (names.add(type.header().outermost())) {
                        open.add(type.header().outermost());
                    }
                }
            }
        }
        return found;
    }

    private List<Boolean> boundedBySubject(Declared type) {
        return type.header().variables().stream()
                .map(variable -> variable.bounds().stream().anyMatch(bound -> namesSubject(bound, type.file())))
                .toList();
    }

    /**
     * @param arguments for each type variable of the class, whether it stands for the subject
     * @param way the classes below this one; if the answer is true, extended by those up to {@code Specification}
     */
    private boolean specifies(Declared type, List<Boolean> arguments, List<Declared> way) {
        if (way.contains(type)) {
            return false;
        }
        way.add(type);
        List<String> variables = type.header().variables().stream()
                .map(ClassHeader.Variable::name)
                .toList();
        for (TypeName parent : type.header().supertypes()) {
            List<Boolean> passed = new ArrayList<>();
            for (TypeName argument : parent.arguments()) {
                int index = variables.indexOf(argument.name());
                passed.add(
                        index < 0
                                ? namesSubject(argument, type.file())
                                : index < arguments.size() && arguments.get(index));
            }
            if (parent.name().equals("Specification")
                    ? passed.contains(true)
                    : candidates(parent, type.file(), passed.contains(true))
                            .anyMatch(it -> specifies(it, passed, way))) {
                return true;
            }
        }
        way.remove(type);
        return false;
    }

    private boolean namesSubject(TypeName type, SourceFile user) {
        return type.name().equals(subject)
                && (user.equals(home)
                        || classesOf(user)
                                .map(Declared::header)
                                .noneMatch(own -> own.name().equals(subject)
                                        && (type.qualifier().isEmpty()
                                                || own.outermost().equals(subject))));
    }

    /**
     * The classes that a file may mean by the name: its own, and those whose top-level class it mentions. Telling them apart
     * takes a compiler, and a wrong guess only has one more file compiled.
     *
     * @param mayBeForeign whether the packages that the file names are searched too
     */
    private Stream<Declared> candidates(TypeName type, SourceFile user, boolean mayBeForeign) {
        Stream<Declared> foreign = outlines.apply(user).packages().stream()
                .filter(name -> mayBeForeign)
                .flatMap(name -> declarationsOf(type.name(), sources.inPackage(name)).stream());
        List<Declared> near = user.packageName().equals(home.packageName())
                ? declarations.computeIfAbsent(type.name(), name -> declarationsOf(name, files))
                : declarationsOf(type.name(), sources.inPackage(user.packageName()));
        return Stream.concat(
                        classesOf(user).filter(it -> it.header().name().equals(type.name())),
                        Stream.concat(near.stream(), foreign))
                .filter(it -> user.unescapedText().contains(it.header().outermost()))
                .distinct();
    }

    /** Among copies, javac takes the one that is named like its file. */
    private List<Declared> declarationsOf(String name, Collection<SourceFile> among) {
        Pattern declaration = Pattern.compile("(?:class|interface)\\s+" + Pattern.quote(name));
        return among.stream()
                .filter(file -> file.simpleName().equals(name)
                        || declaration.matcher(file.unescapedText()).find())
                .flatMap(this::classesOf)
                .filter(it -> it.header().name().equals(name))
                .sorted(Comparator.comparing(
                        it -> !it.file().simpleName().equals(it.header().outermost())))
                .toList();
    }

    private Stream<Declared> classesOf(SourceFile file) {
        return outlines.apply(file).headers().stream().map(header -> new Declared(file, header));
    }
}
