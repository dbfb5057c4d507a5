import { expect, it } from 'vitest';
import { openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { pictureOf, viewportInWindow } from '../picture.testkit.ts';
import { FRAME_MS, play, type Script } from './play.testkit.ts';

const { workload } = createTerabyteRun().scenario.config;
const KILLS = ['A12', 'B7', 'C10'];
const WRITE = { link: 'Write to group 20' };

async function watch(script: Script, reducedMotion = false) {
  const screen = await play(script, reducedMotion, createTerabyteRun());
  return { ...screen, shown: screen.phases.flatMap(({ shown }) => shown) };
}

it.each([
  [0, false],
  [12, false],
  [0, true],
])('forms the line within 15 s of a click after %i s (reduced motion: %s)', async (s, isStill) => {
  const { shown } = await watch([...KILLS, s, WRITE, 15], isStill);
  const states = shown.at(-1)?.model.client?.line?.map(({ state }) => state);
  expect(states?.slice(0, 3)).toEqual(['stuck', 'acked', 'acked']);
  expect(states?.length).toBeGreaterThan(3);
});

it('words the line for a phone and a screen reader, and stops skipping once it is full', async () => {
  const { presenter, player, wait } = await watch([...KILLS, WRITE, 18]);
  const { text, description } = pictureOf(presenter.screen(), viewportInWindow(393, 659));
  expect(text('line.name')).toBe('group 20: 3 of 4 acks');
  expect(text('line.later')).toMatch(/^4 .* have acks, but wait$/);
  expect(description).toMatch(/log order: .* group 20 \(3 of 4 acks\), .*has its acks.* 1 more\./);
  const fromUs = player.shownUs();
  wait(5);
  expect(player.shownUs() - fromUs).toBeCloseTo(5 * player.rateUs());
});

it('keeps the line, and the word of its own waiting commit, in an opened group', async () => {
  const { presenter, player } = await watch([...KILLS, WRITE]);
  player.seek({ timeUs: 1_500_000, n: 0 });
  await player.settled();
  const { group, value } = presenter.screen().model.client!.line![1]!;
  presenter.open(openGroup(group));
  const { text } = pictureOf(presenter.screen());
  expect([text('line:0.name'), text('W.page-value')]).toEqual(['group 20', `“${value}”`]);
});

it('gives a stepped write a card, however far back it waits', async () => {
  const { presenter, press } = await watch([...KILLS, WRITE, 18]);
  await press();
  expect(pictureOf(presenter.screen()).text('line.more')).toBe('+1 more');
  await press();
  const { text } = pictureOf(presenter.screen());
  expect([text('line:5.waits'), text('line:5.record-value')]).toEqual(['+2 more', '“hello”']);
});

it('follows each drawn write to its commit at 5,000 transactions a second', async () => {
  const { shown } = await watch([
    { op: 'workload', workload: { ...workload, perSecond: 5_000 } },
    2,
    15,
  ]);
  const counts = shown.map(({ model }) => model.count!);
  const lastOfEach = counts.filter(({ group }, k) => group !== (counts[k + 1]?.group ?? group));
  expect(lastOfEach.length).toBeGreaterThan(3);
  expect(lastOfEach.filter(({ result }) => result !== 'durable')).toEqual([]);
  expect(counts.map(({ sets }) => sets[0]?.value)).toEqual(expect.arrayContaining([0, 1, 2, 3, 4]));
});

it('shows the replica fetching a page from one node, and answering the read', async () => {
  const { shown } = await watch([5]);
  const answered = shown.filter(({ model }) => model.client?.state === 'answered');
  expect(answered.length * FRAME_MS).toBeGreaterThan(1_000);
  for (const { model, moment } of answered) {
    const { cached, activity } = model.zones[1]!.instances[0]!.memory!;
    const { segments } = moment.view.groups[model.volume!.writtenGroup!]!;
    const sender = segments.find(({ id }) => id === moment.page?.segment);
    expect(activity).toEqual({ kind: 'fetched', host: sender?.host });
    expect(model.client).toMatchObject({ queriedId: 'R1', wordings: [`read “${cached?.value}”`] });
  }
});
