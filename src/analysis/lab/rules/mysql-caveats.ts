/** Random failures hit every node and disk at the same rate. Only a replay of the user's needs these. */
import { failoverTimesCaveat, unfairMatchRemark } from '../../../scenario/compare/caveats.ts';
import { findUnfairMatch } from '../../../scenario/compare/fair-faults.ts';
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

/** Returns the caveat of the failover times, if the replayed run has any. */
export const findFailoverCaveat = (setup: RulesExperimentSetup): string | undefined =>
  replaysOnMysql(setup) && setup.run.interventions.some(killsWriter)
    ? failoverTimesCaveat(setup.run.scenario.config.engine)
    : undefined;

/** Returns the sentences that must accompany MySQL's figures. */
export function listMysqlCaveats(setup: RulesExperimentSetup): readonly string[] {
  const unfair = whyNoMysqlVerdict(setup);
  return [unfair && unfairMatchRemark(unfair), findFailoverCaveat(setup)].flatMap(
    (each) => each || [],
  );
}
