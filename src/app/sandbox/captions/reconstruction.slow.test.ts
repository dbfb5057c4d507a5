import { expect, it } from 'vitest';
import { FRAME_MS, play } from '../clock/play.testkit.ts';

const HEADLINE = 'Old page + redo = current page.';
type Screen = Awaited<ReturnType<typeof play>>;

async function playHome(): Promise<Screen> {
  const screen = await play([]);
  screen.presenter.setOptions({ isHome: true });
  return screen;
}

function playToRead(screen: Screen): void {
  for (let ms = 0; screen.seen().headline !== HEADLINE; ms += FRAME_MS) {
    expect(ms).toBeLessThan(60_000);
    screen.wait(FRAME_MS / 1_000);
  }
}

it('gives each reconstruction a true headline, with time to read it', async () => {
  const screen = await playHome();
  const ids = new Set<string>();
  for (let ms = 0; ms < 70_000; ms += FRAME_MS) {
    screen.wait(FRAME_MS / 1_000);
    ids.add(screen.seen().id);
  }
  expect([...ids]).toEqual([
    'cluster.healthy',
    'cluster.reconstructing',
    'cluster.reconstructing-from-memory',
  ]);
  for (const { headline, shown } of screen.phases.slice(0, -1))
    expect(shown.length * FRAME_MS, headline).toBeGreaterThanOrEqual(4_500);
});

it('leaves the answer to a kill in place', async () => {
  const screen = await playHome();
  await screen.click('A1');
  screen.wait(60);
  const shown = screen.phases.flatMap((phase) => phase.shown);
  expect(shown.some(({ model }) => model.zones[1]?.nodes.some(({ rebuild }) => rebuild))).toBe(
    true,
  );
  expect(screen.phases.map(({ headline }) => headline)).not.toContain(HEADLINE);
});

it('stays out of faster playback', async () => {
  const screen = await playHome();
  screen.player.setRate(5_000);
  screen.wait(30);
  expect(screen.phases).toHaveLength(1);
});

it.each([0, 2, 6])('offers a cache hit %i s into the read', async (seconds) => {
  const screen = await playHome();
  playToRead(screen);
  screen.wait(seconds);
  expect(screen.presenter.screen().links).toContain('read again');
  await screen.presenter.controls.readAgain();
  screen.wait(5);
  expect(screen.seen().id).toBe('result.cache-hit');
});
