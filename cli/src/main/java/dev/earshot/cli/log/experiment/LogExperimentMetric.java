package dev.earshot.cli.log.experiment;

/** What a run measures. */
enum LogExperimentMetric {
    THROUGHPUT("commands per second", "commands_per_s"),
    MEDIAN("latency p50, ms", "p50_ms"),
    P99("latency p99, ms", "p99_ms"),
    LONGEST("latency max, ms", "max_ms"),
    MESSAGES("messages per command", "messages_per_command"),
    SYNCS("syncs per command", "syncs_per_command"),
    LEADERLESS("without a leader, ms", "without_leader_ms");

    final String label;
    final String column;

    LogExperimentMetric(String label, String column) {
        this.label = label;
        this.column = column;
    }
}
