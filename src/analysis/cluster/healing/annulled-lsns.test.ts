import { describe, expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { countIssuedLsns } from '../../../status/components/issued-lsns.ts';
import { createLogScale } from '../log-scale.ts';
import { deriveOutside } from '../outside.ts';
import { RunSource } from '../run-source.testkit.ts';

const afterFailover = () =>
  new RunSource(createHomeRun()).to(50_000).kill('W').until('volume-opened', 'reconnect');

describe('the LSNs that a recovery annuls', () => {
  it('are not load', () => {
    const [run, logScale] = [afterFailover(), createLogScale()];
    const scales = Array.from({ length: 40 }, () =>
      logScale(run.after(50).source().view, 500, true),
    );
    expect(run.source().view.volume.allocated).toBeGreaterThan(2_000);
    expect(new Set(scales)).toEqual(new Set([1]));
  });

  it.each([1, 5, 500])('earn no acks, at %d LSNs per column', (lsnsPerColumn) => {
    const source = afterFailover().until('batch-sent').source();
    expect(deriveOutside(source, { lsnsPerColumn }).count).toMatchObject({
      result: null,
      sets: [{ value: 0 }],
    });
  });

  it('give a recovered writer no acks before it has sent anything', () => {
    const source = { ...afterFailover().source(), write: null };
    expect(deriveOutside(source).count).toMatchObject({ unit: 'nodes up', result: null });
  });

  it('do not push the earlier records out of view under load', () => {
    const source = afterFailover().until('commit-returned').source();
    const { log } = deriveOutside(source, { lsnsPerColumn: 5 });
    expect(log.columns.filter(({ isAnnulled }) => isAnnulled)).toEqual([]);
    expect(log.columns[0]?.lsn).toBeLessThan(source.view.volume.ranges[0]?.above ?? 0);
  });

  it.each([
    [5, 10, 5],
    [5, 115, 5],
    [5, 123, 8],
    [120, 10, 0],
  ])('are left out of the count from %d to %d, even if ranges overlap', (from, to, count) => {
    const ranges = [
      { above: 20, upTo: 110 },
      { above: 10, upTo: 120 },
    ];
    expect(countIssuedLsns(ranges, from, to)).toBe(count);
  });
});
