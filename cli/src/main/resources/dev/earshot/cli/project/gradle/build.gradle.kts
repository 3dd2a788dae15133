plugins {
    java
}

group = "@package@"
version = "0.1.0-SNAPSHOT"

@dependencies@

tasks.withType<JavaCompile>().configureEach {
    options.release = 17
    options.encoding = "UTF-8"
}

tasks.test {
    useJUnitPlatform()
    maxHeapSize = "2g"
    // Z3 is native code, and proofs take less CPU without the optimising compiler
    jvmArgs("--enable-native-access=ALL-UNNAMED", "@compiler@")
    // the cache of ./earshot; -Pearshot.cache= proves everything again
    systemProperty("earshot.cache", providers.gradleProperty("earshot.cache").getOrElse("user"))
    @logging@
}
