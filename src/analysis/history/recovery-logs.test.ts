import { describe, expect, it } from 'vitest';
import { RECOVERY_CASES, runRecoveryCase } from './recovery-logs.testkit.ts';
import { deriveSixLogs } from './recovery-logs.ts';
import type { SixLogs } from './recovery-logs-types.ts';

const segmentOn = ({ zones }: SixLogs, host: string) =>
  zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === host)?.segment;
const writeOn = (logs: SixLogs, host: string) => [
  ...new Set(segmentOn(logs, host)?.records.filter((_, i) => logs.columns[i]?.isInWrite)),
];
const rolesOf = ({ zones }: SixLogs) =>
  Object.fromEntries(zones.flatMap(({ instances }) => instances.map(({ id, role }) => [id, role])));

describe.each(RECOVERY_CASES)('%s', (name) => {
  const { cluster, source, records, logs } = runRecoveryCase(name);

  it('shows the SCL and the records that each segment has on disk', () => {
    expect(logs.columns.filter(({ isInWrite }) => isInWrite).map(({ lsn }) => lsn)).toEqual(
      records,
    );
    for (const { id, host, floor } of source.group.segments) {
      const { scl, log, aboveGap } = cluster.segment(id);
      const onDisk = [...log.slice(0), ...aboveGap].map(({ lsn }) => lsn);
      const shown = segmentOn(logs, host);
      expect(shown?.scl).toBe(scl);
      expect(shown?.records.map((state) => state !== 'missing' && state !== 'truncated')).toEqual(
        logs.columns.map(
          ({ lsn, isAnnulled }) => onDisk.includes(lsn) || (lsn <= floor && !isAnnulled),
        ),
      );
    }
  });

  it('shows the VDL at which the writer truncates the log', () => {
    const { recovery, ranges } = cluster.writer;
    expect(logs.recovery.vdl).toBe(recovery?.points?.vdl ?? ranges.at(-1)?.above ?? null);
  });

  it('does not depend on which positions were shown earlier', () => {
    const events = source.eventsNewestFirst().map((event) => ({ ...event }));
    for (const skipped of [200, 20, 90])
      deriveSixLogs({ ...source, eventsNewestFirst: () => events.slice(skipped) });
    expect(deriveSixLogs({ ...source, eventsNewestFirst: () => events })).toEqual(
      deriveSixLogs(source),
    );
  });
});

it.each([
  ['survived', 5, 3, { W: 'old writer', R1: 'new writer' }],
  ['second failover', 6, 3, { W: 'old writer', R1: 'old writer', R2: 'new writer' }],
  ['restarted', 6, 3, { W: 'writer', R1: 'read replica' }],
  ['new instance', 6, 3, { W: 'old writer', R1: 'read replica', W2: 'new writer' }],
  ['6 of 6', 6, 1, { W: 'old writer', R1: 'new writer' }],
  ['2 of 3', 3, 2, { W: 'old writer', R1: 'new writer' }],
] as const)('moves the VDL over a surviving write: %s', (name, replies, readQuorum, roles) => {
  const { logs, records } = runRecoveryCase(name);
  expect(logs.vdlBeforeCrash).toBe(Math.min(...records) - 1);
  expect(logs.recovery).toMatchObject({
    replies,
    readQuorum,
    hasReadQuorum: true,
    vdl: records.at(-1),
  });
  expect(rolesOf(logs)).toEqual(roles);
  expect(logs.columns.filter(({ followsJump }) => followsJump)).toHaveLength(
    name === 'second failover' ? 1 : 0,
  );
});

it.each([
  ['never sent', 'missing'],
  ['annulled', 'annulled'],
  ['truncated', 'truncated'],
] as const)('keeps a lost write visible: %s', (name, onA1) => {
  const { logs, records } = runRecoveryCase(name);
  expect(logs.columns.filter(({ isAnnulled }) => isAnnulled).map(({ lsn }) => lsn)).toEqual(
    records,
  );
  expect([writeOn(logs, 'A1'), writeOn(logs, 'B1')]).toEqual([[onA1], ['missing']]);
  expect(logs.recovery.vdl).toBe(logs.vdlBeforeCrash);
});

it('gives an empty column to the VDL of a writer that crashed before its first write', () => {
  const { logs, cluster } = runRecoveryCase('two failovers in a row');
  const lsn = cluster.writer.ranges[0]?.upTo;
  expect(logs.vdlBeforeCrash).toBe(lsn);
  expect(logs.columns.at(-1)).toMatchObject({ lsn, followsJump: true, isAnnulled: false });
  expect(segmentOn(logs, 'A1')?.records.at(-1)).toBe('missing');
});

it('shows records beyond a gap', () => {
  expect(writeOn(runRecoveryCase('gap').logs, 'B1')).toEqual(['beyond gap']);
});

it('moves the VDL backward when a write quorum of 3 loses a commit', () => {
  const { logs, records } = runRecoveryCase('3 of 6');
  expect([logs.vdlBeforeCrash, logs.recovery.vdl]).toEqual([
    records.at(-1),
    Math.min(...records) - 1,
  ]);
});

it.each([
  ['killed in recovery', { replies: 0, hasReadQuorum: false }],
  ['no read quorum', { replies: 2, hasReadQuorum: false, missingWriteQuorum: null }],
  ['no write quorum', { replies: 3, hasReadQuorum: true, missingWriteQuorum: 4 }],
] as const)('shows what an unfinished recovery lacks: %s', (name, expected) => {
  expect(runRecoveryCase(name).logs.recovery).toMatchObject(expected);
});
