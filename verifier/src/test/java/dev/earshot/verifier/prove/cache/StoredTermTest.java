package dev.earshot.verifier.prove.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.fingerprint.Fingerprint;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredTermTest {
    @Test
    void a_term_with_every_kind_of_part_comes_back_from_its_text() {
        Sort ballot = new Sort.Structured(
                "Ballot",
                List.of(
                        new Sort.Component("value", new Sort.Values("V")),
                        new Sort.Component("tag", new Sort.Opaque("T")),
                        new Sort.Component("role", new Sort.Enumeration("Role", List.of("LEADER", "FOLLOWER")))));
        Sort option = new Sort.Option(ballot);
        Function vote = Function.of("vote", List.of(Sort.PID, Sort.BOOL), option, Role.STATE);
        Var p = Var.fresh("p", Sort.PID);
        Var other = Var.fresh("p", Sort.PID);
        Term own = Terms.apply(vote, p, Literal.TRUE);
        Term term = Terms.forAll(
                List.of(p),
                Terms.or(
                        Terms.rebuild(new Shape(Shape.Kind.IS_PRESENT, option, 0), List.of(own)),
                        Terms.lt(
                                Terms.integer(2),
                                Terms.count(other, Terms.eq(own, Terms.apply(vote, other, Literal.FALSE))))));

        StoredTerm stored = RecordCodec.read(StoredTerm.class, RecordCodec.write(StoredTerm.of(term)))
                .orElseThrow();

        assertThat(stored.nodes()).extracting(StoredTerm.Node::kind).contains(StoredTerm.Kind.values());
        assertThat(new Fingerprint().of(stored.term())).isEqualTo(new Fingerprint().of(term));
    }
}
