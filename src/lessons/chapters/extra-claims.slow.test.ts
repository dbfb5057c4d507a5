import { describe, expect, it } from 'vitest';
import { createMysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { createTimeline } from '../../scenario/open.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { type Micros, START_POSITION } from '../../sim/engine/time.ts';
import { isNoteOfType } from '../../sim/mysql/baseline.testkit.ts';
import type { BaselineNote, BaselineNoteOf, BaselineNoteType } from '../../sim/mysql/notes.ts';
import { paragraphsOf } from '../glossary/step-texts.ts';
import { findTermIntroduction } from '../glossary/term-introduction.ts';
import { type SimulatedStep, simulateChapter } from './model/simulate-chapter.ts';
import { CONSISTENCY_POINT_STEPS } from './s05-consistency-points.ts';
import { WRITE_QUORUM_CHAPTER } from './s05-write-quorum.ts';
import { MYSQL_COMPARISON_CHAPTER } from './s14-mysql-comparison.ts';

/** Tests the claims in chapter text that step conditions cannot express. */

const stepOf = (simulatedSteps: readonly SimulatedStep[], id: string): SimulatedStep =>
  simulatedSteps.find(({ step }) => step.id === id)!;

describe('the consistency points in the write quorum chapter', () => {
  const [first, ...rest] = CONSISTENCY_POINT_STEPS;
  const simulatedSteps = simulateChapter({ ...WRITE_QUORUM_CHAPTER, steps: [first!, ...rest] });

  it('quotes the SCLs of the run, whose fourth highest is the PGCL', () => {
    const { step, view } = stepOf(simulatedSteps, 'pgcl');
    const scls = view.groups[0]!.segments.map(({ scl }) => scl).toSorted((a, b) => b - a);
    const [pg0, pg1] = view.groups.map(({ pgcl }) => pgcl);
    expect(paragraphsOf(step.outcome).join(' ')).toContain(
      `${scls.join(', ')}. The fourth highest`,
    );
    expect(pg0).toBe(scls[3]);
    expect(paragraphsOf(rest[0]!.intro).join(' ')).toContain(`${pg0} in PG 0 and ${pg1} in PG 1`);
  });

  it('introduces the VCL and the VDL together, with different values', () => {
    const { step, view } = stepOf(simulatedSteps, 'vcl');
    const { vcl, vdl } = view.volume;
    for (const term of ['VCL', 'VDL'] as const) expect(findTermIntroduction(term)?.step).toBe(step);
    expect([vdl, ...view.groups.map(({ pgcl }) => pgcl)]).not.toContain(vcl);
    expect(paragraphsOf(step.outcome).join(' ')).toContain(`VCL stays at ${vcl}`);
    expect(paragraphsOf(step.outcome).join(' ')).toContain(`which commits wait for, is ${vdl}`);
  });
});

describe('MySQL in the comparison chapter', () => {
  const {
    opening,
    steps: [load, zone],
  } = MYSQL_COMPARISON_CHAPTER;
  // The text also describes the opening's write and a slow disk, so simulate those as steps.
  const simulatedSteps = simulateChapter({
    ...MYSQL_COMPARISON_CHAPTER,
    opening: { ...opening, at: START_POSITION },
    steps: [
      {
        ...load,
        id: 'same',
        action: { label: '' },
        until: { check: 'clock', atLeastUs: opening.at.timeUs },
      },
      load,
      {
        ...load,
        id: 'slow',
        action: { ...load.action, acts: [{ op: 'slow', target: 'B1', on: true }] },
      },
      zone!,
    ],
  });
  const emitted = mysqlNotes(simulatedSteps.at(-1)!);

  /** Returns the notes of one type that the MySQL model emitted during a step. */
  function notesDuring<T extends BaselineNoteType>(
    id: string,
    type: T,
  ): readonly BaselineNoteOf<T>[] {
    const { start, end } = stepOf(simulatedSteps, id);
    return emitted.flatMap(({ atUs, note }) =>
      atUs > start.at.timeUs && atUs <= end.at.timeUs && isNoteOfType(note, type) ? [note] : [],
    );
  }

  const mysqlCommitLatencies = (id: string): readonly number[] =>
    notesDuring(id, 'commit-returned').map(({ waitedUs }) => waitedUs);

  it('takes several times as long as Aurora for the same write, with sequential hops', () => {
    const [aurora] = auroraCommitLatencies(stepOf(simulatedSteps, 'same'));
    const [mysql] = mysqlCommitLatencies('same');
    expect(mysql).toBeGreaterThan(3 * (aurora ?? 0));
    const onPath = notesDuring('same', 'write-done').filter(({ block }) =>
      ['redo', 'binlog'].includes(block),
    );
    expect(onPath.map(({ block }) => block)).toEqual(['redo', 'binlog']);
    for (const { hops } of onPath) {
      expect(hops.map(({ step }) => step)).toEqual([
        'volume',
        'mirror',
        'to standby',
        'standby volume',
        'standby mirror',
        'ack',
      ]);
      for (const [i, hop] of hops.entries()) if (i > 0) expect(hop.fromUs).toBe(hops[i - 1]?.toUs);
    }
  });

  it('also writes pages and double-writes, and far more bytes per commit', () => {
    const writes = notesDuring('load', 'write-begun');
    const kinds = new Set(writes.map(({ block }) => block));
    for (const kind of ['redo', 'binlog', 'page', 'double-write']) expect(kinds).toContain(kind);
    const bytes =
      writes.reduce((sum, write) => sum + write.bytes, 0) / mysqlCommitLatencies('load').length;
    const { start, end } = stepOf(simulatedSteps, 'load');
    const redo = auroraNotes(end.run, start.at.timeUs, end.at.timeUs).reduce(
      (sum, note) => sum + (note.type === 'batch-sent' ? 6 * note.bytes : 0),
      0,
    );
    expect(bytes).toBeGreaterThan(
      (5 * redo) / auroraCommitLatencies(stepOf(simulatedSteps, 'load')).length,
    );
  });

  it('commits more slowly with one slow disk, while Aurora is barely affected', () => {
    expect(median(mysqlCommitLatencies('slow'))).toBeGreaterThan(
      1.5 * median(mysqlCommitLatencies('load')),
    );
    const before = median(auroraCommitLatencies(stepOf(simulatedSteps, 'load')));
    expect(median(auroraCommitLatencies(stepOf(simulatedSteps, 'slow')))).toBeLessThan(
      1.2 * before,
    );
  });

  it("stops committing when its standby's zone is down", () => {
    const { start } = stepOf(simulatedSteps, 'zone');
    expect(emitted.some(({ note }) => note.type === 'zone' && note.state === 'down')).toBe(true);
    // Allow 50 ms for commits that the standby acknowledged before the failure.
    const late = emitted.filter(
      ({ atUs, note }) => note.type === 'commit-returned' && atUs > start.at.timeUs + 50_000,
    );
    expect(late).toEqual([]);
  });
});

interface TimedNote<N> {
  readonly atUs: Micros;
  readonly note: N;
}

/** Returns every note that the MySQL model emits up to the end of a step. */
function mysqlNotes({ end }: SimulatedStep): readonly TimedNote<BaselineNote>[] {
  const timeline = createMysqlTimeline(end.run);
  const emitted: TimedNote<BaselineNote>[] = [];
  while ((timeline.nextUs() ?? Number.POSITIVE_INFINITY) <= end.at.timeUs) {
    const { notes, timeUs } = timeline.stepForward()!;
    emitted.push(...notes.map((note) => ({ atUs: timeUs, note })));
  }
  return emitted;
}

function auroraNotes(
  run: SimulatedStep['end']['run'],
  from: Micros,
  to: Micros,
): readonly AuroraNote[] {
  const timeline = createTimeline(run);
  const emitted: AuroraNote[] = [];
  while ((timeline.nextUs() ?? Number.POSITIVE_INFINITY) <= to) {
    const { notes, timeUs } = timeline.stepForward()!;
    if (timeUs > from) emitted.push(...notes);
  }
  return emitted;
}

/** Returns the latency of each Aurora commit during a step, in microseconds. */
const auroraCommitLatencies = ({ start, end }: SimulatedStep): readonly number[] =>
  auroraNotes(end.run, start.at.timeUs, end.at.timeUs).flatMap((note) =>
    note.type === 'commit-returned' ? [note.waitedUs] : [],
  );

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
