import { endComparison, type Run } from '../../../scenario/run.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';

type QuorumConfig = Pick<ClusterConfig, 'quorumModel' | 'mutations'>;

/** The write quorums that the user can choose from. */
export const QUORUM_OPTIONS: readonly (readonly [
  label: string,
  rule: QuorumConfig,
  shortLabel?: string,
])[] = [
  ['4 of 6 (Aurora)', { quorumModel: '4/6', mutations: [] }, '4 of 6'],
  ['3 of 6', { quorumModel: '4/6', mutations: ['three-writes'] }],
  ['6 of 6', { quorumModel: '6/6', mutations: [] }],
  ['2 of 3', { quorumModel: '2/3', mutations: [] }],
];

export const matchesQuorum = (
  config: QuorumConfig,
  { quorumModel, mutations }: QuorumConfig,
): boolean =>
  config.quorumModel === quorumModel &&
  config.mutations.includes('three-writes') === mutations.includes('three-writes');

export const withQuorum = (run: Run, rule: QuorumConfig): Run => ({
  ...endComparison(run),
  scenario: { ...run.scenario, config: { ...run.scenario.config, ...rule } },
});
