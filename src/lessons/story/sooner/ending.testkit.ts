import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { readOrderAct } from '../../captions/stepper/word-acts.ts';
import { actAt, ORDER_ID } from '../word-run.ts';

function readAfter(run: Run, waitSeconds: number) {
  const interventions = [...run.interventions, actAt(seconds(waitSeconds), readOrderAct(ORDER_ID))];
  const events = [...createWorld({ ...run, interventions }).runUntil(seconds(waitSeconds + 0.1))];
  const results = events.flatMap(({ envelope }) =>
    envelope.type === 'REPLY' && envelope.lost === null ? (envelope.message.result ?? []) : [],
  );
  return {
    value: results.findLast((result) => result.kind === 'rows')?.rows[0]?.at(-1) ?? null,
    isConfirmed: results.some(({ kind }) => kind === 'done'),
  };
}

/** Many tests check the same few runs, each of which is played once. */
const endings = new Map<string, ReturnType<typeof readAfter>>();

/**
 * Plays a whole run, and reads the row through the cluster endpoint: after a failover, or else well after
 * a new instance has been created. It shares no code with the trials.
 */
export function playToEnding(run: Run, maxSeconds = 200) {
  const key = JSON.stringify([run, maxSeconds]);
  if (!endings.has(key)) {
    const early = readAfter(run, 9);
    endings.set(key, early.value === null ? readAfter(run, maxSeconds) : early);
  }
  return endings.get(key)!;
}
