import { describe, expect, it } from 'vitest';
import { createTestApp, type TestApp } from './app.testkit.ts';
import { createConsoleCommands } from './console/console-api.ts';
import { SETTINGS_STORAGE_KEY } from './store/raw-settings.ts';
import { MemoryTab } from './url/memory-tab.testkit.ts';

const FRAME_MS = 50;

/** Plays for some seconds on a fake clock. Returns the seconds at which each note type was logged. */
function watch({ app: { player }, frames }: TestApp, seconds: number) {
  const log: { type: string; second: number }[] = [];
  let count = player.count();
  player.play();
  for (let ms = 0; ms < seconds * 1_000; ms += FRAME_MS) {
    frames.advance(FRAME_MS, FRAME_MS);
    while (count < player.count())
      for (const { type } of player.eventAt(++count)!.notes) log.push({ type, second: ms / 1_000 });
  }
  return (type: string) => log.flatMap((each) => (each.type === type ? each.second : []));
}

describe.each([
  ['without the tools', true],
  ['with the tools', false],
])('the first screen’s run, %s', (_, hidesTools) => {
  async function visit(stored?: object): Promise<TestApp> {
    const address = new MemoryTab();
    if (stored) address.localStorage.set(SETTINGS_STORAGE_KEY, JSON.stringify(stored));
    const test = await createTestApp({ address, hidesTools: true });
    test.app.store.getState().setHidesTools(hidesTools);
    return test;
  }

  it('commits every few seconds, and reconstructs the page early and then now and then', async () => {
    const secondsOf = watch(await visit(), 60);
    expect(secondsOf('commit-returned').length).toBeGreaterThanOrEqual(13);
    expect(secondsOf('record-applied')[0]).toBeLessThan(10);
    expect(secondsOf('page-base').length).toBeGreaterThanOrEqual(3);
  });

  it.each([3.5, 4, 4.5, 5, 5.5, 6, 7])(
    'goes on to a waiting write after three kills at %d s, and stays there',
    async (seconds) => {
      const test = await visit();
      const { player } = test.app;
      watch(test, seconds);
      for (const target of ['A1', 'B1', 'C1']) player.intervene({ op: 'crash', target });
      watch(test, 10);
      expect(player.view().transactions).toMatchObject([{ state: 'waiting for durability' }]);
      const fromUs = player.shownUs();
      expect(watch(test, 10)('commit-returned')).toEqual([]);
      expect(player.shownUs() - fromUs).toBeLessThanOrEqual(10 * player.rateUs());
    },
  );

  it('stays lively with the settings that release 1.2 stored, and keeps them', async () => {
    const kept = { theme: 'dark', singleKeys: false, timeScale: 'beats' };
    const test = await visit({ ...kept, pace: 'steady' });
    expect(watch(test, 15)('commit-returned').length).toBeGreaterThanOrEqual(3);
    expect(test.app.store.getState().settings).toMatchObject(kept);
  });

  it('plays idle time once the user asks for it, also after a reload', async () => {
    const test = await visit();
    await test.app.commands.find(({ id }) => id === 'guided-pace')!.run();
    expect(watch(test, 15)('commit-returned')).toHaveLength(1);
    expect((await test.reload()).app.store.getState().settings.pace).toBe('constant');
  });

  it('keeps to a speed that a program has set', async () => {
    const test = await visit();
    await createConsoleCommands(test.app).play(500);
    expect(watch(test, 15)('commit-returned')).toHaveLength(1);
  });
});
