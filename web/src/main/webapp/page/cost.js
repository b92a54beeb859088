// What a move costs, by what the last ones took. No page, no network.

const LAST = 10;

// For how long clients found nobody: in an orderly move from the moment that the node which served began to stop.
export function outage(move) {
  const end = (phase) => move.phases.find((one) => one.phase === phase)?.endMillis ?? null;
  const began = end("DETECT") === null ? end("DECIDE") ?? 0 : 0;
  return Math.max(0, (end("START") ?? move.totalMillis) - began);
}

// The last moves that came to serve: those in order, whose way there takes as long as the way back, or those after a loss.
export function alike(moves, inOrder) {
  return moves.filter((one) => one.succeeded && (one.kind !== "FAILOVER") === inOrder).slice(0, LAST);
}

// The node's one estimate, in milliseconds; null before the first move, when it lacks the start of the services.
export const expectedDowntime = ({ takeover }) => takeover?.measuredMoves > 0 ? takeover.expectedMillis : null;
