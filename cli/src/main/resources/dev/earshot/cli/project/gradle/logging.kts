// shows what is proved, and of a failure the counterexample and the command that replays it
testLogging.showStandardStreams = true
testLogging.setExceptionFormat("full")
