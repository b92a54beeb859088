package io.understudy.cli.act;

import io.understudy.cli.Console;
import picocli.CommandLine.Option;

/** {@code understudy switchover} and {@code failback}: planned moves. */
public final class MoveCommand extends ActionCommand {

    @Option(names = "--accept-loss", descriptionKey = "move.accept-loss")
    private boolean acceptLoss;

    /**
     * @param action the last part of the address in REST
     */
    public MoveCommand(Console console, String action) {
        super(console, action);
    }

    @Override
    boolean acceptsLoss() {
        return acceptLoss;
    }
}
