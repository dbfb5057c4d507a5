import { expect, it } from 'vitest';
import { createWorld } from '../../../scenario/open.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { promotionTimeUs } from '../../../sim/aurora/settings/promotion.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { UNTIL_WRITTEN } from './actions.ts';
import { readAttempt } from './attempt.ts';
import {
  failoverActs,
  NODES,
  nodesExcept,
  openingWithQuorum,
  readActs,
  type WriteQuorum,
  writeActs,
} from './attempt-run.ts';

const WORD = "l'été 🎉";
const SUBSETS = Array.from({ length: 63 }, (_, k) =>
  NODES.filter((_, bit) => (k + 1) & (1 << bit)),
);
const subsetsOfSize = (size: number) => SUBSETS.filter(({ length }) => length === size);

/** Runs an attempt to recovery's decision or, with `reads`, to the result of the SELECT. */
function run(quorum: WriteQuorum, holders: string[], repliers: string[], reads = false) {
  const { run, at } = openingWithQuorum(quorum);
  const crashUs = at.timeUs + UNTIL_WRITTEN.timeoutUs;
  const decidedUs = at.timeUs + promotionTimeUs(run.scenario.config) + millis(60);
  const timed = (timeUs: number, acts: readonly Act[]) =>
    acts.map((act) => ({ at: endOfInstant(timeUs), act }));
  const interventions = [
    ...run.interventions,
    ...timed(at.timeUs, writeActs(holders, WORD)),
    ...timed(crashUs, failoverActs(repliers)),
    ...timed(decidedUs, reads ? readActs(nodesExcept(repliers)) : []),
  ];
  const world = createWorld({ ...run, interventions });
  const events: AuroraEvent[] = [];
  while (world.hasEventBy(endOfInstant(decidedUs + (reads ? millis(540) : 0))))
    events.push(world.step()!);
  return readAttempt(events.filter(({ timeUs }) => timeUs >= at.timeUs));
}

/** The segments of the one protection group lie on the nodes in order. */
const segmentsOn = (nodes: readonly string[]) =>
  nodes.map((id) => `0/${'abcdef'[NODES.indexOf(id)]}`);

function check(
  quorum: WriteQuorum,
  holders: string[],
  repliers: string[],
  reads = false,
): boolean | null {
  const attempt = run(quorum, holders, repliers, reads);
  const overlap = holders.filter((id) => repliers.includes(id));
  const isKept = repliers.length >= 3 ? overlap.length > 0 : null;
  const name = `quorum ${quorum}: written to ${holders}, replies from ${repliers}`;
  expect(attempt.holders.toSorted(), name).toEqual(segmentsOn(holders));
  expect(attempt.overlap.toSorted(), name).toEqual(segmentsOn(overlap));
  expect(attempt.repliers.toSorted(), name).toEqual(segmentsOn(repliers));
  expect(attempt, name).toMatchObject({
    isCommitted: holders.length >= quorum,
    isKept,
    result: reads ? (isKept ? WORD : null) : undefined,
  });
  return attempt.isKept;
}

it.each([
  [4, 300, 0],
  [3, 400, 20],
] as const)(
  'with a write quorum of %i, of %i pairs of bare quorums, %i lose the commit',
  (quorum, pairs, lost) => {
    const results = subsetsOfSize(quorum).flatMap((holders) =>
      subsetsOfSize(3).map((repliers) => check(quorum, holders, repliers)),
    );
    expect(results).toHaveLength(pairs);
    expect(results.filter((isKept) => !isKept)).toHaveLength(lost);
  },
);

it.each([4, 3] as const)(
  'with a write quorum of %i, sets of every size act as they overlap',
  (quorum) => {
    for (const written of NODES.keys())
      for (const replied of NODES.keys())
        check(quorum, NODES.slice(0, written + 1), NODES.slice(-replied - 1));
  },
);

it('a SELECT with all nodes back finds the row only if the sets overlapped', () => {
  for (const holders of subsetsOfSize(3)) check(3, holders, [...nodesExcept(holders)], true);
  for (const holders of subsetsOfSize(4))
    check(
      4,
      holders,
      NODES.filter((id) => id === holders[0] || !holders.includes(id)),
      true,
    );
});
