import { expect, it } from 'vitest';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { open } from './redoscope.ts';
import recorded from './run-of-engine-2.json' with { type: 'json' };

/** Both were recorded with a release whose `run()` named no engine. */
const { run, hashAt30ms } = recorded;
const header = { format: 'redoscope-trace', version: 1, engine: 2, ...run };

const engineOf = (source: object) => open(source).run().scenario.config.engine;

it.each([
  ['the result of run()', run],
  ['a trace’s header', header],
  ['the text of that header', JSON.stringify(header)],
])('%s keeps engine 2 and its hash', (_, source) => {
  const handle = open(source);
  handle.seek(30_000);
  expect([handle.run().scenario.config.engine, handle.hash()]).toEqual([2, hashAt30ms]);
});

it('gives the current engine to a scenario that is written by hand, or that drops its engine', () => {
  const { scenario } = open('busy').run();
  const { engine: _, ...config } = scenario.config;
  expect(engineOf({ scenario: { id: 'quiet', config: { replicas: 1 } } })).toBe(ENGINE_VERSION);
  expect(engineOf({ scenario: { ...scenario, config } })).toBe(ENGINE_VERSION);
});

it('takes a header’s engine, and remarks on a newer one', () => {
  expect(engineOf({ ...header, engine: 4 })).toBe(4);
  expect(open({ ...header, engine: 999 }).remarks).toEqual([
    expect.stringContaining('version 999'),
  ]);
});
