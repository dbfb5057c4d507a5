import { describe, expect, it } from 'vitest';
import type { Account } from '../../../analysis/account/account.ts';
import {
  presetWith,
  type TimedActs,
} from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { RunRecording } from '../../../analysis/account/run-recording.ts';
import { kill } from '../../../analysis/account/without/without.testkit.ts';
import { describePhase } from '../../../analysis/failover/phases.ts';
import { createWorld } from '../../../scenario/open.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { DNS_DELAY_TEXT } from '../../../text/failover-time.ts';
import { timeAxis } from './axis.ts';
import { expectedFailoverUs } from './failover-axis.ts';
import { layOutRow, listLanes, noteOf, withUnstatedCaveats } from './lanes.ts';
import { type Box, layOutMarks, placeMarks } from './layout.ts';
import { layOutPhaseNames } from './phase-bars.ts';
import { describeTime } from './strip-text.ts';
import { borrowIdleTime, chooseSpans, requestsOf } from './widen-writes.ts';

const run = presetWith('one-row', [[400, kill('W')]]);
const recording = RunRecording.start(run, createWorld(run));
recording.advanceTo(endOfInstant(millis(19_000)), Infinity);
const accountAt = (ms: number): Account => recording.accountAt(endOfInstant(millis(ms)));
const plain = (text = '') => text.replace(/\s/g, ' ');
const textsOf = (boxes: readonly Box[] = []) => boxes.flatMap(({ text }) => plain(text) || []);

function draw(ms: number, widthPx = 1_000, stated = '') {
  const account = accountAt(ms);
  const expectedUs = expectedFailoverUs(run.scenario.config);
  const stripAxis = timeAxis([account], account.untilUs, widthPx, null, expectedUs);
  const space = {
    ...stripAxis,
    axis: borrowIdleTime(stripAxis.axis, account, widthPx),
    widthPx,
    isNarrow: widthPx < 400,
    measure: (text: string) => 5.7 * text.length,
  };
  const lanes = withUnstatedCaveats(listLanes([account], null, space.spans), stated);
  const [writes = [], reads] = lanes.map((lane) => layOutRow(space, lane, account.untilUs));
  const marks = layOutMarks(space, placeMarks(space, account.entries));
  const names = layOutPhaseNames(space, writes, marks);
  const bar = (kind: Box['kind']) => writes.find((each) => each.kind === kind)!;
  return { writes, reads, names, bar, note: plain(noteOf(space, lanes)) };
}

describe('a failover on the strip', () => {
  it('has its phases to scale, and names a recovery of a few milliseconds', () => {
    const { writes, bar } = draw(19_000);
    const px = (kind: Box['kind']) => bar(kind).right - bar(kind).left;
    expect(px('restarting') / px('noticing')).toBeCloseTo(11 / 6.6, 1);
    expect(px('recovery')).toBe(6);
    expect(px('reconnecting')).toBeLessThan(8);
    expect(textsOf(writes)).toEqual(
      expect.arrayContaining(['restarting 11 s', 'noticing 6.6 s', 'recovery 4.9 ms →']),
    );
  });

  it('does not set those milliseconds against MySQL’s replay', () => {
    const account = accountAt(19_000);
    const [aurora] = listLanes([account], account as unknown as MysqlAccount);
    expect(aurora?.phases?.slice(0, 3).map(describePhase).map(plain)).toEqual([
      'noticing 6.6 s',
      'restarting 11 s',
      'nothing to replay',
    ]);
  });

  it('does not widen Aurora’s first write while MySQL still replays', () => {
    const account = accountAt(19_000);
    const besideMysql = (toUs: number) => {
      const failovers = [{ fromUs: millis(400), toUs, isOpen: false, phases: [] }];
      const mysql = { ...account, failovers } as unknown as MysqlAccount;
      return requestsOf(chooseSpans(account, 1_000, mysql));
    };
    expect(besideMysql(millis(18_000))).toHaveLength(1);
    expect(besideMysql(millis(19_000))).toEqual([]);
  });

  it('says how long the running phase has lasted, above the reads that it stops', () => {
    const { writes, reads, bar, note } = draw(13_700);
    expect(textsOf(writes).sort()).toEqual(['noticing 6.6 s', 'restarting, 6.7 s so far']);
    expect(textsOf(reads)).toEqual(['no reads for 6.6 s so far']);
    const stop = reads?.find(({ kind }) => kind === 'stopped');
    expect(Math.abs((stop?.left ?? 0) - bar('restarting').left)).toBeLessThan(8);
    expect(note).toMatch(/writes stopped for 13 s so far$/);
  });

  it('names its first milliseconds, and moves no finished phase while it lasts', () => {
    expect(textsOf(draw(402).writes)).toContain('← noticing, 2.0 ms so far');
    const [early, late] = [8_000, 17_900].map((ms) => draw(ms).bar('noticing'));
    expect([late?.left, late?.right]).toEqual([early?.left, early?.right]);
  });

  it('has each name and each figure on a phone', () => {
    const { writes, names } = draw(19_000, 230);
    const shown = [...textsOf(writes), ...textsOf(names)].join();
    for (const text of ['noticing', '6.6 s', 'restarting', '11 s', 'recovery', '4.9 ms'])
      expect(shown).toContain(text);
  });

  it('states its caveat only if nothing else on the screen does', () => {
    const total = 'writes stopped for 18 s';
    expect(draw(19_000).note).toContain(`${total}, not counting DNS (about 10 s)`);
    expect(draw(19_000, 1_000, DNS_DELAY_TEXT).note).toBe(
      `to scale only within a failover    ${total}`,
    );
  });

  it('never shows its caveat without the figure that it qualifies', () => {
    const notes = [150, 190, 230, 400].map((widthPx) => draw(19_000, widthPx).note);
    expect(notes.filter((note) => note.includes('DNS') !== note.includes('18 s'))).toEqual([]);
    expect([notes[0], notes.at(-1)]).toEqual(['', expect.stringContaining('stopped for 18 s')]);
  });

  it('has a text alternative', () => {
    expect(describeTime(accountAt(19_000), millis(9_000)).slice(1).map(plain)).toEqual([
      'writes: stopped for 18 s, not counting DNS (about 10 s): noticing 6.6 s, restarting 11 s, nothing to replay, reconnecting 167 ms',
      'reads: stopped for 11 s',
    ]);
  });
});

it('draws the commits of an old writer that its successor cannot fence, and no outage', () => {
  const to = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
  const script: TimedActs[] = [
    [100, { op: 'partition', from: ['R1'], to, on: true }],
    [200, { op: 'promote', target: 'R1' }],
    [1_000, kill('W')],
  ];
  const stuck = presetWith('one-row', script, { engine: 12 });
  const layOut = (ms: number) => {
    const account = computeAccount(stuck, endOfInstant(millis(ms)));
    const axis = timeAxis([account], account.untilUs, 1_000);
    const space = { ...axis, widthPx: 1_000, isNarrow: false, measure: () => 0 };
    const [writes] = listLanes([account], null);
    return { phases: writes?.phases, boxes: layOutRow(space, writes!, account.untilUs) };
  };
  const { phases, boxes } = layOut(900);
  expect(phases).toEqual([]);
  expect(boxes.map(({ kind }) => kind)).toContain('commit');
  expect(layOut(1_500).phases).toMatchObject([{ kind: 'recovery', fromUs: millis(1_000) }]);
});

it('does not make the outage of a lagging MySQL look shorter than Aurora’s', () => {
  const [account, { untilUs, writes, commits }] = [accountAt(17_000), accountAt(9_000)];
  const mysql = { untilUs, writes, commits, failovers: [], replica: null, catchUp: null };
  const lanes = listLanes([account], { ...mysql, phrases: new Map(), isFarBehind: true });
  const space = { ...timeAxis([account], account.untilUs, 1_000), widthPx: 1_000, isNarrow: false };
  expect(plain(noteOf({ ...space, measure: () => 0 }, lanes))).toMatch(
    /17 s so far \(Aurora\), at least 8\.\d s \(MySQL\)/,
  );
});
