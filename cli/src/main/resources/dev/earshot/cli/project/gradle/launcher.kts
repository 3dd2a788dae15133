// Resolves the class path of the script earshot. It is no part of the project's build.
plugins {
    java
}

repositories {
    exclusiveContent {
        forRepository { maven { url = uri("repository") } }
        filter { includeGroup("dev.earshot") }
    }
    mavenCentral()
}

dependencies {
    runtimeOnly(enforcedPlatform("dev.earshot:earshot-parent:@version@"))
    runtimeOnly("dev.earshot:earshot-cli")
}

tasks.register("classpath") {
    val jars: FileCollection = configurations.runtimeClasspath.get()
    val list = file("target/classpath")
    doLast {
        list.parentFile.mkdirs()
        list.writeText(jars.asPath)
    }
}

// for earshot.cmd
tasks.register<Sync>("libraries") {
    from(configurations.runtimeClasspath)
    into("target/lib-@version@")
}
