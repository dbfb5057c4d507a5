import { expect, it } from 'vitest';
import { encodeLink } from '../../scenario/links/link.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { DEFAULT_RUN, findPreset } from '../../scenario/presets.ts';
import type { Scenario } from '../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import { endOfInstant, type Position } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { openScenario } from './open-scenario.ts';

const LOSSY = findPreset('lossy')!;
const CUSTOM = { ...DEFAULT_RUN.scenario, says: 'Homework 3: <b>kill</b> two nodes.' };
const LATER = endOfInstant(2_000);

it('describes a chosen scenario until the run uses another one', async () => {
  const { player, store } = (await createPausedTestApp()).app;
  expect(store.getState().describedScenario).toBeNull();
  openScenario(player, store, 'lossy');
  player.seek(LATER);
  expect(store.getState().describedScenario?.says).toBe(LOSSY.says);
  player.open(DEFAULT_RUN);
  expect(store.getState().describedScenario).toBeNull();
});

it.each<[string, boolean, Scenario, Position | null, LinkUiSettings]>([
  ['a custom description', true, CUSTOM, LATER, {}],
  ['the start of a preset', true, LOSSY, null, {}],
  ['a later moment of a preset', false, LOSSY, LATER, {}],
  ['a changed preset', false, { ...LOSSY, config: { ...LOSSY.config, groups: 3 } }, null, {}],
  ['the default scenario', false, DEFAULT_RUN.scenario, null, {}],
  ['the first screen', false, SIX_COPIES_PRESET, null, {}],
  ['an empty description', false, { ...LOSSY, says: '' }, null, {}],
  ['the Lab', false, CUSTOM, null, { view: 'lab' }],
])('a link with %s shows a description: %s', async (_, isShown, scenario, at, ui) => {
  const hash = encodeLink({ run: { ...DEFAULT_RUN, scenario }, at, play: false, title: '', ui });
  const { store } = (await createPausedTestApp({ hash })).app;
  expect(store.getState().linkProblem).toBeNull();
  expect(store.getState().describedScenario?.says).toBe(isShown ? scenario.says : undefined);
});
