import { arm, type Effect } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import type { SessionId } from './ids.ts';

/** "Go on with this session's statement." */
export interface RunSessionTimer {
  readonly type: 'RUN';
  readonly session: SessionId;
}

/** Time on an instance's processor for one mini-transaction (protocol choice). */
const MTR_CPU_US = 10;

/** A session's next turn on the processor. */
export const scheduleSession = (session: SessionId): Effect =>
  scheduleSessionAfter(session, MTR_CPU_US);

export function scheduleSessionAfter(session: SessionId, delayUs: Micros): Effect {
  const run: RunSessionTimer = { type: 'RUN', session };
  return arm(`run ${session}`, delayUs, run);
}
