import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { copiesOf } from '../../analysis/log/source.testkit.ts';
import {
  interventionAt,
  recordRun,
} from '../../analysis/spacetime/messages/recorded-run.testkit.ts';
import { describeLog } from './log/log-text.ts';
import { renderSpacetimeDiagram } from './spacetime/diagram.ts';
import { spacetimeOptions } from './spacetime/options.testkit.ts';
import { testViewport } from './texts.testkit.ts';

const FAULT_SCENARIOS = [
  [],
  [interventionAt(9, { op: 'crash', target: 'A1' })],
  [interventionAt(9, { op: 'crash-zone', az: 'C' })],
  [interventionAt(9, { op: 'slow', target: 'B1', on: true })],
  [interventionAt(5, { op: 'drop-next', target: '0/e' })],
  [
    interventionAt(9, { op: 'crash-zone', az: 'C' }),
    interventionAt(20, { op: 'crash', target: 'B1' }),
  ],
];

/** One run per seed, each with one of the fault scenarios and a different end time. */
const RUNS = range(1, 61).map((seed) =>
  recordRun(40 + seed * 0.73, FAULT_SCENARIOS[seed % FAULT_SCENARIOS.length], seed),
);

const NUMBERS = 'no one two three four five six'.split(' ');

describe('the caption of each view matches the run, for 60 seeds', () => {
  it('Log: counts the segments that are complete up to the VDL', () => {
    for (const { events, view } of RUNS) {
      for (const { id, segments } of view.groups) {
        const log = copiesOf(view, events, id);
        const description = describeLog(log);
        const durable = log.entries.filter(
          ({ group, lsn }) => group === id && lsn <= view.volume.vdl,
        );
        const completeSegments = segments.filter((segment) =>
          durable.every(({ stored }) => stored.has(segment.id)),
        );
        expect(completeSegments.length).toBeGreaterThanOrEqual(4);
        const { blockingRecord, vcl } = view.volume;
        if (blockingRecord) {
          expect(description).toMatch(
            new RegExp(
              `LSN ${blockingRecord.lsn} in group ${blockingRecord.group} .* VCL stays at ${vcl}`,
            ),
          );
          continue;
        }
        expect(description.toLowerCase()).toContain(
          `(vdl) is ${view.volume.vdl}. ${NUMBERS[completeSegments.length]} copies of group ${id} are complete`,
        );
      }
    }
  });

  it('Space-time: a write waits until the fourth ack and is durable in that microsecond', () => {
    const captions = RUNS.flatMap(({ history, view }) =>
      view.groups.flatMap(({ id: group }) => {
        const options = spacetimeOptions({ group, pxPerMs: 30, nowUs: view.timeUs });
        const { description, layout } = renderSpacetimeDiagram(
          view,
          history,
          options,
          testViewport(),
        );
        if (!layout.write) return [];
        const { lsn, durableUs } = layout.write.commit;
        const acks = history.messages.filter(
          ({ kind, from, last, lost }) =>
            kind === 'ack' && from.startsWith(`${group}/`) && last! >= lsn && lost === null,
        );
        const ackCountAt = (us: number): number =>
          new Set(acks.filter(({ dueUs }) => dueUs <= us).map(({ from }) => from)).size;
        return {
          says: description,
          now: ackCountAt(view.timeUs),
          around: [-1, 0].map((by) => ackCountAt(durableUs! + by)),
        };
      }),
    );
    const durable = captions.filter(({ says }) =>
      says.startsWith('The fourth ack completed the write quorum for '),
    );
    const waiting = captions.filter(({ says }) => says.includes(' is waiting for a write quorum'));
    expect(durable.length).toBeGreaterThan(60);
    for (const { says, around } of durable) {
      const more = NUMBERS.findIndex((word) =>
        new RegExp(`${word} acks? did not count`, 'i').test(says),
      );
      const [before, then] = around.map((ackCount) => ackCount - Math.max(0, more));
      expect([says, before! < 4, then! >= 4]).toEqual([says, true, true]);
    }
    for (const { says, now } of waiting) expect(says).toContain(`: ${NUMBERS[now]} ack`);
    for (const { says, now } of durable)
      if (says.includes('arrived later'))
        expect(says.toLowerCase()).toContain(`${NUMBERS[now - 4]} more arrived`);
  });
});
