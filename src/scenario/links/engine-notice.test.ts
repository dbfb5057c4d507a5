import { expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { withEngine } from '../run.ts';
import { collectLoadWarnings, OLDER_ENGINE_REMARK } from './load-warnings.ts';

it.each<[EngineVersion, Act, boolean]>([
  [8, { op: 'crash', target: 'W' }, true],
  [2, { op: 'crash-zone', az: 'A' }, true],
  [8, { op: 'crash-zone', az: 'C' }, false],
  [6, { op: 'promote', target: null }, true],
  [6, { op: 'crash', target: 'B2' }, false],
  [6, { op: 'write', count: 1 }, false],
  [9, { op: 'crash', target: 'W' }, false],
])('a run of engine %i with %j gets the notice: %s', (engine, act, isWarned) => {
  const run = { ...withEngine(DEFAULT_RUN, engine), interventions: [{ at: endOfInstant(9), act }] };
  expect(collectLoadWarnings(run, [], engine)).toEqual(isWarned ? [OLDER_ENGINE_REMARK] : []);
});
