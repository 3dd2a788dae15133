package dev.earshot.specs;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.earshot.specs.api.Internal;
import java.util.Map;
import java.util.TreeMap;

/** That a package has few enough files for a reader to find what is in it. */
public final class PackageSize extends ArchCondition<JavaClass> {
    private final int most;
    private final Map<String, Integer> files = new TreeMap<>();

    private PackageSize(int most) {
        super("stand in packages of at most " + most + " files");
        this.most = most;
    }

    /**
     * At most so many files. Not counted: {@code package-info}, deprecated types, and the internal types beside an API,
     * whose own types cannot move to make room.
     */
    public static PackageSize atMost(int files) {
        return new PackageSize(files);
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        if (type.isTopLevelClass()
                && !type.getSimpleName().equals("package-info")
                && !type.isAnnotatedWith(Deprecated.class)
                && !type.isAnnotatedWith(Internal.class)) {
            files.merge(type.getPackageName(), 1, Integer::sum);
        }
    }

    @Override
    public void finish(ConditionEvents events) {
        files.forEach((name, count) -> {
            if (count > most) {
                events.add(SimpleConditionEvent.violated(name, name + " has " + count + " files"));
            }
        });
    }
}
