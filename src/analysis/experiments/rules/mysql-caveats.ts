/** Random failures hit every node and disk at the same rate. Only a replay of the user's needs these. */
import { UNEQUAL_TIMERS_CAVEAT, unfairMatchRemark } from '../../../scenario/comparison/caveats.ts';
import { findUnfairMatch } from '../../../scenario/comparison/fair-faults.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import type { RulesExperimentSetup } from './rules-settings.ts';

const replaysOnMysql = ({ asked }: RulesExperimentSetup): boolean =>
  asked.byHand && asked.rules.includes('mysql');

const killsWriter = ({ act }: Intervention): boolean =>
  act.op === 'crash' ? act.target === INITIAL_WRITER_ID : act.op === 'crash-zone' && act.az === 'A';

/** Returns a clause if MySQL's figures must not be ranked against the others. */
export const whyNoMysqlVerdict = (setup: RulesExperimentSetup): string | undefined =>
  replaysOnMysql(setup) ? findUnfairMatch(setup.run) : undefined;

export const comparesFailovers = (setup: RulesExperimentSetup): boolean =>
  replaysOnMysql(setup) && setup.run.interventions.some(killsWriter);

/** Returns the sentences that must accompany MySQL's figures. */
export function listMysqlCaveats(setup: RulesExperimentSetup): readonly string[] {
  const unfair = whyNoMysqlVerdict(setup);
  return [
    ...(unfair ? [unfairMatchRemark(unfair)] : []),
    ...(comparesFailovers(setup) ? [UNEQUAL_TIMERS_CAVEAT] : []),
  ];
}
