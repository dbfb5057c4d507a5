import { expect, it } from 'vitest';
import { actAt, rawLogConfig, TestCluster } from '../integration/test-cluster.testkit.ts';

/**
 * Replaces two members, each of which takes 8 ms to copy, and returns the milliseconds from each
 * request to its completion.
 */
function replacedAfterMs(engine: 4 | 5): readonly number[] {
  const acts = ['0/a', '0/c'].map((target, i) =>
    actAt(50 * i, { op: 'replace', target, reason: 'hot' }),
  );
  return new TestCluster(rawLogConfig({ engine, segmentBytes: 10_000_000 }), acts)
    .runTo(1_000)
    .notesOf('membership')
    .filter(({ step }) => step === 'forward')
    .map(({ atUs }, i) => atUs / 1_000 - 50 * i);
}

it('a replacement completes as soon as it has caught up, without waiting for the next repair round', () => {
  expect(replacedAfterMs(5).map((ms) => ms < 40)).toEqual([true, true]);
  expect(replacedAfterMs(4).map((ms) => ms > 200)).toEqual([true, true]);
});
