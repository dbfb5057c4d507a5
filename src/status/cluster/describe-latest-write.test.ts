import { expect, it } from 'vitest';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { millis } from '../../sim/engine/time.ts';
import { StatusTestCluster } from './advice-fuzzer.testkit.ts';
import { describeLatestWrite } from './describe-latest-write.ts';

it('tells a write from nothing to all six copies, each time what is so', () => {
  const { config } = SIX_COPIES_PRESET;
  const walk = new StatusTestCluster(
    { ...config, workload: { ...config.workload, on: false } },
    114,
  );
  expect(describeLatestWrite(buildClusterView(walk.world))).toBe('Nothing has been written yet.');
  walk.act([{ op: 'write', count: 1 }]);
  const told: string[] = [];
  while (walk.world.position.timeUs < millis(5)) {
    walk.advance(1);
    const says = describeLatestWrite(buildClusterView(walk.world));
    if (says !== told.at(-1)) told.push(says);
  }
  expect(told).toEqual([
    'Nothing has been written yet.',
    'The latest redo record is on its way to six storage nodes.',
    'One ack received. The write quorum needs three more.',
    'Two acks received. The write quorum needs two more.',
    'Three acks received. The write quorum needs one more.',
    'The fourth ack made the write durable.',
    'Five acks received. The write quorum is four.',
    'All six segments have the latest redo record.',
  ]);
});
