import { expect, it } from 'vitest';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { withEngine } from '../../scenario/run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import { restoreLinkKeys } from './link-keys.ts';

it.each([
  [{ hints: 2 }, { set: '2' }],
  [{ step: 'w12o340' }, { step: 'w12s340' }],
  [{ rate: 25_000 }, { rate: SANDBOX_SIM_US_PER_SECOND }],
  [{ view: 'metrics', chart: 'latency', range: 'all' }, { view: 'metrics' }],
  [{ view: 'fleet', open: 'B1', pg: 3 }, { pg: 3 }],
])('reads %j as %j, without a notice', (stored, ui) => {
  expect(restoreLinkKeys(stored, withEngine(DEFAULT_RUN, 8))).toEqual({ ui });
});

it('leaves today’s keys alone', () => {
  const ui = { view: 'log', cam: '2', open: 'B1', step: 'w12', rate: 25_000, choice: null };
  expect(restoreLinkKeys(ui, DEFAULT_RUN)).toEqual({ ui });
});
