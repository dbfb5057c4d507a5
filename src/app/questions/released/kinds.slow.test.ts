/** Release 1.7 made these links and settings, with the word “zebra” where a screen took one. */
import { expect, it } from 'vitest';
import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import { isLessonScreen } from '../../store/navigation/screen.ts';
import { createSettingsStorage } from '../../store/storage.ts';
import { DEFAULT_VIEW_ZOOM } from '../../store/ui-state.ts';
import RELEASED from './kinds.json' with { type: 'json' };

type App = Awaited<ReturnType<typeof openLesson>>['app'];

const NO_FLEET = /^“Larger volumes” has been removed/;
const NO_CHARTS = /^“All charts” has been removed/;
const CHANGED = /lesson has changed/;

function screenOf({ store }: App): string {
  const { screen, tab } = store.getState();
  return isLessonScreen(screen) ? screen.lesson : tab;
}

function decoded(link: string) {
  const result = decodeLink(link);
  if (!result.ok) throw new Error(result.problem);
  return result.value.link;
}

it.each<[keyof typeof RELEASED.links, opens: string, notice?: RegExp | undefined, word?: string]>([
  ['Fleet at 128 TiB', 'cluster', NO_FLEET],
  ['Fleet at 1 TB, zoomed', 'cluster'],
  ['Fleet at 10 GB', 'cluster'],
  ['All charts', 'metrics'],
  ['the chart of late acks', 'metrics', NO_CHARTS],
  ['a chart of the last 500 ms', 'metrics', NO_CHARTS],
  ['Log after a chart', 'log'],
  ['the lesson on growth', 'your-write', CHANGED],
  ['part 3', 'your-write', CHANGED, 'zebra'],
  ['the recap on repair', 'your-write', CHANGED],
  ['part 2', 'only-log', undefined, 'zebra'],
  ['a step that showed Fleet', 's09.one-more'],
  ['a step that showed a chart', 's05.pace'],
  ['Lecture hall', 'reader', undefined, 'zebra'],
])('a link to %s opens %s, with its run, moment and hash', async (kind, opens, notice, word) => {
  const { link, timeUs, hash } = RELEASED.links[kind];
  const { app } = await openLesson(link);
  const { toasts, presenting } = app.store.getState();
  expect(screenOf(app)).toBe(opens);
  expect(toasts.map(({ text }) => text)).toEqual(notice ? [expect.stringMatching(notice)] : []);
  expect(app.player.run()).toEqual(decoded(link).run);
  expect([app.player.position().timeUs, app.player.hash()]).toEqual([timeUs, hash]);
  expect(presenting).toBe(kind === 'Lecture hall');
  if (word) expect(app.playing.word.getState()).toBe(word);
  const keys = Object.keys(decoded(app.links.currentLink()).ui);
  expect(keys.filter((key) => ['fleet', 'chart', 'range', 'hall'].includes(key))).toEqual([]);
});

it('shows the whole volume map in place of a zoomed Fleet', async () => {
  const { app } = await openLesson(RELEASED.links['Fleet at 1 TB, zoomed'].link);
  expect(hasTiles(app.player.run().scenario.config)).toBe(true);
  expect(app.store.getState()).toMatchObject({ viewZoom: DEFAULT_VIEW_ZOOM, opened: undefined });
});

it('keeps a tour’s captions, runs and homework, also on removed screens', async () => {
  const { app, press } = await openLesson(RELEASED.tour);
  const { tours, homework } = app.links;
  expect(homework.state.getState()?.problems).toHaveLength(1);
  for (const [caption, opens] of [
    ['Fleet at 128 TiB', 'cluster'],
    ['the chart of late acks', 'metrics'],
    ['the lesson on growth', 'your-write'],
    ['the recap on repair', 'your-write'],
  ] as const) {
    const { tour, index } = tours.state.getState()!;
    expect([tour.moments[index]?.caption, screenOf(app)]).toEqual([caption, opens]);
    expect(app.player.hash()).toBe(RELEASED.links[caption].hash);
    await press(() => tours.step(1));
    await app.links.settled();
    await press(() => {});
  }
  expect(screenOf(app)).toBe('failures');
});

it('moves the stored progress to the covering parts', () => {
  const storage = { getItem: () => RELEASED.settings, setItem: () => {} };
  expect(createSettingsStorage(() => storage).read()).toMatchObject({
    simple: false,
    seen: ['row', 'failures', 'only-log', 'reader'],
    story: { done: ['s09.two-each', 's05.pace', 's06.noise'], last: null },
  });
});
