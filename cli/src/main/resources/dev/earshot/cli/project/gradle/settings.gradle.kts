rootProject.name = "@artifact@"

dependencyResolutionManagement {
    @repositories@
}
