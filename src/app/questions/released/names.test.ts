import { expect, it } from 'vitest';
import { QUESTIONS } from '../../../lessons/course/order.ts';
import { QUESTION_NAMES } from '../../../lessons/names.ts';
import { createWordRun } from '../../../lessons/story/word-run.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { DEFAULT_LINK, encodeLink } from '../../../scenario/links/link.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import { createTestApp } from '../../app.testkit.ts';
import { createSettingsStorage } from '../../store/storage.ts';
import { formatRoute, parseRoute } from '../../url/route.ts';

it('gives every question one row', () => {
  const names = QUESTIONS.map(({ name }) => name);
  expect(names.toSorted()).toEqual(['your-write', ...QUESTION_NAMES].toSorted());
});

it('keeps the meaning of every released number', () => {
  const released =
    'copies only-log page reader writer failures failures row row only-log odds three only-log failures sooner failover';
  for (const [i, name] of released.split(' ').entries())
    expect(formatRoute(parseRoute(`#q=${i + 1}`)!)).toBe(`#q=${name}`);
});

it.each([
  ['q', 'copies', 'your-write'],
  ['q', '1', 'your-write'],
  ['q', 'quorum', 'quorum'],
  ['q', '3', 'page'],
  ['ch', 's09.zone', 's09.two-each'],
])('reads %s=%s as %s, with or without a run', (key, name, lesson) => {
  const run = createWordRun({});
  const withRun = `${encodeLink({ ...DEFAULT_LINK, run, ui: { [key]: name } })}&simple=1`;
  for (const link of [`#${key}=${name}`, withRun])
    expect(parseRoute(link)).toMatchObject({ screen: { lesson } });
});

it.each([
  ['#q=copies', createSixCopiesRun],
  ['#q=home', createHomeRun],
  ['#q=your-write', createHomeRun],
])('%s keeps its run and its spelling', async (hash, createRun) => {
  const { app } = await createTestApp({ hash, reducedMotion: true });
  expect(app.store.getState().lesson).toBe('your-write');
  expect(app.player.run()).toEqual(createRun());
  expect(formatRoute(parseRoute(hash)!)).toBe(hash);
});

it('translates stored progress once', () => {
  const misses = [{ question: 'copies', isFollowUp: false, prompt: 'Which?', verdict: 'No.' }];
  const story = { done: ['s09.read', 's09.back', 's15.stop-commits'], last: 's07.miss' };
  let stored = JSON.stringify({ simple: true, seen: ['copies', 'page'], misses, story });
  const storage = createSettingsStorage(() => ({
    getItem: () => stored,
    setItem: (_, text) => {
      stored = text;
    },
  }));
  storage.update((settings) => ({ ...settings, seen: [...settings.seen, 'writer'] }));
  expect(storage.read()).toMatchObject({
    seen: ['quorum', 'page', 'failures', 'your-write', 'writer'],
    misses: [{ question: 'quorum' }],
    story: { done: ['s09.one-more', 's15.stop-commits'], last: 's07.change' },
  });
  expect(stored).not.toContain('copies');
});
