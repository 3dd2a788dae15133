repositories {
    // Earshot's artifacts are in the project
    exclusiveContent {
        forRepository { maven { url = uri("$rootDir/.earshot/repository") } }
        filter { includeGroup("dev.earshot") }
    }
    mavenCentral()
}
