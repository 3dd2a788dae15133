package dev.earshot.cli.sources;

import dev.earshot.cli.sources.SourceOutline.Extension;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the files that javac is given: the named ones, and those that may hold claims of their classes. Nothing may
 * refer to such a file, and the search for unchecked claims sees only what is compiled. Javac finds the other sources
 * that these use. The choice reads syntax trees, so the remaining files need not compile.
 */
final class CompilationUnits {
    private static final String SEQUENCE = "Sequence";

    /** A class by its simple name, and the file that declares it. */
    private record Declared(String name, SourceFile home) {}

    private final SourcePath sources;
    private final Function<SourceFile, SourceOutline> parser;
    private final Map<SourceFile, SourceOutline> outlines = new HashMap<>();
    private final Map<Path, SourceFile> units = new LinkedHashMap<>();
    private final List<SourceFile> others;

    CompilationUnits(SourcePath sources, Function<SourceFile, SourceOutline> parser) {
        this.sources = sources;
        this.parser = parser;
        this.others = sources.packages().stream()
                .flatMap(name -> sources.inPackage(name).stream())
                .filter(file ->
                        sources.named().stream().noneMatch(it -> it.className().equals(file.className())))
                .distinct()
                .toList();
    }

    List<SourceFile> choose() {
        for (SourceFile file : sources.named()) {
            units.put(
                    file.path(),
                    sources.inPackage(file.packageName()).stream()
                            .filter(it -> it.simpleName().equals(file.simpleName())
                                    && it.problem().isPresent())
                            .findFirst()
                            .orElse(file));
        }
        for (Declared subject : subjects()) {
            List<SourceFile> holders = users(subject)
                    .filter(file -> specifies(file, subject.name()))
                    .toList();
            holders.forEach(this::add);
            addUsersOfSpecifications(subject, holders);
        }
        return List.copyOf(units.values());
    }

    /** The classes of the named files that could be algorithms, with their supertypes and the parts of sequences. */
    private Set<Declared> subjects() {
        Deque<Declared> open = new ArrayDeque<>();
        sources.named()
                .forEach(file -> outline(file).extensions().stream()
                        .filter(it -> !it.subtype().isEmpty())
                        .forEach(it -> open.add(new Declared(it.subtype(), file))));
        Set<Declared> subjects = new LinkedHashSet<>();
        while (!open.isEmpty()) {
            Declared subject = open.remove();
            if (subjects.add(subject)) {
                outline(subject.home()).extensions().stream()
                        .filter(it -> it.subtype().equals(subject.name()))
                        .flatMap(it -> it.supertypeName().equals(SEQUENCE)
                                ? it.arguments().stream().skip(2)
                                : Stream.of(it.supertypeName()))
                        .flatMap(name -> resolve(name, subject.home()).stream())
                        .forEach(open::add);
            }
        }
        return subjects;
    }

    /** The classes that a file may mean by a simple name: its own, else one named like its file, else any that it sees. */
    private List<Declared> resolve(String name, SourceFile user) {
        if (outline(user).declares(name)) {
            return List.of(new Declared(name, user));
        }
        List<SourceFile> visible = Stream.concat(sources.named().stream(), others.stream())
                .filter(file -> file.unescapedText().contains(name) && canSee(user, file))
                .toList();
        boolean hasFile = visible.stream().anyMatch(file -> file.simpleName().equals(name));
        return visible.stream()
                .filter(file -> hasFile
                        ? file.simpleName().equals(name)
                        : mayDeclare(file, name) && outline(file).declares(name) && namesClassOf(user, file))
                .map(file -> new Declared(name, file))
                .toList();
    }

    private static boolean mayDeclare(SourceFile file, String name) {
        return Pattern.compile("(?:class|interface|record|enum)\\s+" + Pattern.quote(name) + "\\b")
                .matcher(file.unescapedText())
                .find();
    }

    private boolean namesClassOf(SourceFile user, SourceFile file) {
        return outline(file).topLevel().stream().anyMatch(user.unescapedText()::contains);
    }

    private static boolean canSee(SourceFile user, SourceFile file) {
        return user.packageName().equals(file.packageName())
                || (!file.packageName().isEmpty() && user.unescapedText().contains(file.packageName() + "."));
    }

    /** The files that may name the class, but for copies of its file. A folder may have hundreds, and few need be parsed. */
    private Stream<SourceFile> users(Declared type) {
        return others.stream()
                .filter(file -> file.unescapedText().contains(type.name()) && canSee(file, type.home()))
                .filter(file -> namesClassOf(file, type.home()))
                .filter(file -> !isCopy(file, type.home()));
    }

    private boolean isCopy(SourceFile file, SourceFile other) {
        return file.packageName().equals(other.packageName())
                && !Collections.disjoint(
                        outline(file).topLevel(), outline(other).topLevel());
    }

    /** Whether it gives the class to {@code Spec}, to {@code Specification}, or to a generic type that may specify it. */
    private boolean specifies(SourceFile file, String subject) {
        SourceOutline outline = outline(file);
        Pattern claims = Pattern.compile("(?:Specification|[(,][\\w.]*Spec)<" + Pattern.quote(subject) + ">");
        if (outline.hasErrors()
                && !outline.declares(subject)
                && claims.matcher(file.unescapedText().replaceAll("\\s", "")).find()) {
            // a syntax error or a stray byte can hide claims from the parser; compiling the file shows that error
            return true;
        }
        return heirs(file, subject, false).findAny().isPresent()
                || outline.genericsOf(subject).anyMatch(generic -> maySpecify(generic, file));
    }

    private boolean maySpecify(String generic, SourceFile user) {
        return generic.equals("Spec")
                || generic.equals("Specification")
                || resolve(generic, user).stream()
                        .flatMap(it -> outline(it.home()).extensions().stream()
                                .filter(extension -> extension.subtype().equals(generic)))
                        .anyMatch(it -> it.supertypeName().equals("Specification"));
    }

    /** The classes of the file that give the subject to a supertype, which may be a specification in a library. */
    private Stream<String> heirs(SourceFile file, String subject, boolean isHome) {
        return outline(file).extensions().stream()
                .filter(it -> !it.supertypeName().equals(SEQUENCE)
                        && outline(file).hasArgument(it.supertype(), subject, isHome))
                .map(Extension::subtype);
    }

    /** A file can extend or hold a specification of the subject, and name neither the subject nor {@code Spec}. */
    private void addUsersOfSpecifications(Declared subject, List<SourceFile> holders) {
        Deque<Declared> open = new ArrayDeque<>();
        Stream.concat(Stream.of(subject.home()), holders.stream())
                .forEach(file -> heirs(file, subject.name(), file.equals(subject.home()))
                        .forEach(name -> open.add(new Declared(name, file))));
        Set<Declared> seen = new LinkedHashSet<>();
        while (!open.isEmpty()) {
            Declared type = open.remove();
            if (type.name().isEmpty() || !seen.add(type)) {
                continue;
            }
            for (SourceFile user : users(type).toList()) {
                List<Declared> below = outline(user).extensions().stream()
                        .filter(it -> it.supertypeName().equals(type.name()))
                        .map(it -> new Declared(it.subtype(), user))
                        .toList();
                if (!below.isEmpty() || outline(user).hasMemberOf(type.name())) {
                    add(user);
                    open.addAll(below);
                }
            }
        }
    }

    /** Adds the file with those of its supertypes, which javac finds only if they are named like their files. */
    private void add(SourceFile file) {
        if (units.putIfAbsent(file.path(), file) == null) {
            outline(file).extensions().stream()
                    .flatMap(it -> resolve(it.supertypeName(), file).stream())
                    .map(Declared::home)
                    .filter(home -> !outline(home).topLevel().equals(Set.of(home.simpleName())))
                    .filter(home -> units.values().stream().noneMatch(unit -> isCopy(home, unit)))
                    .forEach(this::add);
        }
    }

    private SourceOutline outline(SourceFile file) {
        return outlines.computeIfAbsent(file, parser);
    }
}
