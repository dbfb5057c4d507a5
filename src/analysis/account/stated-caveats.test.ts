import { expect, it } from 'vitest';
import { FAILOVER_LINES, UNEQUAL_TIMERS_CAVEAT } from '../../scenario/compare/caveats.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { FAILOVER_TIME_CAVEAT, PUBLISHED_FAILOVER_TEXT } from '../../text/failover-time.ts';
import { presetWith } from './clients/record-clients.testkit.ts';
import { computeAccount } from './compute-account.ts';
import { findUnstated, hasCaveat, splitSentences } from './stated-caveats.ts';
import { kill } from './without/without.testkit.ts';
import { caveatsOfEntries, listLines } from './words/list-lines.ts';

const FAILOVER = splitSentences(FAILOVER_TIME_CAVEAT);

it('leaves only the caveats that a screen lacks, once each', () => {
  expect(findUnstated('', [...FAILOVER, ...FAILOVER])).toEqual(FAILOVER);
  expect(findUnstated(FAILOVER_TIME_CAVEAT, FAILOVER)).toEqual([]);
  expect(findUnstated('6.9 s, not counting restart and DNS delays', FAILOVER)).toEqual([
    PUBLISHED_FAILOVER_TEXT,
  ]);
});

it.each([0, 1])(
  'takes wording %i of Compare’s caveat for Aurora’s too, but not the reverse',
  (k) => {
    const both = splitSentences(UNEQUAL_TIMERS_CAVEAT);
    const shown = FAILOVER_LINES.unequal.map((wordings) => wordings[k]).join(' ');
    expect(findUnstated(shown, [...both, ...FAILOVER, 'including our timeout'])).toEqual([]);
    expect(findUnstated(FAILOVER_TIME_CAVEAT, both)).toEqual(both.slice(0, 1));
  },
);

it.each([
  ['a failover', ['W']],
  ['a repair', ['A1', 'B1', 'C1']],
])(
  'recognizes every wording of the caveats of %s, and keeps them out of the entries',
  (_, targets) => {
    const detection = { ...createHomeRun().scenario.config.detection, segmentUs: seconds(2) };
    const run = presetWith('one-row', [[250, ...targets.map(kill)]], { detection });
    const { entries, summary, writes } = computeAccount(run, endOfInstant(seconds(19)));
    const caveats = [...caveatsOfEntries(entries), ...writes.flatMap(({ caveat }) => caveat ?? [])];
    expect(caveats.length).toBeGreaterThan(1);
    expect(findUnstated(summary?.detail ?? '', caveats)).toEqual([]);
    expect(listLines(entries).filter(hasCaveat)).toEqual([]);
  },
);
