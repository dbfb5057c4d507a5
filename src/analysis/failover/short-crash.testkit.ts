import { createComparedTimeline } from '../../scenario/compare/fair-faults.ts';
import { createTimeline } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { presetWith } from '../account/clients/record-clients.testkit.ts';
import { recordAurora } from './record-aurora.ts';
import { recordMysql } from './record-mysql.ts';

const BURST_US = millis(10);
export const CRASH_US = millis(70);
export const END_US = seconds(24);

const { workload } = presetWith('one-row', []).scenario.config;

/** A crash after 60 ms of a burst, which fills a small log and is quick to simulate. */
export const shortCrash = (logMb: number): Run =>
  presetWith('one-row', [
    [0, { op: 'workload', workload: { ...workload, on: false } }],
    [BURST_US / 1_000, { op: 'write', count: 100, perSecond: 1_500, logMb }],
    [CRASH_US / 1_000, { op: 'crash', target: 'W' }],
  ]);

export function complete<T>(task: Generator<void, T, void>): T {
  for (;;) {
    const step = task.next();
    if (step.done) return step.value;
  }
}

export const auroraRecordingOf = (run: Run) => complete(recordAurora(createTimeline(run))(END_US));
export const mysqlRecordingOf = (run: Run) =>
  complete(recordMysql(createComparedTimeline(run))(END_US));
