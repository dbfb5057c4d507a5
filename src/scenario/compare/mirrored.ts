import { memoize } from '../../base/memoize.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { Timeline } from '../../sim/engine/timeline.ts';
import type { BaselineIntervention } from '../../sim/mysql/act.ts';
import { createBaselineModel } from '../../sim/mysql/baseline.ts';
import type { BaselineSystem } from '../../sim/mysql/baseline-event.ts';
import type { Run } from '../run.ts';
import { toMysqlAct, toMysqlConfig } from './counterpart.ts';

export type MysqlTimeline = Timeline<BaselineSystem>;

/**
 * Caches the MySQL equivalent of each intervention, so that it is always the same object. Runs that
 * share interventions can then reuse the MySQL history already simulated for them.
 */
const toMysqlIntervention = memoize((intervention: Intervention): BaselineIntervention | null => {
  const act = toMysqlAct(intervention.act);
  return act && { at: intervention.at, act };
});

/**
 * Translates a run's interventions to mirrored MySQL, keeping their positions and omitting those
 * with no equivalent.
 */
export const mysqlInterventions = ({ interventions }: Run): readonly BaselineIntervention[] =>
  interventions.flatMap((each) => toMysqlIntervention(each) ?? []);

/**
 * Creates the timeline of the same run on mirrored MySQL, with the same seed, the same statements
 * at the same times, and the faults that have an equivalent.
 */
export const createMysqlTimeline = (
  run: Run,
  interventions = mysqlInterventions(run),
  config = toMysqlConfig(run.scenario.config),
): MysqlTimeline => new Timeline(createBaselineModel(config), run.seed, interventions);
