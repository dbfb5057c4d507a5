/** Checks the record counts that screens derive from LSNs against the records in the run's events. */
import { describe, expect, it } from 'vitest';
import { deriveOutside } from '../../analysis/cluster/outside.ts';
import { RunSource } from '../../analysis/cluster/run-source.testkit.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { countRecordsNotBackedUp } from '../../status/cluster/repair.ts';
import { serviceDetails } from '../../web/workbench/inspector/facts/service-details.ts';

const eventsOf = (run: RunSource) => [...run.source().eventsNewestFirst()].reverse();

/** Returns the LSN of each record that was written, and that no recovery annulled. */
function writtenLsns(run: RunSource): readonly number[] {
  let lsns: number[] = [];
  for (const note of eventsOf(run).flatMap(({ notes }) => notes)) {
    if (note.type === 'mtr-closed') lsns.push(...note.records.map(({ lsn }) => lsn));
    if (note.type === 'recovery-points') lsns = lsns.filter((lsn) => lsn <= note.vdl);
  }
  return lsns;
}

const homeAt = (us: number) => new RunSource(createHomeRun()).to(us);

function destroyFirstGroup(run: RunSource): RunSource {
  const { segments } = run.source(0).group;
  return run.act(...segments.map(({ host }) => ({ op: 'lose', target: host }) as const));
}

describe('the records that are not backed up', () => {
  it('are 12 of 51 once all six disks are destroyed at 1 s', () => {
    const run = destroyFirstGroup(homeAt(1_000_000)).after(1_000_000);
    expect([countRecordsNotBackedUp(run.source().view), writtenLsns(run).length]).toEqual([12, 51]);
  });

  it.each([
    ['before any backup', () => homeAt(50_000)],
    ['after a failover', () => homeAt(400_000).kill('W').until('volume-opened', 'commit-returned')],
    ['among several groups', () => RunSource.fromStart('first-write').to(300_000)],
  ])('match the events %s, in the caption and in Inspect', (_, open) => {
    const run = destroyFirstGroup(open()).after(100_000);
    const { view } = run.source();
    const count = writtenLsns(run).filter((lsn) => lsn > view.store!.backedUpTo).length;
    expect(count).toBeGreaterThan(0);
    expect(countRecordsNotBackedUp(view)).toBe(count);
    expect(serviceDetails(view, 'S3')?.keyFacts).toContainEqual({
      label: 'Records not backed up',
      value: String(count),
    });
  });
});

it('a dead node has missed only the records that were written, across a failover', () => {
  const run = homeAt(400_000).kill('A1', 'W').until('volume-opened').after(3_000_000);
  const source = run.source();
  const [dead, peer] = source.group.segments;
  const count = writtenLsns(run).filter((lsn) => lsn > dead!.highest && lsn <= peer!.scl).length;
  expect(JSON.stringify(deriveOutside(source, { lsnsPerColumn: 5 }))).toContain(
    `missed ${count} records`,
  );
});
