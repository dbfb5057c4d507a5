/**
 * `toMysqlAct` maps every storage node of zones A and B to one of MySQL's four disks, and published
 * results depend on that. The Compare view gives verdicts, so it applies only the fair matches.
 */
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { hostIds, INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { MAX_FEW_NODES_PER_ZONE } from '../../status/components/nodes.ts';
import { whyNoMysqlCounterpart } from '../acts/acts.ts';
import type { Run } from '../run.ts';
import { toMysqlAct } from './counterpart.ts';

const targetOf = (act: Act): string => ('target' in act && act.target) || '';

/** Returns a clause if the act's storage node is mapped to a disk that it does not resemble. */
export function whyUnfairMatch(act: Act, { hostsPerZone }: ClusterConfig): string | null {
  const number = /^[AB](\d+)$/.exec(targetOf(act))?.[1];
  if (!number || !toMysqlAct(act)) return null;
  if (hostsPerZone > MAX_FEW_NODES_PER_ZONE)
    return `one node of ${hostIds(hostsPerZone).length} is no fair match for one disk of four`;
  return Number(number) > 2 ? 'only A1, A2, B1 and B2 stand for its four disks' : null;
}

/** Returns why the Compare view does not apply an act to MySQL, or null if it does. */
export const whyAuroraOnly = (act: Act, config: ClusterConfig): string | null =>
  toMysqlAct(act) ? whyUnfairMatch(act, config) : whyNoMysqlCounterpart(act);

export const withFairFaults = (run: Run): Run => ({
  ...run,
  interventions: run.interventions.filter(({ act }) => !whyUnfairMatch(act, run.scenario.config)),
});

/** These acts neither stop writes nor restore them. */
const HARMLESS_OPS: readonly Act['op'][] = ['reserve-row', 'records', 'grow', 'set-tier'];

/** False if an outage of only one system could be due to how the acts up to `nowUs` were mapped. */
export const haveSameFaults = (
  { scenario: { config }, interventions }: Run,
  nowUs: Micros,
  writerAt: (at: Position) => string,
): boolean =>
  interventions.every(
    ({ act, at }) => at.timeUs > nowUs || isEven(act, config, () => writerAt(at)),
  );

function isEven(act: Act, config: ClusterConfig, getWriter: () => string): boolean {
  if (whyAuroraOnly(act, config)) return HARMLESS_OPS.includes(act.op);
  if (act.op === 'sql') return act.statements.every(({ kind }) => kind !== 'system');
  // The mapping assumes that Aurora's writer is still the first one, and is in zone A.
  if (act.op === 'crash-zone') return !config.deployment && getWriter() === INITIAL_WRITER_ID;
  return act.op !== 'crash' || act.target !== INITIAL_WRITER_ID || getWriter() === act.target;
}
