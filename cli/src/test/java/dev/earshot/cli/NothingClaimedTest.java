package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Definedness and premises are no claims of the author. */
class NothingClaimedTest {
    @TempDir
    Path folder;

    private Ran earshot(String line) {
        return Ran.in(folder, (line + " --classpath classes").split(" "));
    }

    private static String stating(String statements) {
        return PlantedClaim.ALGORITHM.replace(
                "/*INSIDE*/",
                "static class Claims implements Specification<Toy> { public void specify(Spec<Toy> spec) { "
                        + statements + " } }");
    }

    @Tag("medium")
    @Test
    void a_forgotten_interface_is_pointed_at() throws IOException {
        String source = Files.readString(Repository.root().resolve("docs/examples/tutorial/MajorityVote.java"));
        Javac.compiled(
                folder,
                "tutorial.MajorityVote",
                source.replace("implements Specification<MajorityVote>", "").replace("@Override", ""));

        Ran ran = earshot("verify MajorityVote --cases 20");

        assertThat(ran.out())
                .contains("NOTHING CLAIMED  MajorityVote has no claims, so nothing was verified;"
                        + " tutorial.MajorityVote.Claims.specify (MajorityVote.java:")
                .contains(") has stated nothing; in a static class in MajorityVote that implements"
                        + " Specification<MajorityVote>, either call it or leave it out with"
                        + " spec.leaveOut(\"tutorial.MajorityVote.Claims.specify\")\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void premises_alone_can_be_run_but_not_verified() throws IOException {
        Javac.compiled(folder, "Toy", stating("spec.assume(dev.earshot.specs.heardof.PerRound.noSplit());"));

        Ran verified = earshot("verify Toy --cases 20");
        Ran simulated = earshot("simulate Toy -P k=1 --n 2 --synchronous");

        assertThat(verified.out()).contains("NOTHING CLAIMED", "premises do not count");
        assertThat(verified.exit()).isEqualTo(3);
        assertThat(simulated.both()).contains("Toy has no claims, so nothing was checked");
        assertThat(simulated.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void definedness_alone_is_asked_for_by_name() throws IOException {
        Javac.compiled(folder, "Toy", stating(""));
        assertThat(earshot("verify Toy --cases 20 --claim definedness").exit()).isZero();
        assertThat(earshot("verify Toy --cases 20").exit()).as("from the cache").isEqualTo(3);

        Javac.compiled(folder, "Toy", stating("").replace("!in.isMajority() || ", ""));
        assertThat(earshot("verify Toy --cases 20 --claim definedness").exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void claims_that_are_left_out_are_named_and_others_are_deselected_only_by_the_user() throws IOException {
        Javac.compiled(
                folder,
                "Toy",
                stating("spec.leaveOut(Base.Old.class); spec.property(\"no\", g -> false);")
                        .replace(
                                "/*ABOVE*/",
                                "static class Old implements Specification<Toy> { public void specify(Spec<Toy> spec) { spec.property(\"old\", g -> true); } }"));

        Ran ran = earshot("verify Toy --cases 20 --claim definedness --format json");

        assertThat(ran.out()).contains("left out, and not checked: Base.Old.specify", "\"deselected\"");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void a_subclass_inherits_a_slip() throws IOException {
        Javac.compiled(
                folder,
                "Toy",
                stating("spec.property(\"yes\", g -> true);") + "class Sub extends Toy { Sub(int k) { super(k); } }"
                        + "class More implements Specification<Toy> { public void specify(Spec<Toy> spec) { spec.property(\"old\", g -> true); } }");

        Ran ran = earshot("sample Sub -P k=1 --n 2 --rounds 20");

        assertThat(ran.err()).contains("spec.leaveOut(\"More.specify\")");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void an_overridden_specify_is_refused_unless_it_is_called() throws IOException {
        String source = stating("/*SUPER*/ spec.property(\"yes\", g -> true);")
                        .replace("class Claims", "class Claims extends Old")
                + "class Old implements Specification<Toy> { public void specify(Spec<Toy> spec) { spec.property(\"old\", g -> true); } }";
        Javac.compiled(folder, "Toy", source);
        assertThat(earshot("simulate Toy -P k=1 --n 2").err()).contains("spec.leaveOut(\"Old.specify\")");
        assertThat(earshot("explore Toy -P k=1 --n 2").err()).contains("spec.leaveOut(\"Old.specify\")");

        Javac.compiled(folder, "Toy", source.replace("/*SUPER*/", "super.specify(spec);"));
        assertThat(earshot("explore Toy -P k=1 --n 2").exit()).isZero();
    }

    @Test
    void a_termination_without_a_goal_is_refused() throws IOException {
        Javac.compiled(folder, "Toy", stating("spec.termination(\"ends\");"));

        Ran ran = earshot("verify Toy");

        assertThat(ran.err()).contains("does not end in a goal");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
