import { expect, it } from 'vitest';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import type { ClusterOptions } from '../options.ts';
import { deriveOutside } from '../outside.ts';
import { RunSource } from '../run-source.testkit.ts';

const SIX = 'A1 A2 B1 B2 C1 C2';

function withSpares(): RunSource {
  const run = createSixCopiesRun();
  const { config } = run.scenario;
  const changes = { hostsPerZone: 4, workload: { ...config.workload, perSecond: 2 } };
  return new RunSource({
    ...run,
    scenario: { ...run.scenario, config: { ...config, ...changes } },
  });
}

const rowsOf = (run: RunSource, options?: ClusterOptions): string =>
  deriveOutside(run.source(), options)
    .zones.flatMap(({ nodes }) => nodes.map(({ id }) => id))
    .join(' ');

it('draws no spare node, even after a node or a zone has failed', () => {
  const run = withSpares();
  expect(rowsOf(run)).toBe(SIX);
  expect(rowsOf(run.kill('B2').act({ op: 'crash-zone', az: 'C' }).after(1_000))).toBe(SIX);
});

it('draws a spare node that takes over, beside the node that it replaces', () => {
  expect(rowsOf(withSpares().kill('B2').after(20_000_000))).toBe('A1 A2 B1 B2 B3 C1 C2');
});

it('draws a spare node that is killed or selected, and all of them in a lesson', () => {
  expect(rowsOf(withSpares().kill('C4').after(1_000))).toBe(`${SIX} C4`);
  expect(rowsOf(withSpares(), { pinned: 'C3' })).toBe(`${SIX} C3`);
  expect(rowsOf(withSpares(), { showsSpares: true }).split(' ')).toHaveLength(12);
});
