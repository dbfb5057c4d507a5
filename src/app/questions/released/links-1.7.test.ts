/** Release 1.7 made these links, with the word “zebra”. */
import { expect, it } from 'vitest';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import { createSettingsStorage } from '../../store/storage.ts';
import { tourFragment } from '../../tours/tour.testkit.ts';
import { expectSandboxWithOffer } from './links.testkit.ts';
import SCREENS from './links-1.7.json' with { type: 'json' };
import KEPT from './links-1.7-kept.json' with { type: 'json' };

it.each([
  ['#q=write', 'only-log'],
  ['#q=mysql', 'only-log'],
  ['#q=zone', 'failures'],
  ['#q=repair', 'failures'],
  ['#ch=s00.kill', 'failures'],
  ['#ch=s01', 'your-write'],
  ['#ch=s13.grow', 'row'],
  ['#q=growth', 'row'],
])('%s opens the part %s', async (link, part) => {
  const { lesson, linkProblem, toasts } = (await openLesson(link)).app.store.getState();
  expect([lesson, linkProblem, toasts]).toEqual([part, null, []]);
});

it.each(SCREENS)(
  'a link to $id keeps its run in the sandbox, and offers $offers',
  async (screen) => {
    const lesson = await openLesson(screen.link);
    expect(lesson.app.player.position().timeUs).toBe(screen.timeUs);
    await expectSandboxWithOffer(lesson, screen.hash, screen.offers);
  },
);

it.each(SCREENS.filter(({ id }) => id.startsWith('write.')))(
  'a link to $id keeps its word',
  async ({ link }) => {
    expect((await openLesson(link)).app.playing.word.getState()).toBe('zebra');
  },
);

it.each(KEPT)('a link to $id keeps its lesson, and leads on to its end', async (screen) => {
  const { app, caption, finish } = await openLesson(screen.link);
  expect([caption().id, app.player.position().timeUs]).toEqual([screen.id, screen.timeUs]);
  expect([app.player.hash(), app.store.getState().toasts]).toEqual([screen.hash, []]);
  await finish();
  expect(caption().isAnswered).toBe(true);
});

it('keeps a tour’s captions and its homework', async () => {
  const [{ link, hash }] = SCREENS as [(typeof SCREENS)[number]];
  const links = [link, '#q=zone', '#q=practice-quorum&seed=7'];
  const moments = links.map((each, i) => ({ link: each, caption: `Moment ${i}` }));
  const { app, press } = await openLesson(tourFragment({ title: '', moments }));
  const { tours, homework } = app.links;
  expect(tours.state.getState()?.tour.moments).toEqual(moments);
  expect(app.player.hash()).toBe(hash);
  expect(homework.state.getState()?.problems).toHaveLength(1);
  await press(() => tours.step(1));
  await app.links.settled();
  expect(app.store.getState().lesson).toBe('failures');
});

it('moves stored progress to the covering parts', () => {
  const miss = { isFollowUp: false, prompt: 'Which?', verdict: 'No.' };
  const stored = JSON.stringify({
    seen: ['mysql', 'odds', 'zone', 'repair', 'growth'],
    misses: [{ ...miss, question: 'write' }],
    story: { done: ['s13.grow', 's04.store'], last: 's13.grow' },
    listsEveryPart: true,
  });
  const storage = createSettingsStorage(() => ({ getItem: () => stored, setItem: () => {} }));
  expect(storage.read()).toMatchObject({
    seen: ['only-log', 'odds', 'failures', 'row'],
    misses: [{ ...miss, question: 'only-log' }],
    story: { done: ['s04.store'], last: null },
  });
});
