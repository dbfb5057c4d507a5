import { expect, it } from 'vitest';
import { sceneTexts } from '../../../../graphics/scene/texts.testkit.ts';
import { readRowAct, writeWordAct } from '../../../../lessons/captions/stepper/word-acts.ts';
import { createHomeRun } from '../../../../scenario/home-run.ts';
import { encodeLink } from '../../../../scenario/links/link.ts';
import type { Run } from '../../../../scenario/run.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import type { Act } from '../../../../sim/aurora/intervention.ts';
import { lastWrittenGroupId } from '../../../../status/components/groups.ts';
import { expand, pageText } from '../../../../tests/kit/lessons.testkit.ts';
import { currentPage, renderPage, runFramesUntil } from '../../../../tests/kit/render.testkit.tsx';
import {
  advanceMs,
  captionRegion,
  click,
  get,
  intervene,
  openView,
  press,
  reopenLink,
  seek,
} from '../../../../tests/kit/workbench.testkit.ts';
import { captureCurrentPicture } from '../../../share/export/picture.ts';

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
  expect(texts().join()).toContain('Your “mango” committed, and is on');
  await showEntry('Killed B6');
  expect(texts()).toContain('B6');
  expect(texts().join()).toContain('missed 3 records');
});

const headline = () => document.getElementById('headline');

it('recaps the word and the outage as of the playhead, and says whose write it shows', async () => {
  await open(createHomeRun(), OUTAGE, 2_500);
  await waitForTitle('writes stopped for 773 ms (no write quorum).');
  expect(texts()).toContain('Your “mango” committed, and is on 6 disks.');
  // Playback repaints the scroll area without the heading.
  expect(currentPage().viewExports.snapshot('light')?.scrollArea?.y).toBeGreaterThan(20);
  await seek(1_900_000);
  expect(texts()).toContain('Writes have stopped.');
  expect(texts()).toContain('Your “mango” committed, and is on 5 disks.');
  await seek(500_000);
  expect(texts().join()).not.toMatch(/mango|stopped/);
  await expand('Figures and controls');
  await click('button', 'Quorum write');
  await waitForTitle('the app’s “');
});

it('recaps a word that a recovery discarded after its client had lost the connection', async () => {
  const nodes = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
  const restarts = [...nodes, 'W'].map((target): TimedAct => [720, { op: 'restore', target }]);
  await open(
    createHomeRun(),
    [
      ...WORD,
      ...nodes.map((id) => kill(650, id)),
      [660, { op: 'reserve-row', id: 2000 }],
      [660, writeWordAct(2000, 'lemon')],
      kill(700, 'W'),
      ...restarts,
    ],
    2_000,
  );
  await waitForTitle('lemon');
  expect(texts()).toContain('Your “lemon” was never confirmed, and the recovery discarded it.');
});

it('gives the fate of a word whose writer is killed just before the commit returns', async () => {
  await open(createHomeRun(), WORD, 700);
  const { milestones } = currentPage().player.writes().own[0]!;
  const { timeUs } = milestones.slice(0).find(({ note }) => note.type === 'commit-returned')!;
  await seek(timeUs - 1);
  await intervene({ op: 'crash', target: 'W' });
  await runFramesUntil(() => texts().join().includes('Your “mango” waits for a recovery'));
  await advanceMs(50);
  await intervene({ op: 'restore', target: 'W' });
  await advanceMs(1_000);
  expect(texts().join()).toContain(
    'Your “mango” survived the recovery, but its client was not told.',
  );
  await showEntry('Wrote “mango”');
  expect(texts().join()).toContain('lost its connection');
  expect(captionRegion()).not.toHaveTextContent('lost its connection');
});

it.each([0, 1])('heads each entry with its own outcome, with kills %i ms apart', async (gapMs) => {
  await open(createHomeRun(), WORD, 1_200);
  for (const target of ['A1', 'B2', 'C1']) {
    await intervene({ op: 'crash', target });
    if (gapMs) await advanceMs(gapMs);
  }
  await advanceMs(300);
  await intervene({ op: 'restore', target: 'A1' });
  await intervene({ op: 'crash', target: 'W' });
  await advanceMs(100);
  const [update] = writeWordAct(2000, 'mango').statements.filter((each) => each.kind === 'update');
  await intervene(readRowAct(update!));
  await advanceMs(20_000);
  for (const title of ['Killed A1', 'Killed C1', 'Restarted A1', 'Killed the writer']) {
    await showEntry(title);
    await runFramesUntil(() => !!headline()?.textContent?.startsWith(title));
    expect(texts().join().includes('writes stopped'), title).toBe(title !== 'Killed A1');
  }
  await click('button', 'Show all messages');
  for (const view of ['Cluster', 'Log', 'Space-time']) {
    await openView(view);
    expect(headline()?.textContent?.includes('The SQL'), view).toBe(view === 'Cluster');
  }
});

it('exports only the legend entries that the picture needs, and tells equal words apart', async () => {
  await open(
    createHomeRun(),
    [...WORD, [650, writeWordAct(2000, 'lemon')], [700, writeWordAct(2000, 'mango')]],
    800,
  );
  const exported = () =>
    captureCurrentPicture(currentPage(), { theme: 'light', transparent: false, link: '' })?.svg();
  expect(await exported()).toContain('Round trip');
  expect(await exported()).not.toContain('Delayed read');
  await openView('Log');
  await waitForTitle('your earlier “mango”');
  expect(await exported()).toContain('your latest “mango”');
  expect(await exported()).not.toContain('Garbage-collected');
});
