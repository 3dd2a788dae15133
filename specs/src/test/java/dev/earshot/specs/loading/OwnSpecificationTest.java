package dev.earshot.specs.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Specification;
import org.junit.jupiter.api.Test;

/** Claims that are not looked for are not passed over in silence. */
class OwnSpecificationTest {
    abstract static class Itself implements Specification<Itself> {}

    abstract static class Both implements Specification<Both> {
        abstract static class Claims implements Specification<Both> {}
    }

    @Test
    void a_process_that_is_its_only_specification_is_told_to_nest_it() {
        assertThat(Specifications.leftOut(Itself.class))
                .singleElement()
                .asString()
                .contains("Itself", "nested class");
        assertThat(Specifications.leftOut(Both.class)).isEmpty();
        assertThat(Specifications.leftOut(Object.class)).isEmpty();
    }
}
