package dev.earshot.verifier.bytecode.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Golden;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Suggestions;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The table is tested row by row, covers Earshot's own types, and is what the manual lists. */
@NullMarked
class LibraryMethodTableTest {
    private static final Pattern LISTED = Pattern.compile("(?s)(<!-- begin: library -->\n).*(<!-- end: library -->)");

    private static final Map<LibraryMethodTrait, String> NOTES = Map.of(
            LibraryMethodTrait.CHANGES, "changes",
            LibraryMethodTrait.VIEW, "view",
            LibraryMethodTrait.ORDER, "order",
            LibraryMethodTrait.VARIES, "not in constants",
            LibraryMethodTrait.OPEN, "not in inspected outputs");

    /** A method as its row names it. */
    private record Entry(LibraryMethodRow row, String method) {}

    @Tag("medium")
    @Test
    void every_method_of_every_row_is_used_by_a_program_that_is_accepted_and_right(@TempDir Path directory)
            throws Exception {
        List<LibraryUseProgram> programs = LibraryUse.all().stream()
                .flatMap(use -> LibraryUseProgram.places(use).stream()
                        .limit(use.home().equals("unread") ? 3 : 1)
                        .map(place -> new LibraryUseProgram(use, SampleElementType.INTEGER, place)))
                .toList();

        List<LibraryUseRunner.Outcome> outcomes = LibraryUseRunner.of(programs, directory);

        assertThat(LibraryUseRunner.faults(outcomes)).isEmpty();
        Set<Entry> tested = new HashSet<>(called(directory, "K|One"));
        for (LibraryUseRunner.Outcome each : outcomes) {
            boolean isUnread = each.program().use().home().equals("unread");
            if (isUnread && each.program().place() == LibraryUseProgram.Place.UPDATE) {
                assertThat(each.refusals()).as(each.program().toString()).isNotEmpty();
            } else if (each.refusals().isEmpty()) {
                called(directory, each.name() + "(\\$.*)?").stream()
                        .filter(entry -> entry.row.is(LibraryMethodTrait.UNREAD) == isUnread)
                        .forEach(tested::add);
            }
        }
        assertThat(LibraryMethodLookup.ROWS.stream()
                        .flatMap(row -> row.methods().stream().map(method -> new Entry(row, method)))
                        .filter(entry -> !tested.contains(entry))
                        .map(entry -> entry.row.owners() + " " + entry.method))
                .as("methods that need a line in library/uses.txt")
                .isEmpty();
    }

    private static List<Entry> called(Path directory, String classes) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(
                            each -> String.valueOf(each.getFileName()).matches("(" + classes + ")[.]class"))
                    .toList()) {
                ClassNode type = new ClassNode();
                new ClassReader(Files.readAllBytes(file)).accept(type, 0);
                type.methods.forEach(method -> method.instructions.forEach(each -> entries.addAll(called(each))));
            }
        }
        return entries;
    }

    private static List<Entry> called(AbstractInsnNode instruction) {
        if (instruction instanceof InvokeDynamicInsnNode lambda
                && lambda.bsmArgs.length > 1
                && lambda.bsmArgs[1] instanceof Handle handle) {
            return called(
                    handle.getOwner(), handle.getName(), handle.getDesc(), handle.getTag() == Opcodes.H_INVOKESTATIC);
        }
        return instruction instanceof MethodInsnNode call
                ? called(call.owner, call.name, call.desc, call.getOpcode() == Opcodes.INVOKESTATIC)
                : List.of();
    }

    /** A method that a program inherits is one of {@code RoundProcess}. */
    private static List<Entry> called(String owner, String name, String descriptor, boolean isStatic) {
        Class<?> type = owner.matches("(java|dev)/.*")
                ? ClassFiles.load(owner, LibraryMethodTableTest.class)
                : owner.equals("K") ? Enum.class : owner.matches("P\\d+") ? RoundProcess.class : Void.class;
        String method = name.replace("<init>", "new");
        String overload = Stream.of(Type.getArgumentTypes(descriptor))
                .map(ClassFiles::simpleName)
                .collect(Collectors.joining(",", method + "(", ")"));
        return LibraryMethodLookup.row(type, name, descriptor, isStatic).stream()
                .map(row -> new Entry(row, row.methods().contains(overload) ? overload : method))
                .toList();
    }

    @Test
    void every_public_method_of_mailboxes_and_processes_is_read_or_refused_with_advice() {
        List<String> refusals = Stream.of(
                        Mailbox.class, PidSet.class, Pid.class, PidMap.class, Outbox.class, Global.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .filter(method -> LibraryMethodLookup.row(method)
                        .filter(row -> !row.is(LibraryMethodTrait.UNREAD))
                        .isEmpty())
                .map(method -> Suggestions.unknown(method.getDeclaringClass(), method.getName())
                                .getMessage() + "\n")
                .sorted()
                .toList();

        assertThat(refusals).allSatisfy(refusal -> assertThat(refusal).contains("; use "));
        Golden.assertSame("refusals/own-types.txt", String.join("", refusals));
    }

    @Test
    void a_class_is_not_admitted_for_its_name_or_for_a_static_method_or_constructor_of_its_supertype() {
        assertThat(LibraryMethodLookup.row(
                        java.lang.reflect.Array.class, "get", "(Ljava/lang/Object;I)Ljava/lang/Object;", true))
                .isEmpty();
        assertThat(LibraryMethodLookup.row(java.util.concurrent.Future.class, "get", "()Ljava/lang/Object;", false))
                .isEmpty();
        assertThat(LibraryMethodLookup.row(
                        EnumSet.class, "copyOf", "(Ljava/util/Collection;)Ljava/util/EnumSet;", true))
                .isEmpty();
        assertThat(LibraryMethodLookup.row(Random.class, "<init>", "()V", false))
                .isEmpty();
        assertThat(LibraryMethodLookup.row(TreeSet.class, "<init>", "(Ljava/util/Comparator;)V", false))
                .isEmpty();
    }

    @Test
    void the_manual_lists_the_table() throws IOException {
        Path page = Path.of("..", "docs", "reference", "library-methods.md");
        String list = "\n" + list(false) + "\nOnly [inspected code](#constants-and-inspected-code) may call these:\n\n"
                + list(true) + "\n";
        String expected =
                LISTED.matcher(Files.readString(page)).replaceFirst("$1" + Matcher.quoteReplacement(list) + "$2");
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(page, expected);
        }

        assertThat(Files.readString(page))
                .as("-Dgolden.update=true rewrites the list")
                .contains(list)
                .isEqualTo(expected);
    }

    /** A line for the rows of the same classes. */
    private static String list(boolean isUnread) {
        Map<String, Map<String, String>> byOwners = new LinkedHashMap<>();
        for (LibraryMethodRow row : LibraryMethodLookup.ROWS) {
            if (row.is(LibraryMethodTrait.UNREAD) == isUnread) {
                String notes = row.traits().stream()
                        .filter(NOTES::containsKey)
                        .map(NOTES::get)
                        .collect(Collectors.joining(", "));
                byOwners.computeIfAbsent(
                                "`" + String.join("`, `", row.owners()).replace("function", "java.util.function") + "`",
                                owners -> new LinkedHashMap<>())
                        .merge(notes, String.join(" ", row.methods()), (old, more) -> old + " " + more);
            }
        }
        StringBuilder text = new StringBuilder("| class | methods |\n|---|---|\n");
        byOwners.forEach((owners, byNotes) -> text.append(byNotes.entrySet().stream()
                .map(each -> "`" + each.getValue() + "`" + (each.getKey().isEmpty() ? "" : " (" + each.getKey() + ")"))
                .collect(Collectors.joining("; ", "| " + owners + " | ", " |\n"))));
        return text.toString();
    }
}
