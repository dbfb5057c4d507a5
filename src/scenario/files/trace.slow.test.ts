import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { millis, START_POSITION, endOfInstant as wholeMicrosecond } from '../../sim/engine/time.ts';
import { createTimeline } from '../open.ts';
import { findPresetRun } from '../preset-run.ts';
import { DEFAULT_RUN, findPreset } from '../presets.ts';
import type { Run } from '../run.ts';
import { type ConsistencyPoints, type TraceEvent, TraceRecomputer } from './recompute.testkit.ts';
import { formatTraceHeader, formatTraceLine } from './trace.ts';

const at = (ms: number, act: Act): Intervention => ({ at: wholeMicrosecond(millis(ms)), act });

function runOf(preset: string, interventions: readonly Intervention[] = []): Run {
  const scenario = findPreset(preset) ?? DEFAULT_RUN.scenario;
  return { scenario, seed: 7, interventions };
}

/** Returns a demonstration's run, including its interventions. */
function demonstrationRun(id: string): Run {
  const opening = findPresetRun(id);
  if (opening === undefined) throw new Error(`no demonstration ${id}`);
  return opening.run;
}

/** Returns the lines of a run's trace, as they would be written to a file. */
function linesOf(run: Run, untilMs: number): readonly string[] {
  const timeline = createTimeline(run);
  timeline.seek(wholeMicrosecond(millis(untilMs)));
  const events = timeline.eventsBetween(START_POSITION, timeline.position);
  return [formatTraceHeader(run), ...events.map(formatTraceLine)];
}

const eventsOf = (lines: readonly string[]): readonly TraceEvent[] =>
  lines.slice(1).map((line) => JSON.parse(line));

/** Tracks the consistency points and commits that the trace reports. */
class ReportedPoints {
  readonly pgcl: Record<number, number> = {};
  vcl = 0;
  vdl = 0;
  returned = 0;

  applyEvent({ notes }: TraceEvent): void {
    for (const { type, group, to } of notes) {
      if (type === 'pgcl') this.pgcl[group] = to;
      if (type === 'vcl') this.vcl = to;
      if (type === 'vdl') this.vdl = to;
      if (type === 'commit-returned') this.returned++;
    }
  }

  /** Returns the names of the reported points that differ from the recomputed ones. */
  differences({ pgcl, vcl, vdl }: ConsistencyPoints): readonly string[] {
    const groups = Object.keys(this.pgcl).map(Number);
    const mismatches = groups
      .filter((group) => this.pgcl[group] !== pgcl[group])
      .map((g) => `PGCL ${g}`);
    if (this.vcl !== 0 && this.vcl !== vcl) mismatches.push('VCL');
    if (this.vdl !== 0 && this.vdl !== vdl) mismatches.push('VDL');
    return mismatches;
  }
}

const DECISION_NOTE_TYPES = ['pgcl', 'vcl', 'vdl', 'commit-returned', 'acked'];

/** Returns every disagreement between what a trace reports and what is recomputed from it. */
function disagreements(lines: readonly string[]): readonly string[] {
  const mismatches: string[] = [];
  const recomputer = new TraceRecomputer();
  const reported = new ReportedPoints();
  for (const event of eventsOf(lines)) {
    mismatches.push(...recomputer.applyEvent(event));
    reported.applyEvent(event);
    if (!event.notes.some(({ type }) => DECISION_NOTE_TYPES.includes(type))) continue;
    const points = recomputer.points();
    mismatches.push(...reported.differences(points).map((what) => `event ${event.i}: ${what}`));
    mismatches.push(
      ...recomputer.dueCommits(points.vdl).map((txn) => `event ${event.i}: ${txn} still waits`),
    );
  }
  if (reported.returned === 0) mismatches.push('no commit was returned');
  return mismatches;
}

describe('a trace', () => {
  const zone = [at(40, { op: 'crash-zone', az: 'C' }), at(120, { op: 'restore-zone', az: 'C' })];
  const node = [
    at(10, { op: 'crash', target: 'B2' }),
    at(30, { op: 'drop-next', target: 'A2' }),
    at(60, { op: 'restore', target: 'B2' }),
    at(90, { op: 'write', count: 20 }),
  ];
  it.each<[string, Run, number]>([
    ['an ordinary run', runOf('first-write'), 100],
    ['a busy run', runOf('busy'), 60],
    ['a network that loses messages', runOf('lossy'), 250],
    ['slow disks and losses', runOf('rough-day'), 200],
    ['the loss of a zone', runOf('first-write', zone), 200],
    ['crashes and dropped messages', runOf('first-write', node), 200],
    ['single records', runOf('latency-check'), 1_000],
    ['a segment replacement', demonstrationRun('suspect-replaced'), 3_000],
    ['a second failure during a replacement', demonstrationRun('second-failure'), 4_000],
  ])(
    'is enough to recompute every consistency point and commit of %s',
    (_, run, untilMs) => {
      expect(disagreements(linesOf(run, untilMs))).toEqual([]);
    },
    60_000,
  );

  it('fails the check if it overstates the VDL', () => {
    const lines = linesOf(runOf('first-write'), 50);
    const tampered = lines.map((line) =>
      line.replace(/("type":"vdl","from":\d+,"to":)(\d+)/, '$11'),
    );
    expect(disagreements(tampered)).not.toEqual([]);
  });

  it('starts with a header that fully determines the run', () => {
    const run = runOf('first-write', node);
    expect(JSON.parse(formatTraceHeader(run))).toEqual({
      format: 'redoscope-trace',
      version: 1,
      engine: 14,
      ...run,
    });
  });

  it('matches the example in docs/trace.md', () => {
    const text = readFileSync('docs/trace.md', 'utf8');
    const [, example = ''] = /```json\n([\s\S]*?)```/.exec(text) ?? [];
    const [header = '', ...event] = example.split('\n');
    const lines = linesOf(DEFAULT_RUN, 2);
    const actualHeader = JSON.parse(lines[0] ?? '');
    expect(JSON.parse(header.replace('{…}', 'null'))).toEqual({ ...actualHeader, scenario: null });
    const exampleEvent = JSON.parse(event.join(''));
    expect(JSON.parse(lines[exampleEvent.i] ?? '')).toEqual(exampleEvent);
  });

  it('lists every event in order, and every message both when sent and when delivered', () => {
    const events = eventsOf(linesOf(runOf('lossy'), 200)) as readonly Line[];
    expect(events.map(({ i }) => i)).toEqual(events.map((_, index) => index + 1));
    const sent = new Map(events.flatMap((event) => event.sent.map((each) => [each.id, each])));
    const arrived = events.filter((e) => e.timer === undefined && e.from !== 'outside');
    for (const { id, type, t, lost } of arrived) {
      expect(sent.get(id)).toMatchObject({ type, at: t });
      expect(sent.get(id)?.lost).toBe(lost);
    }
    expect(arrived.some(({ lost }) => lost !== undefined)).toBe(true);
  });

  it('lists the LSNs in a batch without repeating the records', () => {
    const events = eventsOf(linesOf(runOf('first-write'), 50)) as readonly Line[];
    const writes = events.flatMap(({ sent }) => sent).filter(({ type }) => type === 'WRITE');
    expect(writes.length).toBeGreaterThan(0);
    for (const { carries } of writes) {
      expect(carries).toMatchObject({ lsns: expect.arrayContaining([expect.any(Number)]) });
      expect(carries).not.toHaveProperty('records');
    }
  });

  it('includes the full membership in membership messages, and the epochs in copy requests', () => {
    const replaced = [at(10, { op: 'replace', target: '0/f', reason: 'hot' })];
    const events = eventsOf(linesOf(runOf('first-write', replaced), 600)) as readonly Line[];
    const sent = events.flatMap((event) => event.sent);
    const memberships = sent
      .filter(({ type }) => type === 'MEMBERSHIP')
      .map(({ carries }) => carries);
    const replacement = expect.objectContaining({
      segment: expect.stringMatching('0/g@'),
      reason: 'hot',
    });
    const place = expect.objectContaining({ slot: 'f', member: '0/f', replacement });
    const places = expect.arrayContaining([place]);
    const both = expect.objectContaining({ group: 0, epoch: 2, places });
    expect(memberships).toContainEqual(expect.objectContaining({ membership: both }));
    const copyRequests = sent.filter(({ type }) => type === 'COPY');
    expect(copyRequests.length).toBeGreaterThan(0);
    for (const { carries } of copyRequests)
      expect(carries).toMatchObject({ epochs: { volume: 1, membership: expect.any(Number) } });
  });
});

interface Line extends TraceEvent {
  readonly id: number;
  readonly t: number;
  readonly type: string;
  readonly from: string;
  readonly timer?: string;
  readonly lost?: string;
  readonly sent: readonly {
    readonly id: number;
    readonly type: string;
    readonly at: number;
    readonly lost?: string;
    readonly carries: object;
  }[];
}
