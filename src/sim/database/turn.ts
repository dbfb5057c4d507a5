import { arm, type Effect } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import type { SessionId } from './ids.ts';

/** "Go on with this session's statement." */
export interface RunSession {
  readonly type: 'RUN';
  readonly session: SessionId;
}

/** Time on an instance's processor for one mini-transaction (protocol choice). */
const CPU_US = 10;

/** A session's next turn on the processor. */
export const runSoon = (session: SessionId): Effect => runIn(session, CPU_US);

export function runIn(session: SessionId, inUs: Micros): Effect {
  const run: RunSession = { type: 'RUN', session };
  return arm(`run ${session}`, inUs, run);
}
