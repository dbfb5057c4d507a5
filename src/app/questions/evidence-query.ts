import type { Evidence } from '../../lessons/incidents/incident.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { seconds } from '../../sim/engine/time.ts';
import { SqlOutcomeTracker } from '../feeds/sql-outcome-tracker.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

export const EVIDENCE_TIMEOUT_SECONDS = 2;

/** Returns a console session that the run does not use, so that no transaction is open in it. */
const unusedSession = ({ run }: ReadonlyPlayer): number =>
  run().interventions.reduce(
    (next, { act }) => (act.op === 'sql' ? Math.max(next, act.session + 1) : next),
    FIRST_CONSOLE_SESSION,
  );

/**
 * Runs an evidence query on one instance, in a fork of the current moment, so that the run does not
 * change. Returns null if the instance does not reply in time.
 */
export function runEvidenceQuery(
  player: ReadonlyPlayer,
  { statement, text }: Extract<Evidence, { readonly kind: 'query' }>,
  endpoint: ActorId,
): ReturnType<SqlOutcomeTracker['outcome']> {
  const session = unusedSession(player);
  const act: Act = { op: 'sql', session, endpoint, statements: [statement], text };
  const fork = player.fork(act);
  const tracker = new SqlOutcomeTracker();
  const deadlineUs = fork.position.timeUs + seconds(EVIDENCE_TIMEOUT_SECONDS);
  while (tracker.outcome(act) === null) {
    const event = fork.step();
    if (event === null || event.timeUs > deadlineUs) break;
    tracker.read(event);
  }
  return tracker.outcome(act);
}
