/**
 * A demonstration is a preset with scripted faults and statements that shows one behavior of
 * Aurora, such as failover or repair. It is written as a `DemonstrationScript` and built into a
 * `Demonstration`.
 *
 * The scripts are grouped by topic, one file each, and `demonstrations.ts` lists them all. Each
 * file's tests check that its runs show what their descriptions claim.
 */

import type { Act } from '../../sim/aurora/intervention.ts';
import {
  insertOrdersStatement,
  ORDERS_TABLE,
  selectAllOrdersStatement,
  sqlAct,
} from '../../sim/aurora/script-builders.ts';
import { type ClusterConfig, DEFAULT_CLUSTER_TUNING } from '../../sim/aurora/settings/config.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';
import { endOfInstant, millis, type Position, seconds } from '../../sim/engine/time.ts';
import type { Run, Scenario } from '../run.ts';
import { IDLE_CONFIG, LIGHT_WORKLOAD } from './base-config.ts';

/**
 * A scenario with a fixed seed, scripted interventions and an opening position. Only the inputs are
 * scripted: everything on screen still comes from the simulation.
 */
export interface Demonstration extends Omit<Run, 'leftOut'> {
  readonly at: Position;
  /**
   * Set if `at` is the moment that the description is about. Otherwise, `at` comes before that
   * moment.
   */
  readonly opensAtResult?: true;
}

export type TimedActs = readonly (readonly [ms: number, act: Act])[];

/** The source of a demonstration. `config` has the settings that differ from an idle cluster's. */
export interface DemonstrationScript extends Omit<Scenario, 'config' | 'lengthUs'> {
  /** The default is one second, as for a preset. */
  readonly lengthUs?: number;
  readonly config: Partial<ClusterConfig>;
  readonly seed?: number;
  readonly acts: TimedActs;
  /** The opening position, in simulated milliseconds. */
  readonly openAtMs: number;
  readonly opensAtResult?: true;
}

export function buildDemonstration(script: DemonstrationScript): Demonstration {
  const { id, title, says, config, seed = 1, acts, openAtMs, lengthUs = seconds(1) } = script;
  return {
    scenario: { id, title, says, config: { ...IDLE_CONFIG, ...config }, lengthUs },
    seed,
    interventions: acts.map(([ms, act]) => ({ at: endOfInstant(millis(ms)), act })),
    at: endOfInstant(millis(openAtMs)),
    ...(script.opensAtResult && { opensAtResult: true }),
  };
}

/** Returns the session ID of the user's nth connection, counting from 1. */
export const userSessionId = (number: number): number => 100 + number;

export { ORDERS_TABLE, selectAllOrdersStatement, sqlAct };

export const insertOrderStatement = (id: number, item: string): Statement =>
  insertOrdersStatement([[id, item]]);

export const updateOrderStatement = (id: number, item: string): Statement => ({
  kind: 'update',
  table: ORDERS_TABLE,
  set: [{ column: 'item', value: item }],
  where: [{ column: 'id', is: '=', value: id }],
});

export const BEGIN: Statement = { kind: 'begin' };
export const COMMIT: Statement = { kind: 'commit' };

/** Returns the acts that drop the next message to the segments in some slots of a group. */
export const dropNextActs = (ms: number, group: number, slots: readonly string[]): TimedActs =>
  slots.map((slot) => [ms, { op: 'drop-next', target: `${group}/${slot}` }]);

/** Returns a steady workload of mostly writes and 10% reads. */
export const steadyWorkload = (
  perSecond: number,
  overrides: Partial<WorkloadConfig> = {},
): WorkloadConfig => ({ ...LIGHT_WORKLOAD, perSecond, ...overrides });

/**
 * Detects failures ten times faster than the realistic defaults, so that the user does not have to
 * wait long.
 */
export const FAST_FAILURE_DETECTION = {
  detection: {
    on: true,
    heartbeatUs: DEFAULT_CLUSTER_TUNING.detection.heartbeatUs / 10,
    instanceUs: DEFAULT_CLUSTER_TUNING.detection.instanceUs / 10,
    segmentUs: DEFAULT_CLUSTER_TUNING.detection.segmentUs / 10,
    endpointUs: DEFAULT_CLUSTER_TUNING.detection.endpointUs / 10,
  },
} as const;

/** Turns off failure detection, so that failovers and repairs happen only on request. */
export const NO_FAILURE_DETECTION = {
  detection: { ...DEFAULT_CLUSTER_TUNING.detection, on: false },
} as const;
