import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../sim/aurora/settings/mutation-list.ts';
import { runSchedule } from '../../verify/fuzz/run-schedule.ts';
import type { FuzzSchedule } from '../../verify/fuzz/schedule.ts';
import { parseCommandLine } from './arguments.ts';
import CAUGHT from './mutations.json' with { type: 'json' };
import { executeRunCommand } from './run.ts';

const named = (id: string): ProtocolMutation | undefined =>
  PROTOCOL_MUTATIONS.find((each) => each.id === id);

/** The schedule that a link holds, as far as the moment at which it opens. */
function scheduleIn(link: string, healedUs: number | null): FuzzSchedule {
  const opened = decodeLink(link);
  if (!opened.ok) throw new Error(opened.problem);
  expect(opened.value.adjusted).toEqual([]);
  const { run, at } = opened.value.link;
  const { config } = run.scenario;
  const { seed, interventions } = run;
  const endUs = at?.timeUs ?? 0;
  return { profile: 'linked', config, seed, interventions, healedUs, endUs, ignoredInvariants: [] };
}

/** The invariants that a link's run breaks when it is opened. */
function brokenBy(url: string): readonly string[] {
  const command = parseCommandLine(['run', url]);
  if (!command.ok || command.value.name !== 'run') throw new Error('The link is not understood.');
  const finished = executeRunCommand(command.value);
  if (!finished.ok) throw new Error(finished.problem);
  return finished.value.report.violations.map(({ invariant }) => invariant);
}

/** The same run with every rule whole: whatever was broken was the fault of the rule. */
function expectWhole(schedule: FuzzSchedule): void {
  const whole = { ...schedule, config: { ...schedule.config, mutations: [] } };
  expect(runSchedule(whole).violations).toEqual([]);
}

describe('a rule broken on purpose', () => {
  it.each(CAUGHT)(
    '$mutation is noticed by $invariant in the run that fuzzing found, and only by the fault of the rule',
    ({ mutation, invariant, healedUs, link }) => {
      expect(named(mutation)?.caughtBy).toContain(invariant);
      const schedule = scheduleIn(link, healedUs);
      expect(schedule.config.mutations).toEqual([mutation]);
      // A promise of progress is broken by what does not happen: no single moment shows that.
      const broken = invariant.startsWith('L')
        ? runSchedule(schedule).violations.map((each) => each.invariant)
        : brokenBy(link);
      expect(broken).toContain(invariant);
      expectWhole(schedule);
    },
  );

  it.each(CAUGHT.filter(({ invariant }) => invariant.startsWith('H')))(
    '$mutation breaks only rules of the client history',
    ({ link }) => {
      expect(brokenBy(link).filter((id) => !id.startsWith('H'))).toEqual([]);
    },
  );

  it('is every one of them', () => {
    expect(CAUGHT.map(({ mutation }) => mutation).toSorted()).toEqual(
      PROTOCOL_MUTATIONS.map(({ id }) => id).toSorted(),
    );
  });
});
