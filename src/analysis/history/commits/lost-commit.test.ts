import { expect, it } from 'vitest';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { countLostCommits } from './lost-commit.ts';

const acked = (...lsns: readonly number[]) => lsns.map((lsn) => ({ type: 'commit-returned', lsn }));

it.each([
  [1_012, 0],
  [1_009, 1],
  [1_003, 3],
  [1_000, 4],
])('a recovery to VDL %i loses %i of the commits before it', (vdl, expected) => {
  const events = [
    acked(1_003, 1_006),
    acked(1_009, 1_012),
    [{ type: 'recovery-points', vdl }],
    acked(2_020),
  ].map((notes) => ({ notes }) as unknown as AuroraEvent);
  expect(countLostCommits(events.toReversed())).toBe(expected);
});
