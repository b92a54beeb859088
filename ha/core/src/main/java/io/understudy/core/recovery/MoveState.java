package io.understudy.core.recovery;

import io.understudy.core.ledger.Reason;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.util.Optional;

/** The progress of a start, a stop or a move of the instance, and the last move that failed. */
final class MoveState extends Situation.Part {

    /** Why and where the instance is being moved. */
    record Move(NodeName to, Reason reason, boolean park, boolean markFailed) {}

    private Optional<Move> move = Optional.empty();
    private Stage stage = Stage.RECORD;
    private boolean stopAfterwards;
    private boolean handOverAtStop;

    private Optional<CatchUp.Wait> catchUp = Optional.empty();
    private Optional<Reason> planned = Optional.empty();
    private Optional<Reason> reasonBeforeMove = Optional.empty();
    private boolean quiesced;
    private boolean killedForCopy;
    private boolean resuming;

    private boolean standbyBehind;
    private boolean serviceKilled;
    private PlannedMove.Retry copyRetry = PlannedMove.Retry.FREE;
    private Moment copyRetryDue;

    MoveState(Moment now) {
        copyRetryDue = now;
    }

    void requestStop(boolean handOver) {
        stopAfterwards = true;
        handOverAtStop = handOver;
    }

    void begin(Move begun, Stage first) {
        move = Optional.of(begun);
        serviceKilled = false;
        stage = first;
    }

    void advanceTo(Stage next) {
        stage = next;
    }

    void waitForStandby(CatchUp.Wait wait) {
        catchUp = Optional.of(wait);
    }

    void endWait() {
        catchUp = Optional.empty();
    }

    /** The move goes on once its checks have ended. */
    void plan(Reason reason) {
        planned = Optional.of(reason);
    }

    void endPlan() {
        planned = Optional.empty();
    }

    /** Keeps the ledger's reason, which a move that turns back restores. */
    void allowTurningBack(Reason before) {
        reasonBeforeMove = Optional.of(before);
    }

    /** Drops a planned move that has not stopped anything. */
    void cancelPlan() {
        planned = Optional.empty();
        reasonBeforeMove = Optional.empty();
    }

    /** The services have stopped for a last copy; a kill has ended the databases too. */
    void servicesStopped(boolean killed) {
        killedForCopy = killed;
    }

    void noteKilledService() {
        serviceKilled = true;
    }

    boolean serviceKilled() {
        return serviceKilled;
    }

    /** The move is recorded after the services have stopped, and not before. */
    void skipServiceStop() {
        quiesced = true;
    }

    /** Notes which check has failed: the standby's backlog, or else the last copy. */
    void failed(boolean byBacklog) {
        standbyBehind = byBacklog;
    }

    /** A failed check costs clients nothing, so an automatic move repeats it at {@code due}. */
    void postpone(Moment due) {
        if (copyRetry == PlannedMove.Retry.FREE) {
            copyRetry = PlannedMove.Retry.AFTER_PAUSE;
        }
        copyRetryDue = due;
    }

    void allowRetry() {
        copyRetry = PlannedMove.Retry.FREE;
    }

    /** The last copy has failed: the services start here again. */
    void resumeAfterCopy() {
        copyRetry = PlannedMove.Retry.NEVER;
        stage = Stage.RESUME;
    }

    /** Everything has stopped, and the move is withdrawn. */
    void turnBack() {
        standbyBehind = true;
        copyRetry = PlannedMove.Retry.NEVER;
        killedForCopy = true;
        quiesced = false;
        stage = Stage.TURN_BACK;
    }

    /** The instance starts here again after a failed move. */
    void beginResuming(Stage first) {
        reasonBeforeMove = Optional.empty();
        move = Optional.empty();
        stage = first;
        killedForCopy = false;
        resuming = true;
    }

    void endResuming() {
        resuming = false;
    }

    /** Forgets everything but a requested stop. */
    void endTenure() {
        move = Optional.empty();
        stage = Stage.RECORD;
        catchUp = Optional.empty();
        cancelPlan();
        quiesced = false;
        killedForCopy = false;
        resuming = false;
        standbyBehind = false;
        serviceKilled = false;
        allowRetry();
    }

    Optional<Move> current() {
        return move;
    }

    Stage stage() {
        return stage;
    }

    boolean stopping() {
        return stopAfterwards;
    }

    boolean handsOverAtStop() {
        return handOverAtStop;
    }

    Optional<CatchUp.Wait> catchUp() {
        return catchUp;
    }

    Optional<Reason> planned() {
        return planned;
    }

    /** Present while the move may turn back. */
    Optional<Reason> reasonBefore() {
        return reasonBeforeMove;
    }

    boolean quiesced() {
        return quiesced;
    }

    boolean databasesDown() {
        return killedForCopy;
    }

    boolean resuming() {
        return resuming;
    }

    boolean standbyBehind() {
        return standbyBehind;
    }

    PlannedMove.Retry retry() {
        return copyRetry;
    }

    Moment retryDue() {
        return copyRetryDue;
    }
}
