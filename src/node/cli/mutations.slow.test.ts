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

const findMutation = (id: string): ProtocolMutation | undefined =>
  PROTOCOL_MUTATIONS.find((each) => each.id === id);

/** Decodes a link into a fuzz schedule that ends at the link's position. */
function scheduleFromLink(link: string, healedUs: number | null): FuzzSchedule {
  const decoded = decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.problem);
  expect(decoded.value.adjusted).toEqual([]);
  const { run, at } = decoded.value.link;
  const { config } = run.scenario;
  const { seed, interventions } = run;
  const endUs = at?.timeUs ?? 0;
  return { profile: 'linked', config, seed, interventions, healedUs, endUs, ignoredInvariants: [] };
}

/** Runs a link with the `run` command and returns the IDs of the violated invariants. */
function violatedInvariants(url: string): readonly string[] {
  const command = parseCommandLine(['run', url]);
  if (!command.ok || command.value.name !== 'run') throw new Error('Failed to parse the link.');
  const result = executeRunCommand(command.value);
  if (!result.ok) throw new Error(result.problem);
  return result.value.report.violations.map(({ invariant }) => invariant);
}

/**
 * Asserts that the schedule has no violations without its mutations, which shows that the mutation
 * caused the failure.
 */
function expectPassesWithoutMutation(schedule: FuzzSchedule): void {
  const unmutated = { ...schedule, config: { ...schedule.config, mutations: [] } };
  expect(runSchedule(unmutated).violations).toEqual([]);
}

describe('a protocol mutation', () => {
  it.each(CAUGHT)(
    '$mutation violates $invariant in its recorded run, which passes without the mutation',
    ({ mutation, invariant, healedUs, link }) => {
      expect(findMutation(mutation)?.caughtBy).toContain(invariant);
      const schedule = scheduleFromLink(link, healedUs);
      expect(schedule.config.mutations).toEqual([mutation]);
      // A liveness violation does not show at any single event, so it needs the fuzzer's check of
      // the whole schedule.
      const violated = invariant.startsWith('L')
        ? runSchedule(schedule).violations.map((each) => each.invariant)
        : violatedInvariants(link);
      expect(violated).toContain(invariant);
      expectPassesWithoutMutation(schedule);
    },
  );

  it.each(CAUGHT.filter(({ invariant }) => invariant.startsWith('H')))(
    '$mutation violates only client history invariants',
    ({ link }) => {
      expect(violatedInvariants(link).filter((id) => !id.startsWith('H'))).toEqual([]);
    },
  );

  it('always has a recorded run', () => {
    expect(CAUGHT.map(({ mutation }) => mutation).toSorted()).toEqual(
      PROTOCOL_MUTATIONS.map(({ id }) => id).toSorted(),
    );
  });
});
