import { describe, expect, it } from 'vitest';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import { DemonstrationRunner } from './demonstration.testkit.ts';

/** Returns the replies that a client received, in order. */
const repliesTo = (demo: DemonstrationRunner, client: string): readonly QueryReply[] =>
  demo.events.flatMap(({ envelope }) =>
    envelope.type === 'REPLY' && envelope.to === client && envelope.lost === null
      ? [envelope.message]
      : [],
  );

/** Returns the primary keys of the rows in a reply. */
const keysOf = (reply: QueryReply | undefined): readonly unknown[] =>
  reply?.result?.kind === 'rows' ? reply.result.rows.map(([id]) => id) : [];

describe('recovery from a writer crash', () => {
  const demo = new DemonstrationRunner('crash-recovery').runToMs(2_000);
  const [points] = demo.notesOfType('recovery-points');
  const [range] = demo.notesOfType('range-recorded');

  it('annuls the records above a gap, and allocates new LSNs above them', () => {
    expect(points?.annulled).toBe(6);
    expect(range?.above).toBe(points?.vdl);
    const [opened] = demo.notesOfType('volume-opened');
    expect(opened).toMatchObject({ epoch: 2, undo: 1 });
    expect(opened?.next).toBe((range?.upTo ?? 0) + 1);
    expect(
      demo.notesOfType('truncated').filter(({ dropped }) => dropped > 0).length,
    ).toBeGreaterThan(3);
  });

  it('annuls no acknowledged commit', () => {
    const before = demo
      .notesOfType('commit-returned')
      .filter(({ atUs }) => atUs < (points?.atUs ?? 0));
    expect(before.length).toBeGreaterThan(5);
    expect(before.filter(({ lsn }) => lsn > (points?.vdl ?? 0))).toEqual([]);
  });

  it('undoes interrupted transactions while new ones run', () => {
    const [undone] = demo.notesOfType('rolled-back');
    expect(undone?.session).toBeLessThan(0);
    const compensating = new Set(
      demo
        .notesOfType('mtr-closed')
        .flatMap(({ records }) =>
          records.filter(({ kind }) => kind === 'clr').map(({ lsn }) => lsn),
        ),
    );
    const marked = new DemonstrationRunner('crash-recovery').runToMs(
      (undone?.atUs ?? 0) / 1_000 + 1,
    ).view.groups;
    const undoes = marked.flatMap(({ segments }) => segments.flatMap((each) => each.undoes));
    expect(undoes.length).toBeGreaterThan(0);
    expect(undoes.filter((lsn) => !compensating.has(lsn))).toEqual([]);
    const commits = demo.notesOfType('commit-returned').filter(({ atUs }) => atUs > 260_000);
    expect(commits.length).toBeGreaterThan(100);
    const errors = repliesTo(demo, 'you2').map(({ problem }) => problem);
    expect(errors.some((problem) => problem?.includes('outcome is unknown'))).toBe(true);
  });
});

describe('failover', () => {
  const demo = new DemonstrationRunner('failover').runToMs(3_000);

  it('goes through its phases in order and moves the endpoint to R1', () => {
    const steps = demo.notesOfType('failover').map(({ step }) => step);
    expect(steps).toEqual(['detecting', 'electing', 'promoting', 'reconnecting', 'done']);
    expect(demo.notesOfType('endpoint').map(({ writer }) => writer)).toEqual(['R1']);
    expect(demo.view.volume.epoch).toBe(2);
  });

  it('lets clients reconnect and commit on the new writer', () => {
    const [opened] = demo.notesOfType('volume-opened');
    const commits = demo
      .notesOfType('commit-returned')
      .filter(({ atUs }) => atUs > (opened?.atUs ?? 0));
    expect(commits.length).toBeGreaterThan(100);
    expect(
      demo.notesOfType('reconnect').filter(({ state }) => state === 'found').length,
    ).toBeGreaterThan(0);
  });
});

describe('failover without a replica', () => {
  it('starts a new instance, which takes longer', () => {
    const demo = new DemonstrationRunner('failover-alone').runToMs(20_000);
    const [opened] = demo.notesOfType('volume-opened');
    expect(opened?.instance).toBe('W2');
    expect(demo.notesOfType('endpoint').map(({ writer }) => writer)).toEqual(['W2']);
    const [other] = new DemonstrationRunner('failover').runToMs(3_000).notesOfType('volume-opened');
    expect(opened?.atUs).toBeGreaterThan(5 * (other?.atUs ?? 0));
    expect(demo.notesOfType('commit-returned').some(({ atUs }) => atUs > (opened?.atUs ?? 0))).toBe(
      true,
    );
  });
});

describe('a zombie writer', () => {
  const demo = new DemonstrationRunner('zombie').runToMs(3_000);
  const [raised] = demo.notesOfType('epoch-raised');

  it('is rejected by storage and fenced, and no acknowledged commit is lost', () => {
    expect(demo.notesOfType('fenced').map(({ instance }) => instance)).toEqual(['W']);
    const refused = [
      ...demo.notesOfType('refused').filter(({ sender }) => sender === 'W'),
      ...demo.notesOfType('page-refused').filter(({ instance }) => instance === 'W'),
    ];
    expect(refused.length).toBeGreaterThan(0);
    expect(new Set(refused.map(({ reason }) => reason))).toEqual(new Set(['stale-volume-epoch']));
    const [points] = demo.notesOfType('recovery-points');
    const lost = demo
      .notesOfType('commit-returned')
      .filter(({ lsn, atUs }) => atUs < (raised?.atUs ?? 0) && lsn > (points?.vdl ?? 0));
    expect(lost).toEqual([]);
  });
});

describe('a lagging replica', () => {
  it('reads an older snapshot than the other replica, but only whole mini-transactions', () => {
    const demo = new DemonstrationRunner('replica-lag').runToMs(260);
    const lag = (replica: string) =>
      demo
        .notesOfType('read-view')
        .filter((view) => view.replica === replica && view.atUs > 150_000);
    const mean = (replica: string) =>
      lag(replica).reduce((sum, { lagUs }) => sum + lagUs, 0) / lag(replica).length;
    expect(mean('R1')).toBeGreaterThan(3 * mean('R2'));
    const ends = new Set(
      demo
        .notesOfType('mtr-closed')
        .flatMap(({ records }) => records.filter((r) => r.cpl).map((r) => r.lsn)),
    );
    expect(lag('R1').filter(({ to }) => !ends.has(to))).toEqual([]);
  });
});

describe('a long query on a replica', () => {
  it('holds back the minimum read point of the volume until it ends', () => {
    const demo = new DemonstrationRunner('long-query').runToMs(4_900);
    const held = demo.view.volume;
    expect(held.vdl - held.pgmrpl).toBeGreaterThan(500);
    const floors = (view: typeof demo.view) =>
      Math.max(...view.groups.flatMap(({ segments }) => segments.map(({ floor }) => floor)));
    expect(floors(demo.view)).toBeLessThanOrEqual(held.pgmrpl);
    demo.runToMs(8_000);
    const after = demo.view.volume;
    expect(after.vdl - after.pgmrpl).toBeLessThan(200);
    expect(floors(demo.view)).toBeGreaterThan(held.pgmrpl);
  });
});

describe('a stale read on a replica', () => {
  it('can miss a row whose commit was already acknowledged', () => {
    const demo = new DemonstrationRunner('unread-own-write').runToMs(900);
    const commit = demo.notesOfType('commit-returned').find(({ session }) => session === 101);
    const query = demo.notesOfType('statement').find(({ session }) => session === 102);
    expect(commit?.atUs).toBeLessThan(query?.atUs ?? 0);
    const [reply] = repliesTo(demo, 'you2');
    expect(keysOf(reply).length).toBeGreaterThan(100);
    expect(keysOf(reply)).not.toContain(5);
  });
});
