/**
 * Proves, refutes and explores the claims of algorithms. Start at {@link dev.earshot.verifier.junit} for tests, and at
 * {@link dev.earshot.verifier} for programs.
 *
 * <p>A module with algorithms opens their package to this one and to {@code dev.earshot.specs}.
 */
// the command line is built later; users need not have JSpecify or JUnit
@SuppressWarnings({"module", "exports"})
open module dev.earshot.verifier {
    requires transitive dev.earshot.specs;
    requires com.fasterxml.jackson.core;
    requires java.compiler;
    requires java.logging;
    requires java.management;
    requires org.objectweb.asm;
    requires org.objectweb.asm.tree;
    requires tools.aqua.turnkey.support;
    requires tools.aqua.turnkey.z3;
    requires static org.jspecify;
    requires static org.junit.jupiter.api;

    exports dev.earshot.verifier;
    exports dev.earshot.verifier.bytecode;
    exports dev.earshot.verifier.explore;
    exports dev.earshot.verifier.explore.answer;
    exports dev.earshot.verifier.explore.question;
    exports dev.earshot.verifier.junit;
    exports dev.earshot.verifier.report;
    exports dev.earshot.verifier.store;
    exports dev.earshot.verifier.verdict;
    exports dev.earshot.verifier.bytecode.classes to
            dev.earshot.cli;
    exports dev.earshot.verifier.bytecode.constructors to
            dev.earshot.cli;
    exports dev.earshot.verifier.bytecode.order to
            dev.earshot.cli;
    exports dev.earshot.verifier.evidence to
            dev.earshot.cli;
    exports dev.earshot.verifier.explore.search to
            dev.earshot.cli;
    exports dev.earshot.verifier.explore.termination to
            dev.earshot.cli;
    exports dev.earshot.verifier.pipeline.pasting to
            dev.earshot.cli;
    exports dev.earshot.verifier.pipeline.setup to
            dev.earshot.cli;
    exports dev.earshot.verifier.prove.cache to
            dev.earshot.cli;
    exports dev.earshot.verifier.prove.smt to
            dev.earshot.cli;
    exports dev.earshot.verifier.refute to
            dev.earshot.cli;
    exports dev.earshot.verifier.report.diagram to
            dev.earshot.cli;
    exports dev.earshot.verifier.report.launch to
            dev.earshot.cli;
    exports dev.earshot.verifier.tla to
            dev.earshot.cli;
    exports dev.earshot.verifier.variation to
            dev.earshot.cli;
    exports dev.earshot.verifier.variation.thresholds to
            dev.earshot.cli;
    exports dev.earshot.verifier.verdict.account to
            dev.earshot.cli;
    exports dev.earshot.verifier.verdict.attempts to
            dev.earshot.cli;
    exports dev.earshot.verifier.verdict.parameters to
            dev.earshot.cli;

    provides dev.earshot.specs.engine.values.FieldLines with
            dev.earshot.verifier.bytecode.classes.FieldLineLocator;
}
