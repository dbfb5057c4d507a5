import { expect, it } from 'vitest';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { millis } from '../../sim/engine/time.ts';
import { findPreset, PRESETS } from '../presets.ts';
import type { Run } from '../run.ts';
import { whyNoMysqlCounterpart } from './aurora-only.ts';
import { whyAuroraOnly } from './fair-faults.ts';
import { createMysqlTimeline, mysqlInterventions } from './mirrored.ts';

const interventionAt = (ms: number, act: Act): Intervention => ({
  at: { timeUs: millis(ms), n: 2 },
  act,
});
const runOf = (interventions: readonly Intervention[]): Run => ({
  scenario: findPreset('first-write')!,
  seed: 7,
  interventions,
});

const SLOW = interventionAt(10, { op: 'slow', target: 'B1', on: true });
const ISOLATE = interventionAt(12, { op: 'isolate', target: 'B2', on: true });
const ZONE = interventionAt(14, { op: 'crash-zone', az: 'C' });
const CRASH = interventionAt(16, { op: 'crash', target: 'W' });

it('each intervention is either applied to MySQL at the same position or listed as Aurora-only', () => {
  const run = runOf([SLOW, ISOLATE, ZONE, CRASH]);
  expect(mysqlInterventions(run)).toEqual([
    { at: SLOW.at, act: { op: 'slow', target: 'ebsB', on: true } },
    { at: CRASH.at, act: { op: 'crash', target: 'mysqlA' } },
  ]);
  expect(run.interventions.filter(({ act }) => whyAuroraOnly(act, run.scenario.config))).toEqual([
    ISOLATE,
    ZONE,
  ]);
});

it('explains why an act has no MySQL equivalent', () => {
  expect(whyNoMysqlCounterpart(ISOLATE.act)).toBe('its network faults are not simulated');
  expect(whyNoMysqlCounterpart(ZONE.act)).toBe('it has nothing in AZ C');
  expect(whyNoMysqlCounterpart({ op: 'slow', target: 'C2', on: true })).toBe(
    'it has nothing in AZ C',
  );
  expect(whyNoMysqlCounterpart({ op: 'crash', target: 'R1' })).toBe('it has no such instance');
  expect(whyNoMysqlCounterpart({ op: 'promote', target: null })).toBe('it has no control plane');
  expect(whyNoMysqlCounterpart({ op: 'records', groups: [0] })).toBe(
    'it accepts statements, not raw redo records',
  );
  expect(whyNoMysqlCounterpart({ op: 'grow' })).toMatch(/^its volumes/);
});

it('runs that share interventions reuse their common MySQL history', () => {
  const [first] = mysqlInterventions(runOf([SLOW]));
  const forked = runOf([SLOW, CRASH]);
  expect(mysqlInterventions(forked)[0]).toBe(first);
  const timeline = createMysqlTimeline(runOf([SLOW, ISOLATE]));
  timeline.seek({ timeUs: millis(60), n: 0 });
  timeline.setInterventions(mysqlInterventions(forked));
  // The timeline has to rewind to the crash, where the two runs diverge.
  expect(timeline.position.timeUs).toBeLessThanOrEqual(CRASH.at.timeUs);
  timeline.seek({ timeUs: millis(60), n: 0 });
  const freshTimeline = createMysqlTimeline(forked);
  freshTimeline.seek({ timeUs: millis(60), n: 0 });
  expect(timeline.hash()).toBe(freshTimeline.hash());
});

it('every preset runs on mirrored MySQL', () => {
  for (const scenario of PRESETS) {
    const timeline = createMysqlTimeline({ scenario, seed: 1, interventions: [] });
    timeline.seek({ timeUs: millis(20), n: 0 });
    expect(timeline.position.timeUs).toBe(millis(20));
  }
});

it('mirrored MySQL runs with the maximum volume size', () => {
  const { scenario } = runOf([]);
  const config = { ...scenario.config, groups: 13_108, maxGroups: 13_108 };
  const timeline = createMysqlTimeline({ ...runOf([]), scenario: { ...scenario, config } });
  timeline.seek({ timeUs: millis(20), n: 0 });
  expect(timeline.count).toBeGreaterThan(50);
});

it('older engine versions keep their recorded MySQL behavior, with the large redo log', () => {
  const busy = findPreset('busy')!;
  const isAsRecorded = ([2, 3, 4, 5] as const).map((engine) => {
    const scenario = { ...busy, config: { ...busy.config, engine } };
    const timeline = createMysqlTimeline({ scenario, seed: 41, interventions: [] });
    for (let i = 0; i < 5_000; i++) timeline.stepForward();
    return timeline.hash() === '47467f9b2bbfba33';
  });
  expect(isAsRecorded).toEqual([true, true, true, false]);
});
