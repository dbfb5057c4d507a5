import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { fuzzedRun } from '../account/clients/random-runs.testkit.ts';
import { followWrite, startWrite, type WriteLifecycle } from '../requests/write/write-lifecycle.ts';
import { fateOf, segmentsHolding } from './write-fate.ts';
import { WriteIndex } from './write-index.ts';
import type { WriteRecord } from './write-record.ts';

const update = (id: number, value: string): Statement => ({
  kind: 'update',
  table: { database: 'shop', table: 'orders' },
  set: [{ column: 'item', value }],
  where: [{ column: 'id', is: '=', value: id }],
});
const sql = (...statements: readonly Statement[]): Act => ({
  op: 'sql',
  session: FIRST_CONSOLE_SESSION,
  endpoint: 'cluster',
  statements,
  text: 'typed',
});
const runWith = (...acts: readonly (readonly [timeUs: number, Act])[]): Run => ({
  ...createSixCopiesRun(),
  interventions: acts.map(([timeUs, act]) => ({ at: { timeUs, n: 0 }, act })),
});

function play(run: Run, untilUs: number) {
  const [world, writes] = [createWorld(run), new WriteIndex()];
  for (const event of world.runUntil(untilUs)) writes.read(event);
  return { world, writes };
}

const WORD = update(2_000, 'pear');
const WORD_ACTS = [
  [millis(100), { op: 'reserve-row', id: 2_000 }],
  [millis(100), sql(WORD)],
] as const;

/** R1 annuls the word and dies. The nodes that have the word coalesce it, and W recovers from them. */
const WORD_RETURNS =
  '#v1.d.tVdLDoIwEL2LBzBAMxTO0rgkrowJRnfc3TedTtsB0bhgO0PLm-97Td-wmMUIZz_53ruxJf67SL_bE1pHxFtAIPM0yZWP0wVbQsB2zTAiTkRq0qd2t0q-2iEdTYmCy_egNNP8SthYwBUvJKUshIZBaiGKisos9ItaoO6v90guh_AnozZkxDeePzBSxGE4iY9yPnpRslVeearUzNq6nhq102q21A5xbWZH7e12FLILpSsuKZ668JvKFU_5hrrBUQ047orgW3IpknJGQKsL0VQuuS654osi4zOn0EJ25YSO5P3DAyR9Qgxn2yffuH6_-jUtJkb8ryH2mDx2QyTzuk82TaF7AOmS6S97Zlne';

const factsOf = (write: WriteRecord) => ({
  ...fateOf(write),
  records: write.records,
  groups: write.groups.map(({ id, stored, acked, hasQuorum }) => [id, stored, acked, hasQuorum]),
});

/** Gives every event to each seventh write, beside an index that is copied now and then. */
function followSomeWrites(run: Run) {
  let writes = new WriteIndex(Infinity);
  const followed = new Map<number, WriteLifecycle>();
  for (const event of createWorld(run).runUntil(run.scenario.lengthUs)) {
    if (event.count % 997 === 0) writes = writes.copy();
    writes.read(event);
    for (const [id, write] of followed) followed.set(id, followWrite(write, event));
    const begun = writes.changed.find(({ attempts }) => attempts.at(0)?.count === event.count);
    const write = begun && begun.id % 7 === 0 && followed.size < 40 && startWrite(event);
    if (write) followed.set(begun.id, write);
  }
  return { writes, followed };
}

describe('WriteIndex', () => {
  it.each([
    ['swarm', 1],
    ['writer-crash', 2],
    ['zone-and-one', 1],
    ['two-writers', 8],
    ['application', 1],
  ] as const)('agrees with passing every note to every write (%s, seed %i)', (profile, seed) => {
    const { writes, followed } = followSomeWrites(fuzzedRun(profile, seed));
    // The index follows a transaction past a failed statement, at which the steps end.
    const compared = [...followed].filter(([, { reply }]) => !reply?.problem || reply.lost);
    expect(compared.length).toBeGreaterThan(3);
    for (const [id, write] of compared) expect(factsOf(writes.all[id]!)).toEqual(factsOf(write));
  });

  it('keeps the word, but few other writes, however many follow', () => {
    const others = Array.from({ length: 300 }, (_, k) => update(2_040, `value ${k}`));
    const { world, writes } = play(
      runWith(...WORD_ACTS, [millis(110), sql(...others)]),
      seconds(5),
    );
    expect(writes.all.length).toBeLessThan(80);
    expect(writes.find(others.at(-1)!)?.isConfirmed).toBe(true);
    expect(fateOf(writes.copy().find(WORD)!, world)).toEqual({
      client: 'committed',
      storage: 'durable',
    });
  });

  it('keeps one record of a transaction, also past a statement that fails', () => {
    const failing = { ...update(2_040, 'x'), table: { database: 'shop', table: 'missing' } };
    const first = sql({ kind: 'begin' }, WORD, failing);
    const run = runWith([millis(100), first], [millis(200), sql({ kind: 'commit' })]);
    expect(fateOf(play(run, millis(190)).writes.find(WORD)!).storage).toBe('open');
    const { own } = play(run, millis(300)).writes;
    expect(own.map((write) => [write.attempts.length, fateOf(write).client])).toEqual([
      [3, 'committed'],
    ]);
  });
});

describe('fateOf', () => {
  const { milestones } = play(runWith(...WORD_ACTS), millis(200)).writes.find(WORD)!;
  const timeOf = (type: string): number =>
    milestones.slice(0).find(({ note }) => note.type === type)!.timeUs;
  const fateAfter = (untilUs: number, ...acts: readonly (readonly [number, Act])[]) => {
    const { world, writes } = play(runWith(...WORD_ACTS, ...acts), untilUs);
    return Object.values(fateOf(writes.find(WORD)!, world)).join(' ');
  };
  const crash: Act = { op: 'crash', target: 'W' };

  it('lets recovery decide a write whose writer failed before it was durable', () => {
    const [unsent, unacked] = [timeOf('commit-queued') + 1, timeOf('vdl') - 1];
    expect(fateAfter(unsent)).toBe('waiting pending');
    expect(fateAfter(unacked + 10, [unacked, crash])).toMatch(/undecided/);
    expect(fateAfter(seconds(21), [unsent, crash])).toBe('unknown discarded');
    expect(fateAfter(seconds(21), [unacked, crash])).toBe('unknown recovered');
  });

  it('follows a later recovery that brings back a write which a quorum of three had lost', () => {
    const link = decodeLink(WORD_RETURNS);
    if (!link.ok) throw new Error(link.problem);
    const { run } = link.value.link;
    const [lost, back] = [seconds(8), seconds(26)].map((untilUs) => {
      const { world, writes } = play(run, untilUs);
      const view = buildClusterView(world);
      const word = writes.word as WriteRecord;
      return {
        ...fateOf(word, world),
        isAnnulled: isRecordAnnulled(view, word.commitLsn as number, 0),
        holders: segmentsHolding(word, view).length,
        lostCommits: writes.lostCommits.count(world),
      };
    });
    expect(lost).toMatchObject({ storage: 'discarded', isAnnulled: true, lostCommits: 8 });
    // The second recovery ends the log at LSN 1030, so only the commits at 1033 and 1036 stay lost.
    expect(back).toEqual({
      client: 'committed',
      storage: 'recovered',
      isAnnulled: false,
      holders: 6,
      lostCommits: 2,
    });
  });

  it('keeps what the client was told when every disk is destroyed', () => {
    const losses = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].map(
      (target) => [millis(200), { op: 'lose', target }] as readonly [number, Act],
    );
    expect(fateAfter(millis(300), ...losses.slice(1))).toBe('committed durable');
    expect(fateAfter(millis(300), ...losses)).toBe('committed destroyed');
  });
});
