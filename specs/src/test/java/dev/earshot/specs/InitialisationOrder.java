package dev.earshot.specs;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.HashSet;
import java.util.Set;

/**
 * That no static initialiser uses a subtype of its class. A subtype waits for its superclass, and for each interface
 * with default methods (JLS 12.4.2). So two threads that begin at both ends wait for ever, and only in a fresh JVM.
 */
public final class InitialisationOrder extends ArchCondition<JavaClass> {
    /** The condition. */
    public InitialisationOrder() {
        super("not use their subtypes while they are initialised");
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        boolean isAwaited = !type.isInterface()
                || type.getMethods().stream()
                        .map(JavaCodeUnit::getModifiers)
                        .anyMatch(it -> !it.contains(JavaModifier.ABSTRACT) && !it.contains(JavaModifier.STATIC));
        // the bodies of an enum's constants can only be reached through the enum
        if (isAwaited && !type.isEnum()) {
            type.getStaticInitializer().ifPresent(code -> follow(type, code, new HashSet<>(), events));
        }
    }

    private static void follow(JavaClass type, JavaCodeUnit code, Set<JavaCodeUnit> seen, ConditionEvents events) {
        if (!seen.add(code)) {
            return;
        }
        for (JavaAccess<?> access : code.getAccessesFromSelf()) {
            if (type.getAllSubclasses().contains(access.getTargetOwner())) {
                events.add(SimpleConditionEvent.violated(type, type.getName() + ": " + access.getDescription()));
            } else if (access instanceof JavaCodeUnitAccess<?> call
                    && call.getTargetOwner().getPackageName().startsWith("dev.earshot")) {
                call.getTarget().resolveMember().ifPresent(called -> follow(type, called, seen, events));
            }
        }
    }
}
