dependencies {
    // the versions of Earshot's modules and of JUnit
    implementation(platform("dev.earshot:earshot:${property("earshotVersion")}"))
    implementation("dev.earshot:earshot-specs")
    @catalogue@
    testImplementation("dev.earshot:earshot-verifier")
    testImplementation("org.junit.jupiter:junit-jupiter")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}
