import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../cluster-model.ts';
import type { ClusterModel, RecordMark } from '../model.ts';
import { RECOVERY_CASES, runRecoveryCase } from '../recovery-cases.testkit.ts';

const ABSENT: readonly RecordMark[] = ['none', 'missing', 'truncated'];

const nodeOf = ({ zones }: ClusterModel, host: string) =>
  zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === host);
const marksOf = (model: ClusterModel, host: string, lsns: readonly number[]) => [
  ...new Set(
    nodeOf(model, host)?.marks?.filter((_, k) => lsns.includes(model.log.columns[k]!.lsn)),
  ),
];
const rolesOf = ({ zones }: ClusterModel) =>
  Object.fromEntries(zones.flatMap(({ instances }) => instances.map(({ id, role }) => [id, role])));
const markersOf = ({ log }: ClusterModel) =>
  Object.fromEntries(log.markers.map(({ id, lsn }) => [id, lsn]));
const recomputedVdlOf = ({ log }: ClusterModel) =>
  log.markers.find(({ wordings }) => wordings[0]?.startsWith('recomputed'))?.lsn;

describe.each(RECOVERY_CASES)('%s', (name) => {
  const { cluster, source, records, follows, model } = runRecoveryCase(name);
  const { columns } = model.log;

  it('shows the SCL and the records that each segment has on disk', () => {
    expect(columns.map(({ lsn }) => lsn)).toEqual(expect.arrayContaining(records));
    for (const { id, host, floor } of source.group.segments) {
      const { scl, log, aboveGap } = cluster.segment(id);
      const onDisk = [...log.slice(0), ...aboveGap].map(({ lsn }) => lsn);
      const shown = nodeOf(model, host);
      expect(shown?.scl).toBe(scl);
      expect(shown?.marks?.map((mark) => !ABSENT.includes(mark))).toEqual(
        columns.map(({ lsn, isAnnulled }) => onDisk.includes(lsn) || (lsn <= floor && !isAnnulled)),
      );
    }
  });

  it('shows the VDL at which the writer truncates the log', () => {
    const { recovery, ranges } = cluster.writer;
    expect(recomputedVdlOf(model)).toBe(recovery?.points?.vdl ?? ranges.at(-1)?.above);
  });

  it('does not depend on which positions were shown earlier', () => {
    const events = [...source.eventsNewestFirst()].map((event) => ({ ...event }));
    const derive = (skipped: number) =>
      deriveClusterModel(
        { ...source, eventsNewestFirst: () => events.slice(skipped) },
        { follows },
      );
    for (const skipped of [200, 20, 90]) derive(skipped);
    expect(derive(0)).toEqual(model);
  });
});

it.each([
  ['survived', 5, 3, { W: 'Old writer', R1: 'New writer' }],
  ['second failover', 6, 3, { W: 'Old writer', R1: 'Old writer', R2: 'New writer' }],
  ['restarted', 6, 3, { W: 'Writer', R1: 'Read replica' }],
  ['new instance', 6, 3, { W: 'Old writer', R1: 'Read replica', W2: 'New writer' }],
  ['6 of 6', 6, 1, { W: 'Old writer', R1: 'New writer' }],
  ['2 of 3', 3, 2, { W: 'Old writer', R1: 'New writer' }],
] as const)('moves the VDL over a surviving write: %s', (name, value, needed, roles) => {
  const { model, records } = runRecoveryCase(name);
  expect(markersOf(model)).toEqual({ 'old-vdl': Math.min(...records) - 1, vdl: records.at(-1) });
  expect(marksOf(model, 'A1', records)).toEqual(['durable']);
  expect(model.count).toMatchObject({ unit: 'replies', sets: [{ value, needed, isMet: true }] });
  expect(rolesOf(model)).toEqual(roles);
  expect(model.log.columns.filter(({ followsJump }) => followsJump)).toHaveLength(
    name === 'second failover' ? 1 : 0,
  );
});

it.each([
  ['never sent', 'none'],
  ['annulled', 'annulled'],
  ['truncated', 'truncated'],
] as const)('keeps a lost write visible: %s', (name, onA1) => {
  const { model, records } = runRecoveryCase(name);
  expect(model.log.columns.filter(({ isAnnulled }) => isAnnulled).map(({ lsn }) => lsn)).toEqual(
    records,
  );
  expect([marksOf(model, 'A1', records), marksOf(model, 'B1', records)]).toEqual([
    [onA1],
    ['none'],
  ]);
  expect(markersOf(model)).toEqual({ vdl: Math.min(...records) - 1 });
});

it('annuls no record when a writer crashes before its first write', () => {
  const { model, records } = runRecoveryCase('two failovers in a row');
  expect(markersOf(model)).toEqual({ vdl: records.at(-1) });
  expect(model.log.columns.at(-1)).toMatchObject({ lsn: records.at(-1), isAnnulled: false });
});

it('shows records beyond a gap', () => {
  const { model, records } = runRecoveryCase('gap');
  expect(marksOf(model, 'B1', records)).toEqual(['beyond gap']);
});

it('moves the VDL backward when a write quorum of 3 loses a commit', () => {
  const { model, records } = runRecoveryCase('3 of 6');
  expect(markersOf(model)).toEqual({ 'old-vdl': records.at(-1), vdl: Math.min(...records) - 1 });
});

it.each([
  ['killed in recovery', undefined],
  ['no read quorum', { value: 2, isMet: false }],
  ['no write quorum', { value: 3, isMet: true }],
] as const)('counts the replies of an unfinished recovery: %s', (name, expected) => {
  const [set] = runRecoveryCase(name).model.count?.sets ?? [];
  expect(set && { value: set.value, isMet: set.isMet }).toEqual(expected);
});
