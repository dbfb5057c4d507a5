import { expect, it } from 'vitest';
import { testConfig } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { createScriptedCluster } from '../../sql/integration/cluster.testkit.ts';
import { billedVolumeBytes, UsageMeter } from './usage.ts';

it.each(['DROP TABLE orders', 'TRUNCATE orders'])(
  'after %s, freed pages are not billed until they are reused',
  async (removal) => {
    const { cluster } = await createScriptedCluster([
      [100, removal],
      [2_000, 'CREATE TABLE t (id INT PRIMARY KEY)'],
    ]);
    const usage = new UsageMeter();
    cluster.watch((event) => usage.read(event));
    const { groups, segmentBytes, pagesPerGroup } = testConfig();
    const pagesAt = (ms: number): number => {
      cluster.runTo(ms);
      return (billedVolumeBytes(usage, groups, testConfig()) / segmentBytes) * pagesPerGroup;
    };
    const [before, after] = [pagesAt(99), pagesAt(1_999)];
    const freed = cluster.notesOf('pages-freed').flatMap(({ pages }) => pages).length;
    expect(freed).toBeGreaterThan(15);
    expect([before, after, pagesAt(3_000)]).toEqual(
      [0, freed, freed - 1].map((freedPages) => groups * pagesPerGroup - freedPages),
    );
  },
);
