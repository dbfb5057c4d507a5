import { expect, it } from 'vitest';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { findLostCommits } from './lost-commit.ts';

/** Each transaction has its commit record in group 0, and the record before it in `rowGroup`. */
const commits = (rowGroup: number, ...lsns: readonly number[]) =>
  lsns.toReversed().map((lsn) => {
    const records = [
      { lsn: lsn - 1, group: rowGroup },
      { lsn, group: 0 },
    ];
    const notes = [
      { type: 'mtr-closed', txn: lsn, records },
      { type: 'commit-returned', txn: lsn },
    ];
    return { notes } as unknown as AuroraEvent;
  });

it.each([
  [1_012, 0],
  [1_009, 1],
  [1_003, 3],
  [1_000, 4],
])('a recovery that keeps the log up to %i loses %i of the commits before it', (tail, expected) => {
  const events = commits(0, 1_003, 1_006, 1_009, 1_012);
  expect(findLostCommits({ tails: [tail] }, events)).toHaveLength(expected);
});

it('a commit is lost with its row’s record, even if its commit record and later commits are kept', () => {
  const events = [...commits(0, 1_009), ...commits(1, 1_003, 1_006)];
  expect(findLostCommits({ tails: [1_009, 1_002] }, events)).toEqual([1_006]);
});
