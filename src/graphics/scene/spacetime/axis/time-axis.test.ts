import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { axisIntervalsBetween, buildTimeAxis, timeAxisTicks } from './time-axis.ts';

/** Generates sorted, disjoint periods of activity. */
const anyActivePeriods = fc
  .array(fc.tuple(fc.integer({ min: 1, max: 20_000 }), fc.integer({ min: 0, max: 4_000 })), {
    maxLength: 20,
  })
  .map((parts) => {
    let at = 0;
    return parts.map(([idleUs, busyUs]) => {
      const fromUs = at + idleUs;
      at = fromUs + busyUs;
      return { fromUs, toUs: at };
    });
  });

const anyScale = fc.double({ min: 0.0005, max: 1.5, noNaN: true });

describe('the time axis', () => {
  it('is strictly increasing, and maps each pixel back to its time', async () => {
    await fc.assert(
      fc.property(
        anyActivePeriods,
        anyScale,
        fc.boolean(),
        fc.nat(10_000),
        (periods, pxPerUs, collapseIdle, restUs) => {
          const toUs = (periods.at(-1)?.toUs ?? 0) + restUs + 1;
          const axis = buildTimeAxis(periods, { fromUs: 0, toUs }, pxPerUs, collapseIdle);
          let before = Number.NEGATIVE_INFINITY;
          for (let us = 0; us <= toUs; us += Math.max(1, Math.floor(toUs / 200))) {
            const px = axis.pxOf(us);
            expect(px).toBeGreaterThan(before);
            expect(axis.usAt(px)).toBeCloseTo(us, 1);
            before = px;
          }
        },
      ),
      { numRuns: 60 },
    );
  });

  it('is the same whether built at once or incrementally as the last period grows', async () => {
    await fc.assert(
      fc.property(anyActivePeriods, anyScale, (periods, pxPerUs) => {
        const growing: { fromUs: number; toUs: number }[] = [];
        for (const period of periods) {
          growing.push({ fromUs: period.fromUs, toUs: period.fromUs });
          buildTimeAxis(growing, { fromUs: 0, toUs: period.fromUs + 1 }, pxPerUs, true);
          growing[growing.length - 1] = period;
          const span = { fromUs: 0, toUs: period.toUs + 500 };
          const incremental = buildTimeAxis(growing, span, pxPerUs, true);
          const fromScratch = buildTimeAxis([...growing], span, pxPerUs, true);
          expect(incremental.lengthPx).toBeCloseTo(fromScratch.lengthPx);
          expect(axisIntervalsBetween(incremental, 0, incremental.lengthPx)).toEqual(
            axisIntervalsBetween(fromScratch, 0, fromScratch.lengthPx),
          );
        }
      }),
      { numRuns: 60 },
    );
  });

  it('keeps the full scale during activity and collapses the idle time around it', () => {
    const axis = buildTimeAxis(
      [{ fromUs: 9_000, toUs: 11_000 }],
      { fromUs: 0, toUs: 60_000 },
      0.1,
      true,
    );
    expect(axis.pxOf(11_000) - axis.pxOf(9_000)).toBeCloseTo(200);
    expect(axisIntervalsBetween(axis, 0, axis.lengthPx).map(({ collapsed }) => collapsed)).toEqual([
      true,
      false,
      true,
    ]);
    expect(axis.lengthPx).toBeLessThan(300);
  });

  it('changes length smoothly as an idle period grows', () => {
    const lengths = Array.from(
      { length: 200 },
      (_, i) =>
        buildTimeAxis([{ fromUs: 0, toUs: 10 }], { fromUs: 0, toUs: 100 + i * 10 }, 0.15, true)
          .lengthPx,
    );
    for (let i = 1; i < lengths.length; i++)
      expect(Math.abs(lengths[i]! - lengths[i - 1]!)).toBeLessThan(2);
  });

  it('has one interval with round ticks when idle time is not collapsed', () => {
    const axis = buildTimeAxis([], { fromUs: 0, toUs: 50_000 }, 0.01, false);
    expect(axisIntervalsBetween(axis, 0, axis.lengthPx)).toHaveLength(1);
    expect(timeAxisTicks(axis, 0, 500, 100)).toEqual([0, 10_000, 20_000, 30_000, 40_000, 50_000]);
  });
});
