/**
 * A `q=drill` link holds a run of the anonymous cluster. With a fault, it plays that drill. Without
 * one, it rebuilds the report. In place of a question's slider steps, it records which facts the
 * import assumed, so that the rebuilt report has the same findings and undecided checks as
 * the original.
 */
import { encodeLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import { describeServerless } from './capacity.ts';
import { type ImportedCluster, INPUT_GAPS, instanceIdAt, type Topology } from './cluster.ts';

/** The title and description of a run without a fault. */
export const CLUSTER_DESCRIPTION = {
  title: 'Your cluster',
  says: 'An application writes through the cluster endpoint.',
};

const toMask = <Item>(all: readonly Item[], chosen: readonly Item[]): number =>
  all.reduce((mask, item, bit) => (chosen.includes(item) ? mask | (1 << bit) : mask), 0);

/** Returns the numbers that `restoreAssumedFacts` reads, without trailing zeros. Only append to them. */
export function packAssumedFacts({
  topology,
  assumed,
  serverless,
}: ImportedCluster): readonly number[] {
  const ids = topology.map((_, index) => instanceIdAt(index));
  const values = [
    assumed.membership,
    assumed.roles,
    assumed.zones,
    ...ids.map((id) => assumed.sizes.includes(id)),
    assumed.spread !== assumed.zones,
    assumed.reader,
    toMask(INPUT_GAPS, assumed.gaps),
    toMask(ids, serverless.ids),
    serverless.minAcus,
    serverless.maxAcus,
  ].map(Number);
  return values.slice(0, values.findLastIndex((value) => value !== 0) + 1);
}

const encode = (run: Run, flags: readonly number[], play: boolean): string => {
  const ui = { q: 'drill', ...(flags.length > 0 && { set: flags.join() }) };
  return encodeLink({ run, at: null, play, title: '', ui });
};

/** Returns the URL fragment that plays a drill's run in the app. */
export const encodeDrillLink = (run: Run, assumedFlags: readonly number[] = []): string =>
  encode(run, assumedFlags, true);

/** Returns the URL fragment of the report on a run's cluster. */
export function encodeReportLink(run: Run, assumedFlags: readonly number[]): string {
  const scenario = { ...run.scenario, ...CLUSTER_DESCRIPTION };
  return encode({ ...run, scenario, interventions: [] }, assumedFlags, false);
}

/** Returns the cluster that a link describes. It has no names. */
export function clusterFromLink(
  topology: Topology,
  { assumed, serverless }: Pick<ImportedCluster, 'assumed' | 'serverless'>,
): ImportedCluster {
  const { membership, roles, zones, sizes } = assumed;
  const unsized = sizes.filter((id) => !serverless.ids.includes(id));
  const assumptions = [
    membership && 'The original input did not settle which instances the cluster has.',
    roles && 'The writer or a promotion tier was assumed, so no finding checks the failover order.',
    zones && 'The original input did not have the Availability Zone of every instance.',
    ...describeServerless({ topology, serverless }),
    unsized.length > 0 &&
      `The original input had no fixed size for ${unsized.join(', ')}, so no finding compares it.`,
  ];
  return {
    topology,
    names: { cluster: null, instances: {}, zones: {}, writerClass: null },
    writerSettings: {},
    engine: null,
    serverless,
    assumed,
    assumptions: assumptions.filter((text) => text !== false),
    missingCommands: [],
  };
}
