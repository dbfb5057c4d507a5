import { arm, type Effect } from '../engine/effect.ts';
import type { Micros } from '../engine/time.ts';
import type { SessionId } from './ids.ts';

export interface RunSessionTimer {
  readonly type: 'RUN';
  readonly session: SessionId;
}

/** The CPU time for one mini-transaction (protocol choice). */
const MTR_CPU_US = 10;

/** Schedules the session's next step after the CPU time of one mini-transaction. */
export const scheduleSession = (session: SessionId): Effect =>
  scheduleSessionAfter(session, MTR_CPU_US);

export function scheduleSessionAfter(session: SessionId, delayUs: Micros): Effect {
  const run: RunSessionTimer = { type: 'RUN', session };
  return arm(`run ${session}`, delayUs, run);
}
