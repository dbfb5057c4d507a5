import { describe, expect, it } from 'vitest';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import { millis } from '../../sim/engine/time.ts';
import { StatusTestCluster } from './status-cluster.testkit.ts';

describe('the cluster status', () => {
  it('reports that a fourth segment is needed after losing a zone, another segment and the writer', () => {
    const config = { ...SIX_COPIES_PRESET.config, replicas: 2 };
    const cluster = new StatusTestCluster(config, 114);
    cluster.advance(millis(10));
    expect(cluster.status()).toBeNull();
    cluster.act([{ op: 'crash-zone', az: 'C' }]);
    expect(cluster.status()).toMatchObject({
      id: 'cluster.zone-down',
      claim: { liveSegments: 4 },
      blocksWrites: false,
      action: { label: 'Restart AZ C' },
    });
    cluster.act([{ op: 'crash', target: 'B1' }]);
    expect(cluster.status()).toMatchObject({
      id: 'cluster.writes-stop',
      claim: { liveSegments: 3 },
      blocksWrites: true,
      isWaiting: false,
      action: { label: 'Restart B1', target: 'B1' },
    });
    cluster.act([{ op: 'crash', target: 'W' }]);
    expect(cluster.status()).toMatchObject({
      id: 'cluster.recovery-blocked',
      claim: { unreachable: ['W'] },
      isWaiting: true,
      action: { label: 'Restart B1' },
    });
    cluster.advance(millis(20_000));
    expect(cluster.status()).toMatchObject({
      id: 'cluster.recovery-blocked',
      claim: { liveSegments: 3 },
      blocksWrites: true,
      isWaiting: false,
      action: { label: 'Restart B1', target: 'B1' },
    });
    cluster.act([{ op: 'restore', target: 'B1' }]);
    cluster.advance(millis(2_000));
    expect(cluster.status()).toMatchObject({ id: 'cluster.zone-down', claim: { liveSegments: 4 } });
    expect(cluster.commitsOrReportsBlock()).toBe(true);
  });

  it('reports blocked writes while required segments catch up, and not after they acknowledge', () => {
    const cluster = new StatusTestCluster(SIX_COPIES_PRESET.config, 114);
    cluster.advance(millis(10));
    cluster.act([
      { op: 'crash', target: 'C1' },
      { op: 'crash', target: 'A2' },
      { op: 'crash-zone', az: 'B' },
    ]);
    cluster.act([{ op: 'write', count: 1 }]);
    cluster.advance(millis(10));
    cluster.act([{ op: 'restore-zone', az: 'B' }]);
    cluster.advance(millis(60));
    expect(cluster.status()).toMatchObject({
      id: 'cluster.catching-up',
      blocksWrites: true,
      isWaiting: true,
    });
    cluster.advance(millis(600));
    expect(cluster.status()).toMatchObject({
      id: 'cluster.bare-quorum',
      claim: { liveSegments: 4 },
    });
  });
});
