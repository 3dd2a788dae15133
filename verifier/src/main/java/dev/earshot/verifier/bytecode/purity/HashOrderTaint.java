package dev.earshot.verifier.bytecode.purity;

import static dev.earshot.verifier.bytecode.purity.ReproducibilityRules.changing;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.library.LibraryMethodRow;
import dev.earshot.verifier.bytecode.library.LibraryMethodTrait;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Keeps the order of hash tables, which differs between runs, out of constants. A table is followed for one instruction:
 * into a field of its type, or into a copy that ignores its order. Once one goes anywhere else, any collection may be a
 * table unless its type says otherwise.
 */
@NullMarked
final class HashOrderTaint {
    private static final Pattern COLLECTION = Pattern.compile("Ljava/(lang/Iterable|util/(Collection|Set|Map));");
    private static final Pattern TABLE = Pattern.compile("Ljava/util/(Hash)?(Set|Map);");
    private static final Pattern ORDERED =
            Pattern.compile(".*(List|Queue|Deque|Mailbox|PidSet)|(Sorted|Enum|Linked).*");

    /** The calls that depend on the order of a collection whose type does not rule out a table. */
    private final Map<Site, MethodInsnNode> doubtful = new LinkedHashMap<>();
    /** Where a collection is first copied into a sorted one, which keeps the first of the keys that tie. */
    private @Nullable Site sorted;
    /** Where a table first goes elsewhere. */
    private @Nullable Site loose;

    /** Looks at a call that has this row. A method reference has no instructions around it. */
    void called(LibraryMethodRow row, Class<?> owner, MethodInsnNode call, Site site) {
        List<String> parameters = Stream.of(Type.getArgumentTypes(call.desc))
                .map(Type::getDescriptor)
                .toList();
        if (row.is(LibraryMethodTrait.ORDER)
                && (!isOrdered(owner)
                        || COLLECTION.matcher(parameters.toString()).find())) {
            References flow = new References(site.code());
            boolean isOfLast = parameters.isEmpty()
                    || COLLECTION.matcher(parameters.get(parameters.size() - 1)).matches();
            if (!isOfLast || !isOrdered(flow.pushed(flow.before(call)))) {
                doubtful.putIfAbsent(site, call);
            }
        }
        if (sorted == null && call.name.equals("<init>") && owner.getName().contains("Tree") && !parameters.isEmpty()) {
            sorted = site;
        }
        boolean isEmpty = call.name.equals("of") && parameters.isEmpty();
        if (row.is(LibraryMethodTrait.HASHES) && !isEmpty && !(row.is(LibraryMethodTrait.VIEW) && isOrdered(owner))) {
            follow(call, site);
        }
    }

    void read(FieldInsnNode field, Site site) {
        if (TABLE.matcher(field.desc).matches()) {
            follow(field, site);
        }
    }

    private void follow(AbstractInsnNode table, Site site) {
        AbstractInsnNode next = References.after(table);
        boolean isStored = next instanceof FieldInsnNode field
                && (field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC)
                && TABLE.matcher(field.desc).matches();
        boolean isCopied = next instanceof MethodInsnNode copy
                && (copy.owner + "." + copy.name).matches("java/util/((Hash|Tree)(Set|Map).<init>|(Set|Map).copyOf)");
        if (!isStored && !isCopied && loose == null) {
            loose = site;
        }
    }

    private static boolean isOrdered(Class<?> type) {
        return ClassFiles.above(type).stream()
                .anyMatch(each -> LibraryMethodLookup.covers(each)
                        && ORDERED.matcher(each.getSimpleName()).matches());
    }

    /** Refuses what a table may influence. The code makes objects of these classes, which may be keys. */
    void requireHarmless(ClassFiles files, Set<Class<?>> made, Refusals refusals) {
        boolean mayTie = made.stream()
                .anyMatch(type -> Comparable.class.isAssignableFrom(type) && !Enum.class.isAssignableFrom(type));
        if (sorted != null && mayTie) {
            refusals.add(sorted, changing("a sorted copy with a custom compareTo", "new"));
        }
        if (loose == null) {
            return;
        }
        doubtful.forEach((site, call) -> refusals.add(
                site,
                "the initialiser of a constant iterates over what may be a hash table, whose order can"
                        + " differ between runs; use a List or a TreeSet, and declare it as one",
                call.name.replace("<init>", "new")));
        for (Class<?> type : made) {
            if (Receivers.keyMethods(files, type).stream().anyMatch(code -> !code.isOfRecord())) {
                refusals.add(loose, changing("a hash table with the equals or hashCode of " + type.getSimpleName()));
            }
        }
    }
}
