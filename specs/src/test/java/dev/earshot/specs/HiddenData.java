package dev.earshot.specs;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.earshot.specs.api.RecordAttachment;
import java.util.List;
import java.util.Set;

/** That no class lets data ride in a list, where {@code equals} ignores it and a copy drops it. */
public final class HiddenData extends ArchCondition<JavaClass> {
    private final Set<String> lists;
    private final Set<String> conversions;

    /**
     * @param lists the classes that only compute or pack their elements, without their package
     * @param conversions the classes that convert to and from released types, which may use {@link RecordAttachment}
     */
    public HiddenData(Set<String> lists, Set<String> conversions) {
        super("keep their data in fields");
        this.lists = lists;
        this.conversions = conversions;
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        String name = type.getName().substring(type.getPackageName().length() + 1);
        if (type.isAssignableTo(List.class) && !lists.contains(name)) {
            events.add(SimpleConditionEvent.violated(type, name + " is a list; give its data a field of its owner"));
        }
        if (!conversions.contains(name)
                && type.getAccessesFromSelf().stream()
                        .anyMatch(it -> it.getTargetOwner().isEquivalentTo(RecordAttachment.class))) {
            events.add(SimpleConditionEvent.violated(type, name + " uses an attachment; use the internal model"));
        }
    }
}
