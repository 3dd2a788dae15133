package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A coin toss at one place of the code, free in a proof.
 *
 * @param function its outcome for each process
 * @param when the condition under which the process of the relation tosses it
 * @param where the line
 */
public record Coin(Function function, Term when, CodePlace where) {
    static List<Coin> mapped(List<Coin> coins, UnaryOperator<Term> change) {
        return coins.stream()
                .map(coin -> new Coin(coin.function, change.apply(coin.when), coin.where))
                .toList();
    }
}
