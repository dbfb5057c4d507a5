import { type AnyMoment, isWriteMoment } from '../../lessons/captions/stepper/step-moment.ts';
import { wordOfStatement, writtenWords } from '../../scenario/acts/written-words.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** True if the user typed the statement that arrives in this event. The reader's word is not typed SQL. */
export function isTypedArrival({ interventions }: Run, { envelope }: AuroraEvent): boolean {
  if (envelope.type !== 'QUERY' || !isConsoleSession(envelope.message.session)) return false;
  const { session, statement } = envelope.message;
  return !writtenWords(interventions).some(
    (each) => each.session === session && each.word === wordOfStatement(statement),
  );
}

/** True for a write of the workload, if the story's crash after it would replace later actions. */
export function precedesActions(player: RunPlayer, moment: AnyMoment): boolean {
  if (!isWriteMoment(moment) || isConsoleSession(moment.request.session)) return false;
  // After Previous step, the story's own read lies ahead.
  return player
    .run()
    .interventions.some(({ at, act }) => at.timeUs > player.position().timeUs && act.op !== 'sql');
}
