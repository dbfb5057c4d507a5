import { expect, it } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { runSchedule } from '../../verify/fuzz/run-schedule.ts';
import FOUND from './found.json' with { type: 'json' };

/**
 * Regression tests for runs in which fuzzing once found a violation. Each run is stored as a link
 * instead of a seed, so that changes to schedule generation do not affect it.
 */
it.each(FOUND)('$profile does not regress: $says', ({ link, profile, healedUs }) => {
  const decoded = decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.problem);
  const { run, at } = decoded.value.link;
  const { config } = run.scenario;
  const { seed, interventions } = run;
  const endUs = at?.timeUs ?? 0;
  const schedule = { profile, config, seed, interventions, healedUs, endUs, ignoredInvariants: [] };
  // The links' own engines predate the fix for L9.
  expect(runSchedule({ ...schedule, ignoredInvariants: ['L9'] }).violations).toEqual([]);
  const current = { ...config, engine: ENGINE_VERSION };
  expect(runSchedule({ ...schedule, config: current }).violations).toEqual([]);
});
