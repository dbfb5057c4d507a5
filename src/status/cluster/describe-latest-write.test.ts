import { expect, it } from 'vitest';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { millis } from '../../sim/engine/time.ts';
import { StatusTestCluster } from './advice-fuzzer.testkit.ts';
import { describeLatestWrite } from './describe-latest-write.ts';

it('describes each stage of a write until all six segments have it', () => {
  const { config } = SIX_COPIES_PRESET;
  const cluster = new StatusTestCluster(
    { ...config, workload: { ...config.workload, on: false } },
    114,
  );
  expect(describeLatestWrite(buildClusterView(cluster.world))).toBe(
    'Nothing has been written yet.',
  );
  cluster.act([{ op: 'write', count: 1 }]);
  const captions: string[] = [];
  while (cluster.world.position.timeUs < millis(5)) {
    cluster.advance(1);
    const caption = describeLatestWrite(buildClusterView(cluster.world));
    if (caption !== captions.at(-1)) captions.push(caption);
  }
  expect(captions).toEqual([
    'Nothing has been written yet.',
    'The latest redo record has no acks yet.',
    'One ack received. The write quorum needs three more.',
    'Two acks received. The write quorum needs two more.',
    'Three acks received. The write quorum needs one more.',
    'The fourth ack made the write durable.',
    'Five acks received. The write quorum is four.',
    'All six segments have the latest redo record.',
  ]);
});

it('does not give an earlier write’s acks to a record that still waits in its batch', () => {
  const cluster = new StatusTestCluster(SIX_COPIES_PRESET.config, 114);
  const captions = new Set<string>();
  while (cluster.world.position.timeUs < millis(10)) {
    cluster.advance(1);
    const view = buildClusterView(cluster.world);
    const { meter, tail } = view.groups[0]!;
    if (meter?.durable && tail > meter.lsn)
      captions.add(describeLatestWrite(view, { host: 'A1', ackRank: 2 }));
  }
  expect([...captions]).toEqual(['The latest redo record has no acks yet.']);
});
