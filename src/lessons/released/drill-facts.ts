import {
  type ImportedCluster,
  INPUT_GAPS,
  instanceIdAt,
  type Topology,
} from '../../analysis/drill/cluster.ts';

const fromMask = <Item>(all: readonly Item[], mask = 0): readonly Item[] =>
  all.filter((_, bit) => mask & (1 << bit));

/**
 * Reads the numbers that `packAssumedFacts` of any release has put in a drill's link. Older links
 * end after the sizes, and the rest is then read as 0. In those links, `spread` equals `zones`.
 */
export function restoreAssumedFacts(
  topology: Topology,
  flags: readonly number[],
): Pick<ImportedCluster, 'assumed' | 'serverless'> {
  const [membership = false, roles = false, zones = false, ...sizeFlags] = flags.map(
    (flag) => flag === 1,
  );
  const ids = topology.map((_, index) => instanceIdAt(index));
  const [spreadDiffers, reader, gaps, serverlessIds, minAcus = 0, maxAcus = 0] = flags.slice(
    3 + ids.length,
  );
  return {
    assumed: {
      membership,
      roles,
      zones,
      sizes: ids.filter((_, index) => sizeFlags[index]),
      reader: reader === 1,
      spread: zones !== (spreadDiffers === 1),
      gaps: fromMask(INPUT_GAPS, gaps),
    },
    serverless: {
      ids: fromMask(ids, serverlessIds),
      minAcus: Math.max(minAcus, 0),
      maxAcus: maxAcus > 0 ? maxAcus : null,
    },
  };
}
