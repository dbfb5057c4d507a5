import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import { MetricsHistory } from '../metrics-history.ts';
import { computeTimeRange, samplesInRange } from './time-range.ts';

const { config } = DEFAULT_RUN.scenario;
const UNTIL_US = millis(400);

function recordMetrics(): MetricsHistory {
  const kernel = new Kernel(createAuroraModel(config), 1, []);
  const history = new MetricsHistory();
  while ((kernel.nextUs() ?? Number.POSITIVE_INFINITY) <= UNTIL_US) {
    const event = kernel.step();
    if (event) history.read(event);
  }
  return history;
}

const times = { nowUs: UNTIL_US, edgeUs: UNTIL_US };

describe('the displayed time range', () => {
  it('holds about 30 commits or more by default, and starts at zero when set to all', () => {
    const history = recordMetrics();
    const { fromUs, toUs } = computeTimeRange(history, times, 'auto');
    const inside = history.commits.filter(({ queuedUs }) => queuedUs >= fromUs);
    expect(inside.length).toBeGreaterThanOrEqual(30);
    expect(inside.length).toBeLessThan(100);
    expect(toUs).toBeGreaterThan(UNTIL_US);
    expect(computeTimeRange(history, times, 'all').fromUs).toBe(0);
  });

  it('stays at the end of the run while the current time is visible, and otherwise follows the current time', () => {
    const history = recordMetrics();
    const at = (nowUs: number) => computeTimeRange(history, { nowUs, edgeUs: UNTIL_US }, 100_000);
    expect(at(millis(350))).toEqual(at(UNTIL_US));
    const early = at(millis(150));
    expect(early.fromUs).toBe(millis(100));
    expect(early.dataEndUs).toBe(early.toUs);
  });

  it('includes the last sample before its start', () => {
    const samples = [0, 10, 20, 30].map((timeUs) => ({ at: { timeUs } }));
    const found = samplesInRange(samples, { fromUs: 15, toUs: 25 });
    expect(found.map(({ at }) => at.timeUs)).toEqual([10, 20]);
  });
});
