import { describe, expect, it } from 'vitest';
import { DemonstrationRunner } from './demonstration.testkit.ts';

describe('volume growth', () => {
  const demo = new DemonstrationRunner('growth');

  it('adds protection groups under load without failing any statement', () => {
    expect(demo.view.groups).toHaveLength(2);
    demo.runToMs(3_000);
    expect(demo.view.groups.length).toBeGreaterThan(3);
    expect(demo.notesOfType('statement-failed')).toEqual([]);
    expect(demo.notesOfType('commit-returned').length).toBeGreaterThanOrEqual(480);
  });

  it('mixes the pages of three databases within protection groups', () => {
    const writers = new Map<number, Set<number | null>>();
    for (const { records, session } of demo.notesOfType('mtr-closed'))
      for (const { group } of records)
        writers.set(group, (writers.get(group) ?? new Set()).add(session));
    expect([...writers.values()].filter((sessions) => sessions.size >= 2).length).toBeGreaterThan(
      2,
    );
  });
});

describe('a corrupt page', () => {
  const demo = new DemonstrationRunner('damaged-page').runToMs(3_000);

  it('is detected by its checksum, repaired from a peer and never served', () => {
    const [damaged] = demo.notesOfType('block-damaged');
    const [bad] = demo.notesOfType('block-bad');
    const [repaired] = demo.notesOfType('block-repaired');
    expect([damaged?.segment, bad?.segment, repaired?.segment]).toEqual(['0/c', '0/c', '0/c']);
    expect(repaired?.peer).not.toBe('0/c');
    const served = demo
      .notesOfType('page-answered')
      .filter(
        ({ segment, page, atUs }) =>
          segment === '0/c' &&
          page === damaged?.page &&
          atUs > (damaged?.atUs ?? 0) &&
          atUs < (repaired?.atUs ?? 0),
      );
    expect(served).toEqual([]);
  });
});

describe('point-in-time restore', () => {
  const demo = new DemonstrationRunner('restore').runToMs(5_000);

  it('creates a separate volume without the later commits', () => {
    const [restored] = demo.notesOfType('volume-restored');
    expect(restored?.atUs).toBeGreaterThan(2_000_000);
    const [reply] = demo.events.flatMap(({ envelope }) =>
      envelope.type === 'REPLY' && envelope.to === 'you2' ? [envelope.message.result] : [],
    );
    expect(reply?.kind).toBe('rows');
    const rows = reply?.kind === 'rows' ? reply.rows : [];
    expect(rows.length).toBeGreaterThan(100);
    expect(rows.filter(([id]) => id === 7)).toEqual([]);
    expect(demo.notesOfType('commit-returned').some(({ session }) => session === 101)).toBe(true);
  });
});
