package dev.earshot.cli.sources;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Chooses the files that javac is given: the named ones, and the files of their packages that specify their classes.
 * Nothing may refer to such a file, and its claims would then be left out without a word. Javac finds the other sources
 * that these use.
 */
final class CompilationUnits {
    private final SourcePath sources;
    private final Function<SourceFile, SourceOutline> parser;
    private final Map<SourceFile, SourceOutline> outlines = new HashMap<>();

    CompilationUnits(SourcePath sources, Function<SourceFile, SourceOutline> parser) {
        this.sources = sources;
        this.parser = parser;
    }

    List<SourceFile> choose() {
        Map<Path, SourceFile> units = new LinkedHashMap<>();
        for (SourceFile file : sources.named()) {
            units.put(file.path(), file);
            Collection<SourceFile> siblings = sources.inPackage(file.packageName());
            Map<String, SourceFile> subjects = subjects(file, siblings);
            List<SourceFile> files = new ArrayList<>(List.of(file));
            for (SourceFile sibling : siblings) {
                if (sibling.simpleName().equals(file.simpleName())) {
                    if (sibling.problem().isPresent()) {
                        units.put(file.path(), sibling);
                    }
                } else {
                    files.add(sibling);
                    if (subjects.keySet().stream().anyMatch(subject -> specifies(sibling, subject))) {
                        units.put(sibling.path(), sibling);
                    }
                }
            }
            subjects.forEach((subject, home) -> new SpecificationHeirs(home, subject, files, sources, this::outline)
                    .files()
                    .forEach(heir -> units.putIfAbsent(heir.path(), heir)));
        }
        return List.copyOf(units.values());
    }

    /** The classes of the file that could be protocols, and those in the package whose claims they could inherit, with their files. */
    private Map<String, SourceFile> subjects(SourceFile file, Collection<SourceFile> siblings) {
        Map<String, SourceFile> subjects = new TreeMap<>();
        outline(file).concreteSubclasses().forEach(name -> subjects.put(name, file));
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(outline(file).superclasses());
        while (!open.isEmpty()) {
            String name = open.remove();
            for (SourceFile sibling : siblings) {
                if (sibling.simpleName().equals(name) && seen.add(name)) {
                    if (outline(sibling).concreteSubclasses().contains(name)) {
                        subjects.putIfAbsent(name, sibling);
                    }
                    open.addAll(outline(sibling).superclasses());
                }
            }
        }
        return subjects;
    }

    private boolean specifies(SourceFile sibling, String subject) {
        // a folder may have hundreds of algorithms, and few of them need be parsed
        String text = sibling.unescapedText();
        if (!text.contains(subject) || !text.contains("Spec")) {
            return false;
        }
        SourceOutline outline = outline(sibling);
        if (outline.specifies(subject)) {
            return true;
        }
        // a syntax error or a stray byte can hide claims from the parser; compiling the file shows that error
        return outline.hasErrors()
                && !outline.declares(subject)
                && text.replaceAll("\\s", "").contains("Specification<" + subject + ">");
    }

    private SourceOutline outline(SourceFile file) {
        return outlines.computeIfAbsent(file, parser);
    }
}
