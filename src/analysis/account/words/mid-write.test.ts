import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { assert } from '../../../sim/engine/assert.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { computeAccount } from '../compute-account.ts';
import { kill, restart, scriptedRun } from '../without/without.testkit.ts';

/** Kills A1, B1, C1 and the writer while writes are in flight, and then restarts A1. */
const LINK =
  '#v1.d.VZbBEcAgCAQbykNAUGqxlvSegxij39UBjoMZ5p84ZrHC612bNXHSVQdTEZILIg6HBqtZ952nH0MKez149hu8IuzOY0CArVvi34xIMOX6p_HtpuKsvR8';

function accountOf(actionCount: number, ms: number) {
  const link = decodeLink(LINK);
  assert(link.ok, 'the link must decode');
  const { run } = link.value.link;
  const interventions = run.interventions.slice(0, actionCount);
  return computeAccount({ ...run, interventions }, endOfInstant(millis(ms)));
}

test('marks the time after the last commit as blocked, but not as an outage', () => {
  const ends = range(302.2, 305, 0.2).map((ms) => {
    const { interventions } = scriptedRun([
      [210, kill('A1')],
      [257, kill('B1')],
      [ms, kill('C1')],
    ]);
    return computeAccount(
      { ...createHomeRun(), interventions },
      endOfInstant(millis(310)),
    ).writes.at(-1)!;
  });
  // The last kill holds up the write in flight, lets it through, or follows it.
  expect(new Set(ends.map(({ kind }) => kind))).toEqual(new Set(['stopped', 'few', 'none']));
  for (const { kind, fromUs, blockedFromUs } of ends) {
    if (kind === 'few') expect(blockedFromUs).toBeGreaterThan(fromUs);
    else expect(blockedFromUs).toBe(kind === 'none' ? fromUs : undefined);
  }
});

test('leads with the longest blocker, and names the successor', () => {
  const { detail } = accountOf(5, 7_001.667).summary!;
  expect(detail).toMatch(
    /^Two of five actions: [^.]*killed the writer\. The writer was down, and R1 is taking over\. For \d+\sms, storage had no/,
  );
  expect(detail.slice(detail.indexOf('The writer was')).length).toBeLessThanOrEqual(120);
});

test('does not end on “resumed” if writes are blocked again', () => {
  const run = scriptedRun(
    [
      [250, kill('W')],
      [300, restart('W')],
      [1_500, kill('W')],
    ],
    'one-row',
  );
  expect(computeAccount(run, endOfInstant(millis(1_500))).summary?.headline).toMatch(
    /^Writes stopped for .*, and now cannot commit/,
  );
});

test('does not deny a commit whose reply is still in flight', () => {
  const run = scriptedRun(
    [
      [210, kill('A1')],
      [210, kill('B1')],
      [210, kill('C1')],
      [400, restart('B1')],
    ],
    'one-row',
  );
  const accountAt = (timeUs: number) => computeAccount(run, endOfInstant(timeUs));
  const { toUs } = accountAt(millis(700)).writes.find(({ kind }) => kind === 'stopped')!;
  const lineAt = (timeUs: number) => accountAt(timeUs).entries.at(-1)?.consequence;
  expect(lineAt(toUs - 1)).toContain('No new commit has reached a client.');
  expect(lineAt(toUs)).toContain('Writes resumed');
});

test('folds repairs that overlap, and says when they began', () => {
  const repairs = accountOf(3, 69_000).entries.filter(({ action }) => !action);
  expect(repairs).toMatchObject([
    { title: 'Aurora replaced A1, B1, and C1 with A3, B3, and C3', repeats: 3 },
  ]);
  expect(repairs[0]?.consequence).toMatch(/^Waiting \d+\ss, copying .* resumed after 68\ss\.$/);
});
