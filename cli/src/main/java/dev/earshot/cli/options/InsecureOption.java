package dev.earshot.cli.options;

import picocli.CommandLine.Option;

/** Whether a group may go without TLS. */
public final class InsecureOption {
    @Option(names = "--insecure", description = "Allow addresses that are not loopback in a group without TLS.")
    public boolean allowed;
}
