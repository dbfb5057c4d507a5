/**
 * A `PuzzleRule` counts `Operation`s rather than acts, so that a fault injected with SQL cannot evade
 * it. `operationsOf` returns one for each fault injection query in a `sql` act, none for a `read` or
 * `write` act, and one for any other act.
 */
import { describeAct } from '../../scenario/acts/acts.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import {
  CLUSTER_ENDPOINT,
  INITIAL_WRITER_ID,
  isInstanceId,
  isReplicaId,
} from '../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { FaultInjection } from '../../sim/database/statements/system.ts';
import { capitalize } from '../../text/format.ts';

export interface Operation {
  readonly op: Act['op'] | FaultInjection['is'];
  /** The act's `target` or, for a partition, every ID in its `from` and `to`. It may be empty. */
  readonly targets: readonly string[];
  /** What the user did, such as "B2 killed". */
  readonly description: string;
}

/**
 * Matches an operation whose `op` is in `ops`. If `targetKind` is set, at least one of its
 * `targets` must also be of that kind.
 */
export interface OperationFilter {
  readonly ops: readonly Operation['op'][];
  readonly targetKind?: keyof typeof TARGET_KINDS;
}

const TARGET_KINDS = {
  node: (id: string): boolean => /^[ABC]\d+$/.test(id),
  instance: isInstanceId,
  replica: isReplicaId,
};

export const matchesFilter = (
  { op, targets }: Operation,
  { ops, targetKind }: OperationFilter,
): boolean => ops.includes(op) && (!targetKind || targets.some(TARGET_KINDS[targetKind]));

export function operationsOf(act: Act): readonly Operation[] {
  if (act.op === 'write' || act.op === 'read') return [];
  if (act.op === 'sql') return act.statements.flatMap((each) => injectedBy(each, act.endpoint));
  const description = describeAct(act, INITIAL_WRITER_ID);
  return [{ op: act.op, targets: targetsOf(act), description }];
}

function targetsOf(act: Act): readonly string[] {
  if ('from' in act) return [...act.from, ...act.to];
  return 'target' in act && act.target !== null ? [act.target] : [];
}

function injectedBy(statement: Statement, endpoint: string): readonly Operation[] {
  if (statement.kind !== 'system') return [];
  if (statement.does === 'crash') {
    const target = endpoint === CLUSTER_ENDPOINT ? INITIAL_WRITER_ID : endpoint;
    const name = target === INITIAL_WRITER_ID ? 'Writer' : target;
    return [{ op: 'crash', targets: [target], description: `${name} crashed with SQL` }];
  }
  if (statement.does !== 'simulate') return [];
  const op = statement.fault.is;
  const description = `${capitalize(op.replace('-', ' '))} injected with SQL`;
  return [{ op, targets: [], description }];
}
