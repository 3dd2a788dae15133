module voting {
    requires dev.earshot.log;
    requires dev.earshot.protocols;
    requires dev.earshot.runtime;
    requires dev.earshot.verifier;

    opens tutorial to
            dev.earshot.specs,
            dev.earshot.verifier;
}
