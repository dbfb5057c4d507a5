import type { QueryResult, Statement } from '../../database/statements/statement.ts';
import { millis } from '../../engine/time.ts';
import type { BaselineAct } from '../act.ts';
import { createBaselineTimeline } from '../baseline.testkit.ts';
import type { BaselineConfig } from '../config.ts';
import type { BaselineKernel } from '../view.ts';

/** A replica whose copy has one part, so that it opens after about 0.3 s. */
export const ADD_SMALL_REPLICA: BaselineAct = { op: 'add-replica', launchUs: millis(50), bytes: 1 };

export const createReplicaTimeline = (
  acts: readonly (readonly [atUs: number, act: BaselineAct])[],
  overrides: Partial<BaselineConfig> = {},
  seed?: number,
) => createBaselineTimeline({ keepsBinlog: true, joinsOwnGroup: true, ...overrides }, acts, seed);

/** Runs a statement on a copy of the simulation, and returns its result or its error. */
export function ask(
  world: BaselineKernel,
  statement: Statement,
  where: 'primary' | 'replica',
): QueryResult | string | null {
  const session = 190;
  const sql = { op: 'sql', session, statements: [statement], text: '' } as const;
  const act = where === 'replica' ? { ...sql, onReplica: true as const } : sql;
  const at = { timeUs: world.position.timeUs + 1, n: 0 };
  for (const { envelope } of world.fork([{ at, act }]).runUntil(at.timeUs + millis(500))) {
    const { message } = envelope;
    if (message.type === 'REPLY' && message.session === session && !message.refused)
      return message.result ?? message.problem;
  }
  return null;
}
