import { writeWordAct } from '../../src/lessons/captions/stepper/word-acts.ts';
import { ADD_PAIRED_REPLICA } from '../../src/scenario/acts/click-action.ts';
import { burstAct } from '../../src/scenario/compare/burst.ts';
import { createHomeRun } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import type { Act } from '../../src/sim/aurora/intervention.ts';
import { expect, expectEventually, test } from '../fixtures.ts';
import { openPage, seek } from '../page-api.ts';
import { captionRegion, waitForViewReady } from '../workbench-page.ts';

type Acts = readonly (readonly [ms: number, act: Act])[];

function linkTo(acts: Acts, ms: number): string {
  const interventions = acts.map(([at, act]) => ({ at: { timeUs: at * 1_000, n: 0 }, act }));
  const [run, at] = [
    { ...createHomeRun(), interventions },
    { timeUs: ms * 1_000, n: 0 },
  ];
  return encodeLink({ run, at, play: false, title: '', ui: { view: 'compare' } });
}

const COPY: Acts = [[400, ADD_PAIRED_REPLICA]];
const RACE: Acts = [
  ...COPY,
  [25_000, burstAct(1_500, 1)],
  [25_500, { op: 'reserve-row', id: 2000 }],
  [25_500, writeWordAct(2000, 'pear')],
];

const MOMENTS: readonly (readonly [name: string, acts: Acts, ms: number, headline: RegExp])[] = [
  ['an outage of MySQL', [[400, { op: 'crash', target: 'A2' }]], 900, /stopped on MySQL/],
  ['a fault of Aurora alone', [[400, { op: 'crash', target: 'C1' }]], 900, /Writes continued/],
  ['a copy', COPY, 6_000, /copying/],
  ['a race', RACE, 25_540, /“pear”/],
];

for (const [name, acts, ms, headline] of MOMENTS)
  test(`Share’s preview of ${name} is what the recipient reads`, async ({ page, context }) => {
    // The sender has reached the moment by a seek, and so does not see the summary.
    await openPage(page, linkTo(acts, 300));
    await seek(page, ms * 1_000);
    await waitForViewReady(page);
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const dialog = page.getByRole('dialog', { name: 'Share' });
    const quote = dialog.locator('blockquote');
    await expectEventually(quote.locator('strong')).toHaveText(headline);
    const lines = await quote.locator('strong, strong ~ p').allTextContents();
    const link = await dialog.getByRole('textbox').first().inputValue();
    await page.close();

    const recipient = await context.newPage();
    await openPage(recipient, new URL(link).hash);
    await expectEventually(captionRegion(recipient).getByRole('heading')).toHaveText(lines[0]!);
    for (const line of lines) await expect(captionRegion(recipient)).toContainText(line);
  });

test('a burst and its word are one entry, and the lag track follows the playhead', async ({
  page,
}) => {
  await openPage(page, linkTo(RACE, 27_000));
  const track = page.getByRole('img', { name: /^Replica lag, simulated/ });
  const entries = page.getByRole('region', { name: 'What happened' }).getByRole('listitem');
  await expectEventually(entries).toHaveText([
    /copied no data.*MySQL: its replica copied 10\sGB in a calculated 20\ss/,
    /Wrote “pear” after a burst of 1,500 writes per second.*R2 had it.*its replica had it \d+\sms/,
  ]);
  await seek(page, 25_400_000);
  await expectEventually(track).toHaveAccessibleName(/MySQL: \d+\sms behind; Aurora’s R2: \d/);
  await seek(page, 2_000_000);
  await expectEventually(track).toHaveAccessibleName(/MySQL: starting; Aurora’s R1: \d/);

  await entries
    .last()
    .getByRole('button', { name: /^Without it/ })
    .press('Enter');
  await expectEventually(entries.last()).toContainText('Left out');
  await expectEventually(track).toHaveAccessibleName(/At the playhead, MySQL: \d\.\d\sms;/);
});
