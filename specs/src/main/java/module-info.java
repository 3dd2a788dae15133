/**
 * What an algorithm is and what it claims, with its reference semantics. Start at {@link dev.earshot.specs}.
 *
 * <p>A module with algorithms opens their package to this one, which reads and sets their state fields.
 */
// the qualified exports name modules that are built later; users need not have JSpecify
@SuppressWarnings({"module", "exports"})
open module dev.earshot.specs {
    requires com.fasterxml.jackson.core;
    requires java.logging;
    requires jdk.unsupported;
    requires static ch.qos.logback.classic;
    requires static ch.qos.logback.core;
    requires static org.jspecify;
    requires static org.slf4j;

    uses dev.earshot.specs.engine.values.FieldLines;

    exports dev.earshot.specs;
    exports dev.earshot.specs.heardof;
    exports dev.earshot.specs.itf;
    exports dev.earshot.specs.lockstep;
    exports dev.earshot.specs.sampling;
    exports dev.earshot.specs.sequence;
    exports dev.earshot.specs.slots;
    exports dev.earshot.specs.api to
            dev.earshot.log,
            dev.earshot.protocols,
            dev.earshot.runtime,
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.copies to
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.encoding to
            dev.earshot.cli,
            dev.earshot.runtime,
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.loading to
            dev.earshot.cli,
            dev.earshot.experiments,
            dev.earshot.runtime,
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.output to
            dev.earshot.cli,
            dev.earshot.runtime,
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.parts to
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.plumbing to
            dev.earshot.cli,
            dev.earshot.experiments,
            dev.earshot.log,
            dev.earshot.runtime,
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.types to
            dev.earshot.cli,
            dev.earshot.log,
            dev.earshot.runtime,
            dev.earshot.verifier;
    exports dev.earshot.specs.engine.values to
            dev.earshot.cli,
            dev.earshot.runtime,
            dev.earshot.verifier;
}
