import { expect, it } from 'vitest';
import { RUN_BEYOND_LIMIT as run } from '../../scenario/files/run-limits.testkit.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { open } from './redoscope.ts';

it('opens a link where it reaches a limit, keeps its acts, and refuses to go on', () => {
  const at = endOfInstant(seconds(86_400));
  const handle = open(encodeLink({ run, at, play: false, title: '', ui: {} }));
  expect(handle.remarks).toEqual([
    expect.stringContaining('the limit of 100,000 writes in bursts'),
  ]);
  expect(handle.position().timeUs).toBeLessThanOrEqual(11_000);
  expect(handle.url()).toContain(encodeLink({ run, at: null, play: false, title: '', ui: {} }));
  expect(() => handle.seek(20_000)).toThrow(RangeError);
  expect(() => handle.intervene({ op: 'write', count: 1 })).toThrow('would exceed');
  expect(handle.run().interventions).toEqual(run.interventions);
});

it('refuses a time beyond one day without simulating', () => {
  const handle = open('busy');
  const [before, at] = [handle.position(), endOfInstant(seconds(86_401))];
  expect(() => handle.seek(at)).toThrow('beyond the limit');
  expect(() => handle.intervene({ at, act: { op: 'crash', target: 'W' } })).toThrow('the limit');
  expect(handle.position()).toEqual(before);
});

it('lets an idle run last one day', () => {
  const config = { detection: { on: false } };
  const file = { format: 'redoscope-scenario', version: 1, preset: 'quiet', config };
  expect(open({ ...file, at: '86400s' }).position().timeUs).toBe(seconds(86_400));
});

it.each([
  [[], 0],
  [[{ at: '5ms', op: 'crash', target: 'B2' }], 5_000],
])('opens a file with a later time at the last of its actions %j', (interventions, timeUs) => {
  const file = { format: 'redoscope-scenario', version: 1, preset: 'busy', interventions };
  const handle = open({ ...file, at: '999999999s' });
  expect(handle.position().timeUs).toBe(timeUs);
  expect(handle.remarks).toEqual([expect.stringContaining('A run stops after one day')]);
});
