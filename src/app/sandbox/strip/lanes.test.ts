import { scaleLinear } from 'd3-scale';
import { expect, it } from 'vitest';
import { presetWith } from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { kill, without } from '../../../analysis/account/without/without.testkit.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { timeAxis } from './axis.ts';
import { layOutDots } from './commit-dots.ts';
import { layOutRow, listLanes, noteOf } from './lanes.ts';
import { layOutFailures, layOutLane, type StripSpace } from './layout.ts';
import { describeTime } from './strip-text.ts';

const untilUs = seconds(8);
const space: StripSpace = {
  axis: scaleLinear([0, untilUs], [0, 1]),
  widthPx: 800,
  isNarrow: false,
  measure: (text) => 6.5 * text.length,
};
const killing = (target: string): Run => presetWith('one-row', [[300, kill(target)]]);
const accountOf = (run: Run) => computeAccount(run, endOfInstant(untilUs));
const failover = accountOf(killing('W'));

type Lane = ReturnType<typeof listLanes>[number];
const boxesOf = (lane: Lane) =>
  layOutLane(space, lane.stretches, { ...lane, requests: 'reads', untilUs, hasDots: true });

it('marks a failed read, without an outage', () => {
  const account = accountOf(killing('R1'));
  const reads = listLanes([account], null)[1]!;
  expect(boxesOf(reads).map(({ kind }) => kind)).toEqual(['normal']);
  const [mark, ...others] = layOutFailures(space, reads.failures ?? []);
  expect([mark!.right - mark!.left, others]).toEqual([3, []]);
  expect(describeTime(account, seconds(1)).at(-1)).toMatch(/^reads: \d+ reads, .*, 1 failed$/);
});

it('shows the reads that are answered while writes are stopped', () => {
  const [writes, reads] = listLanes([failover], null);
  const stop = boxesOf(writes!).find(({ kind }) => kind === 'stopped')!;
  const dots = layOutDots(space, reads!.successes!, boxesOf(reads!), false);
  expect(
    dots.filter(({ left, right }) => left > stop.left && right < stop.right).length,
  ).toBeGreaterThan(5);
});

it('gives both runs of a comparison a row for their reads', () => {
  const run = killing('R1');
  const lanes = listLanes([accountOf(without(run, 0)), accountOf(run)], null);
  expect(lanes.map(({ name, failures }) => [name, failures?.length])).toEqual([
    ['Without 1', undefined],
    ['its reads', 0],
    ['With 1', undefined],
    ['its reads', 1],
  ]);
});

it('shows no reads beside MySQL, whose own reads it lacks', () => {
  const { writes, commits } = failover;
  const mysql = {
    untilUs,
    writes,
    commits,
    failovers: [],
    replica: null,
    catchUp: null,
    isFarBehind: false,
    phrases: new Map(),
  };
  expect(listLanes([failover], mysql).map(({ name }) => name)).toEqual(['Aurora', 'MySQL']);
  expect(describeTime(failover, seconds(3), mysql).join()).not.toContain('reads');
});

it('leaves out the totals of two stops where the handle would cover them', () => {
  const lanes = listLanes([failover, failover], null).map((lane) => ({
    ...lane,
    stretches: lane.stretches.map((each) => ({ ...each, caveat: '' })),
  }));
  expect(noteOf(space, lanes)).toMatch(/so far/);
  expect(noteOf(space, lanes, 100)).toBe('');
});

it('gives a repair a row of its own, with room for the names of its phases', () => {
  const run = presetWith(
    'quiet',
    [
      [250, kill('A1')],
      [2_250, { op: 'replace', target: 'A1', reason: 'suspected' }],
    ],
    { hostsPerZone: 3, detection: { ...createHomeRun().scenario.config.detection, on: false } },
  );
  const account = accountOf(run);
  const lanes = listLanes([account], null);
  expect(lanes.map(({ name }) => name)).toEqual(['Writes', 'Repair']);
  const { axis } = timeAxis([account], untilUs, space.widthPx);
  expect(
    layOutRow({ ...space, axis }, lanes[1]!, untilUs)
      .map(({ text }) => text)
      .sort(),
  ).toEqual([
    expect.stringMatching(/^copying, 5\.\d\ss so far$/),
    expect.stringMatching(/^waiting 2\.0\ss$/),
  ]);
  expect(listLanes([account, account], null)).toHaveLength(2);
});
