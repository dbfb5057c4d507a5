import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { type ClusterConfig, DEFAULT_CLUSTER_TUNING } from '../../sim/aurora/settings/config.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';
import { endOfInstant, type Micros, millis, type Position } from '../../sim/engine/time.ts';
import type { Scenario } from '../run.ts';

/**
 * A scenario with a script: what is done in it, with which seed, and the moment it opens at. Everything
 * on screen still comes from the run.
 */
export interface Demonstration {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly interventions: readonly Intervention[];
  readonly at: Position;
}

/** What a demonstration is made of: `config` says what differs from a quiet cluster. */
export interface DemonstrationScript {
  readonly id: string;
  readonly title: string;
  readonly says: string;
  readonly config?: (idleConfig: ClusterConfig) => Partial<ClusterConfig>;
  readonly seed?: number;
  readonly acts: readonly (readonly [ms: number, act: Act])[];
  /** Where it opens, in milliseconds. */
  readonly openAtMs: number;
  readonly lengthUs: Micros;
}

/** The demonstration of a script, on top of the configuration of a quiet cluster. */
export function buildDemonstration(
  idleConfig: ClusterConfig,
  script: DemonstrationScript,
): Demonstration {
  const { id, title, says, config, seed = 1, acts, openAtMs, lengthUs } = script;
  const overrides = config?.(idleConfig) ?? {};
  return {
    scenario: { id, title, says, config: { ...idleConfig, ...overrides }, lengthUs },
    seed,
    interventions: acts.map(([ms, act]) => ({ at: endOfInstant(toWholeMicros(ms)), act })),
    at: endOfInstant(toWholeMicros(openAtMs)),
  };
}

/** Scripts give times to the microsecond. */
const toWholeMicros = (ms: number): Micros => Math.round(millis(ms));

/** A person's own connection, by number from 1. */
export const userSessionId = (number: number): number => 100 + number;

export const ORDERS_TABLE = { database: 'shop', table: 'orders' } as const;

export const insertOrderStatement = (id: number, item: string): Statement => ({
  kind: 'insert',
  table: ORDERS_TABLE,
  columns: null,
  rows: [[id, item]],
  onDuplicate: [],
});

export const updateOrderStatement = (id: number, item: string): Statement => ({
  kind: 'update',
  table: ORDERS_TABLE,
  set: [{ column: 'item', value: item }],
  where: [{ column: 'id', is: '=', value: id }],
});

export const selectAllOrdersStatement = (): Statement => ({
  kind: 'select',
  table: ORDERS_TABLE,
  columns: 'all',
  where: [],
  limit: null,
});

export const BEGIN: Statement = { kind: 'begin' };
export const COMMIT: Statement = { kind: 'commit' };

/** Statements on one connection, one after the other. */
export const sqlAct = (
  session: number,
  endpoint: string,
  ...statements: readonly Statement[]
): Act => ({ op: 'sql', session, endpoint, statements, text: '' });

/** A steady load of writes and some reads. */
export const steadyWorkload = (
  perSecond: number,
  overrides: Partial<WorkloadConfig> = {},
): WorkloadConfig => ({
  on: true,
  perSecond,
  readPermille: 100,
  skewPermille: 200,
  statementsPerTransaction: 1,
  ...overrides,
});

/** Failures are noticed and dealt with ten times as fast as in life, so that one can wait for it. */
export const FAST_FAILURE_DETECTION = {
  detection: {
    on: true,
    heartbeatUs: DEFAULT_CLUSTER_TUNING.detection.heartbeatUs / 10,
    instanceUs: DEFAULT_CLUSTER_TUNING.detection.instanceUs / 10,
    segmentUs: DEFAULT_CLUSTER_TUNING.detection.segmentUs / 10,
    endpointUs: DEFAULT_CLUSTER_TUNING.detection.endpointUs / 10,
  },
} as const;

/** Failures are dealt with only when somebody asks for it. */
export const NO_FAILURE_DETECTION = {
  detection: { ...DEFAULT_CLUSTER_TUNING.detection, on: false },
} as const;
