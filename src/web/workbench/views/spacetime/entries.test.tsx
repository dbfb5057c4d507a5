import { expect, it } from 'vitest';
import { sceneTexts } from '../../../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../../../lessons/captions/stepper/word-acts.ts';
import { createHomeRun } from '../../../../scenario/home-run.ts';
import { encodeLink } from '../../../../scenario/links/link.ts';
import type { Run } from '../../../../scenario/run.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import type { Act } from '../../../../sim/aurora/intervention.ts';
import { lastWrittenGroupId } from '../../../../status/components/groups.ts';
import { expand, pageText } from '../../../testing/lessons.testkit.ts';
import { currentPage, renderPage, runFramesUntil } from '../../../testing/render.testkit.tsx';
import {
  advanceMs,
  captionRegion,
  click,
  get,
  intervene,
  openView,
  press,
  reopenLink,
} from '../../../testing/workbench.testkit.ts';

type TimedAct = readonly [ms: number, act: Act];

const kill = (ms: number, target: string): TimedAct => [ms, { op: 'crash', target }];
const WORD: readonly TimedAct[] = [
  [600, { op: 'reserve-row', id: 2000 }],
  [600, writeWordAct(2000, 'mango')],
];
const OUTAGE: readonly TimedAct[] = [
  kill(300, 'A1'),
  ...WORD,
  kill(900, 'B1'),
  kill(1_200, 'C1'),
  [2_000, { op: 'restore', target: 'A1' }],
];

const at = (ms: number) => ({ timeUs: ms * 1_000, n: 0 });
const nowUs = (): number => currentPage().player.position().timeUs;

async function open(base: Run, acts: readonly TimedAct[], endMs: number): Promise<void> {
  const run = { ...base, interventions: acts.map(([ms, act]) => ({ at: at(ms), act })) };
  await renderPage({
    hash: encodeLink({ run, at: at(endMs), play: false, title: '', ui: { view: 'cluster' } }),
  });
  await openView('Space-time');
}

/** Returns the texts of the exported picture. */
function texts(): readonly string[] {
  const scene = currentPage().viewExports.snapshot('light');
  return scene ? sceneTexts(scene).map((text) => text.replaceAll('\u00a0', ' ')) : [];
}

const waitForTitle = (title: string) =>
  runFramesUntil(() => texts().some((text) => text.includes(title)));

async function showEntry(title: string): Promise<void> {
  await click('button', new RegExp(`^[0-9] ${title}`));
  await waitForTitle(title);
}

it('opens without moving, offers the latest entry, and shows each entry’s own messages', async () => {
  await open(createHomeRun(), OUTAGE, 2_500);
  expect(nowUs()).toBe(2_500_000);
  await click('button', 'Show: A1 restarted');
  await waitForTitle('Restarted A1');
  expect(texts()).toContain('fetched 48 records from C2, including “mango”');

  await showEntry('Wrote “mango”');
  expect(texts()).toEqual(
    expect.arrayContaining([
      'your UPDATE “mango”',
      '4 acks: durable',
      'missed 21 records, including “mango”',
    ]),
  );
  expect(captionRegion()).toHaveTextContent('Your UPDATE “mango” committed');

  await showEntry('Killed C1');
  expect(texts()).toEqual(
    expect.arrayContaining([
      'no write quorum: writes stopped for 773 ms',
      'only 3 acks: no quorum',
    ]),
  );
  expect(get('button', '4 Killed C1').ariaCurrent).toBe('true');
});

it('has the same excerpt in a link and in the table, until time moves or the user acts', async () => {
  await open(createHomeRun(), OUTAGE, 2_500);
  await showEntry('Killed C1');
  const sent = currentPage().viewExports.snapshot('light');
  await reopenLink();
  await waitForTitle('Killed C1');
  expect(currentPage().viewExports.snapshot('light')).toEqual(sent);
  await press('Shift+T');
  await runFramesUntil(() => pageText().includes('C1 missed 3 records'));
  await press('Shift+T');
  for (const leave of [
    () => click('button', 'Show all messages'),
    () => advanceMs(1),
    () => intervene({ op: 'crash', target: 'C2' }),
  ]) {
    await showEntry('Wrote “mango”');
    await leave();
    expect(texts()).toContain('Client');
    expect(texts()).not.toContain('2. Wrote “mango”');
  }
});

it('at 1 TB, shows a write that the dead node missed, and finds a recovery that is no longer cached', async () => {
  await open(createTerabyteRun(), [...WORD, kill(900, 'B6'), kill(3_000, 'W')], 60_000);
  const { player, store } = currentPage();
  expect(store.getState().focusGroup).toBe(lastWrittenGroupId(player.view()));
  expect(player.eventAt(player.cachedRange().from)?.timeUs).toBeGreaterThan(11_000_000);
  await expand('Figures and controls');
  await click('button', 'Recovery');
  await waitForTitle('Aurora failed over to R1');
  expect(texts().join()).toContain('Your “mango” survived the recovery');
  await showEntry('Killed B6');
  expect(texts()).toContain('B6');
  expect(texts().join()).toContain('missed 3 records');
});
