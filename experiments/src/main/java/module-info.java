/** Measures algorithms over many runs, for the command line. This module has no API. */
// the statistics libraries are automatic modules; the command line is built later
@SuppressWarnings({"requires-automatic", "module"})
open module dev.earshot.experiments {
    requires dev.earshot.runtime;
    requires HdrHistogram;
    requires de.siegmar.fastcsv;
    requires org.apache.commons.statistics.distribution;
    requires org.apache.commons.statistics.inference;
    requires org.yaml.snakeyaml;
    requires static org.jspecify;

    exports dev.earshot.experiments to
            dev.earshot.cli;
    exports dev.earshot.experiments.file to
            dev.earshot.cli;
    exports dev.earshot.experiments.latency to
            dev.earshot.cli;
    exports dev.earshot.experiments.outcome to
            dev.earshot.cli;
    exports dev.earshot.experiments.report to
            dev.earshot.cli;
    exports dev.earshot.experiments.run to
            dev.earshot.cli;
    exports dev.earshot.experiments.stall to
            dev.earshot.cli;
    exports dev.earshot.experiments.statistics to
            dev.earshot.cli;
    exports dev.earshot.experiments.tune to
            dev.earshot.cli;
    exports dev.earshot.experiments.worker to
            dev.earshot.cli;
}
