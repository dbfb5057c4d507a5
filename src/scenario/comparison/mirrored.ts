import type { Intervention } from '../../sim/aurora/intervention.ts';
import { Timeline } from '../../sim/engine/timeline.ts';
import type { BaselineIntervention } from '../../sim/mysql/act.ts';
import { createBaselineModel } from '../../sim/mysql/baseline.ts';
import type { BaselineSystem } from '../../sim/mysql/baseline-happening.ts';
import type { Run } from '../run.ts';
import { baselineConfigOf, counterpartOf } from './counterpart.ts';

/** The timeline of a run on the mirrored database. */
export type MirroredTimeline = Timeline<BaselineSystem>;

/** One act, one counterpart: so that two runs that share acts share what is kept of their common past. */
const counterpartCache = new WeakMap<Intervention, BaselineIntervention | null>();

function matching(intervention: Intervention): BaselineIntervention | null {
  const found = counterpartCache.get(intervention);
  if (found !== undefined) return found;
  const act = counterpartOf(intervention.act);
  const made = act === null ? null : { at: intervention.at, act };
  counterpartCache.set(intervention, made);
  return made;
}

/** What is done to the mirrored database when this is done to the cluster, at the same places of the run. */
export const mirroredActs = ({ interventions }: Run): readonly BaselineIntervention[] =>
  interventions.flatMap((each) => matching(each) ?? []);

/** The same run on mirrored MySQL: same seed, same statements at the same times, and the faults that have a counterpart. */
export const openMirrored = (run: Run): MirroredTimeline =>
  new Timeline(
    createBaselineModel(baselineConfigOf(run.scenario.config)),
    run.seed,
    mirroredActs(run),
  );

/** Of what was done to the cluster, that which means nothing to the mirrored database. */
export const withoutCounterpart = ({ interventions }: Run): readonly Intervention[] =>
  interventions.filter((each) => matching(each) === null);
