package dev.earshot.specs;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.earshot.specs.api.RecordAttachment;
import java.util.AbstractList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HiddenDataTest {
    abstract static class Carrying extends AbstractList<String> {}

    interface Attaching {
        static List<String> names() {
            return RecordAttachment.attach(List.of("a"), 1);
        }
    }

    @Tag("medium")
    @Test
    void a_new_list_and_a_new_use_of_attachments_are_found() {
        var planted = new ClassFileImporter().importClasses(Carrying.class, Attaching.class);

        assertThat(classes()
                        .should(new HiddenData(Set.of(), Set.of()))
                        .evaluate(planted)
                        .getFailureReport()
                        .getDetails())
                .containsExactlyInAnyOrder(
                        "HiddenDataTest$Carrying is a list; give its data a field of its owner",
                        "HiddenDataTest$Attaching uses an attachment; use the internal model");
    }
}
