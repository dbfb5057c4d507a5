import type { Page } from '@playwright/test';
import type { Counterexample } from '../../src/analysis/lab/broken-rule/counterexample.ts';
import { FIND_VIOLATIONS_EXPERIMENT } from '../../src/analysis/lab/broken-rule/find-violations.ts';
import { SHRINK_FAILURES_EXPERIMENT } from '../../src/analysis/lab/broken-rule/shrink-failures.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import type { MutationName } from '../../src/sim/aurora/settings/mutations.ts';
import { expect, expectAccessible, expectEventually, speedUpPlayback, test } from '../fixtures.ts';
import { openPage, readState } from '../page-api.ts';
import { captionRegion, chooseView, readTableColumn } from '../workbench-page.ts';

const linkTo = (rule: MutationName): string =>
  encodeLink({
    run: DEFAULT_RUN,
    at: null,
    play: false,
    title: '',
    ui: { view: 'lab', lab: `broken?rule=${rule}` },
  });

/** Computes the counterexample that the page should find, on a single thread in Node. */
function findCounterexample(rule: MutationName): Counterexample {
  let search = FIND_VIOLATIONS_EXPERIMENT.initialResult({ rule });
  for (let seed = 1; !FIND_VIOLATIONS_EXPERIMENT.canStopEarly?.(search); seed++)
    search = FIND_VIOLATIONS_EXPERIMENT.merge(
      search,
      FIND_VIOLATIONS_EXPERIMENT.runBatch({ rule }, seed, seed),
    );
  const setup = { rule, seeds: search.failed };
  const counterexample = SHRINK_FAILURES_EXPERIMENT.merge(
    null,
    SHRINK_FAILURES_EXPERIMENT.runBatch(setup, 1, setup.seeds.length),
  );
  if (counterexample === null) throw new Error(`no counterexample was found for ${rule}`);
  return counterexample;
}

const stepList = (page: Page) => page.getByRole('list', { name: 'What happens' });

test.beforeEach(async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
});

const playButton = (page: Page) => page.getByRole('button', { name: 'Play the failure' });

async function expectSameAsInNode(page: Page, rule: MutationName, answer: RegExp): Promise<void> {
  await openPage(page, linkTo(rule));
  // Wait for shrinking to finish, because a shorter counterexample may still replace the current
  // one.
  await expectEventually(playButton(page)).toBeVisible();
  await expect(captionRegion(page).getByText(answer)).toBeVisible();
  await page.keyboard.press('Shift+T');
  const expectedSteps = findCounterexample(rule).lines.map(({ says }) => says);
  expect(await readTableColumn(page, 'What happens')).toEqual(expectedSteps);
}

for (const [rule, answer] of [
  ['vcl-is-least-pgcl', /^A commit hangs forever\. It takes 1 action\.$/],
  ['every-record-a-point', /^A consistency point was placed in the middle of a mini-transaction\./],
] as const)
  test(`${rule} yields the same counterexample as in Node`, ({ page }) =>
    expectSameAsInNode(page, rule, answer));

test('three-writes yields the same counterexample as in Node, which plays up to its violation', async ({
  page,
}) => {
  await expectSameAsInNode(
    page,
    'three-writes',
    /^An acknowledged commit was lost\. It takes \d actions\.$/,
  );
  await page.keyboard.press('Shift+T');
  await speedUpPlayback(page);
  await playButton(page).click();
  await expect(page.getByRole('button', { name: /^Speed: / })).toHaveText(
    /^(1|5|50) ms per second/,
  );
  await expectEventually.poll(async () => (await readState(page)).state).toBe('paused');
  await expect.poll(async () => (await readState(page)).checker.broken).toBeGreaterThan(0);
});

test('choosing a rule, opening a step of its counterexample and returning all work by keyboard', async ({
  page,
}) => {
  await openPage(page, linkTo('three-writes'));
  await page
    .getByRole('combobox', { name: 'Rule' })
    .selectOption({ label: 'Skip the volume epoch check' });
  await expectEventually(playButton(page)).toBeVisible();
  await page.getByText('Step by step').press('Enter');
  await expectAccessible(page);
  const rejectedStep = stepList(page).getByRole('button', {
    name: /Rule in place: .* rejects a request from .*[Ww]riter/,
  });
  await rejectedStep.focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveAttribute('aria-selected', 'true');
  await expect.poll(async () => (await readState(page)).position.timeUs).toBeGreaterThan(20_000);
  await chooseView(page, 'Lab');
  await page.getByRole('group', { name: /^The same actions/ }).focus();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tab', { name: 'Cluster' })).toHaveAttribute('aria-selected', 'true');
  await expect.poll(async () => (await readState(page)).checker.broken).toBeGreaterThan(0);
});
