import type { Intervention } from '../../sim/aurora/intervention.ts';
import { Timeline } from '../../sim/engine/timeline.ts';
import type { BaselineIntervention } from '../../sim/mysql/act.ts';
import { createBaselineModel } from '../../sim/mysql/baseline.ts';
import type { BaselineSystem } from '../../sim/mysql/baseline-event.ts';
import type { Run } from '../run.ts';
import { toMysqlAct, toMysqlConfig } from './counterpart.ts';

/** The timeline of a run on the mirrored database. */
export type MysqlTimeline = Timeline<BaselineSystem>;

/** One act, one counterpart: so that two runs that share acts share what is kept of their common past. */
const counterpartCache = new WeakMap<Intervention, BaselineIntervention | null>();

function toMysqlIntervention(intervention: Intervention): BaselineIntervention | null {
  const cached = counterpartCache.get(intervention);
  if (cached !== undefined) return cached;
  const act = toMysqlAct(intervention.act);
  const counterpart = act === null ? null : { at: intervention.at, act };
  counterpartCache.set(intervention, counterpart);
  return counterpart;
}

/** What is done to the mirrored database when this is done to the cluster, at the same places of the run. */
export const mysqlInterventions = ({ interventions }: Run): readonly BaselineIntervention[] =>
  interventions.flatMap((each) => toMysqlIntervention(each) ?? []);

/** The same run on mirrored MySQL: same seed, same statements at the same times, and the faults that have a counterpart. */
export const openMysqlTimeline = (run: Run): MysqlTimeline =>
  new Timeline(
    createBaselineModel(toMysqlConfig(run.scenario.config)),
    run.seed,
    mysqlInterventions(run),
  );

/** Of what was done to the cluster, that which means nothing to the mirrored database. */
export const auroraOnlyInterventions = ({ interventions }: Run): readonly Intervention[] =>
  interventions.filter((each) => toMysqlIntervention(each) === null);
