import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { createPausedTestApp, createTestApp } from '../app.testkit.ts';
import type { ConsoleApi } from './console-api.ts';

describe('window.redoscope', () => {
  it('has every documented member', async () => {
    const { api } = await createPausedTestApp();
    expect(Object.keys(api).toSorted()).toEqual(
      [
        'displayList',
        'events',
        'frameStats',
        'hash',
        'intervene',
        'open',
        'pause',
        'play',
        'position',
        'ready',
        'run',
        'seek',
        'state',
        'step',
        'time',
        'undo',
        'url',
        'version',
        'violations',
      ].toSorted(),
    );
  });

  it('is ready after the first paint', async () => {
    const { app, api } = await createPausedTestApp();
    let ready = false;
    const waiting = api.ready.then(() => {
      ready = true;
    });
    await Promise.resolve();
    expect(ready).toBe(false);
    app.api.setReady();
    await waiting;
    expect(ready).toBe(true);
  });

  it('can seek to a time that time() returned during playback', async () => {
    const { api, frames } = await createPausedTestApp();
    await api.play(1_001);
    frames.advance(100);
    const shownUs = api.time();
    await api.pause();
    await api.seek(shownUs);
    expect(shownUs).toBeGreaterThan(0);
    expect(api.position().timeUs).toBe(shownUs);
  });

  it('completes seek, step, intervene, and undo before their promises resolve', async () => {
    const { api } = await createPausedTestApp();
    await api.seek(3_000);
    expect(api.time()).toBe(3_000);
    const hash = api.hash();
    await api.step('event', 1);
    expect(api.hash()).not.toBe(hash);
    await api.step('event', -1);
    expect([api.hash(), api.time()]).toEqual([hash, 3_000]);
    expect(await api.intervene({ op: 'crash', target: 'B2' })).toBe('B2 killed at 3.000 ms');
    expect(api.run().interventions).toHaveLength(1);
    await api.seek(4_000);
    expect(api.state()).toMatchObject({
      hosts: expect.arrayContaining([expect.objectContaining({ id: 'B2', state: 'down' })]),
    });
    expect(await api.undo()).toBe(true);
    expect(await api.undo()).toBe(false);
  });

  it.each(['paused', 'playing'])(
    'reflects an intervention in state(), and the player remains %s',
    async (state) => {
      const { api } = await createPausedTestApp();
      await api.seek(3_000);
      if (state === 'playing') await api.play();
      await api.intervene({ op: 'crash', target: 'B1' });
      expect(api.state()).toMatchObject({
        state,
        shownUs: 3_000,
        hosts: expect.arrayContaining([expect.objectContaining({ id: 'B1', state: 'down' })]),
      });
    },
  );

  it('rejects an invalid act with a descriptive error', async () => {
    const { api } = await createPausedTestApp();
    await expect(api.intervene({ op: 'write', count: 'two' })).rejects.toThrow(
      'The action: "count" must be a number, but is "two".',
    );
  });

  it('applies an intervention at a given position', async () => {
    const { api } = await createPausedTestApp();
    await api.intervene({ at: { timeUs: 2_000, n: 0 }, act: { op: 'crash', target: 'C1' } });
    expect(api.run().interventions[0]).toMatchObject({ at: { timeUs: 2_000, n: 0 } });
  });

  it('plays at a rate and pauses', async () => {
    const { app, api } = await createPausedTestApp();
    await api.play(50_000);
    expect([app.player.state(), app.player.rateUs()]).toEqual(['playing', 50_000]);
    await api.pause();
    expect(app.player.state()).toBe('paused');
  });

  it('opens presets, links, files, and the result of run()', async () => {
    const { api } = await createPausedTestApp();
    await api.seek(2_000);
    await api.intervene({ op: 'crash', target: 'B2' });
    await api.seek(5_000);
    const [hash, url, run] = [api.hash(), api.url(), api.run()];
    await api.open('quiet');
    expect([api.run().scenario.id, api.position()]).toEqual(['quiet', { timeUs: 0, n: 0 }]);
    await api.open(url);
    expect(api.hash()).toBe(hash);
    await api.open(run);
    await api.seek(5_000);
    expect(api.hash()).toBe(hash);
    await api.open({ format: 'redoscope-scenario', version: 1, preset: 'busy' });
    expect(api.run().scenario.id).toBe('busy');
    await api.open({ id: 'quiet', config: { replicas: 1 } });
    expect(api.run().scenario.config.replicas).toBe(1);
  });

  it.each([
    [{ scenario: 'quiet', seed: '7' }, /seed/],
    [{ scenario: 'quiet', interventions: 'none' }, /must be an array/],
    [{ scenario: 'quiet', interventions: [7] }, /not a valid intervention/],
    [
      { scenario: 'quiet', interventions: [{ at: 'soon', act: { op: 'write', count: 1 } }] },
      /soon/,
    ],
  ])('rejects the run %j with a descriptive error', async (input, expectedError) => {
    const { api } = await createPausedTestApp();
    await expect(api.open(input as never)).rejects.toThrow(expectedError);
  });

  it('lists events as plain data, filtered by time, type and actor', async () => {
    const { api } = await createPausedTestApp();
    await api.seek(5_000);
    const all = api.events();
    expect(all[0]).toMatchObject({ count: 1, timeUs: expect.any(Number), accepted: true });
    expect(JSON.parse(JSON.stringify(all))).toEqual(all);
    expect(api.events({ limit: 3 })).toHaveLength(3);
    for (const row of api.events({ type: 'WRITE' })) expect(row.type).toBe('WRITE');
    for (const row of api.events({ actor: 'W' })) expect([row.from, row.to]).toContain('W');
    for (const { timeUs } of api.events({ from: 3_000, to: 4_000 })) {
      expect(timeUs).toBeGreaterThanOrEqual(3_000);
      expect(timeUs).toBeLessThanOrEqual(4_000);
    }
  });

  it('reads only as many events of a long run as the query needs', async () => {
    const { app, api } = await createPausedTestApp();
    await api.seek(50_000);
    const all = vi.spyOn(app.player, 'events');
    const one = vi.spyOn(app.player, 'eventAt');
    expect(api.events({ limit: 3 })).toHaveLength(3);
    const read = all.mock.results.flatMap(({ value }) => value).length + one.mock.calls.length;
    expect(read).toBeLessThan(app.player.count() / 10);
  });

  it('returns copies, so callers cannot modify the run', async () => {
    const { app, api } = await createPausedTestApp();
    await api.seek(3_000);
    const state = api.state() as { hosts: unknown[] };
    state.hosts.length = 0;
    expect(app.player.view().hosts.length).toBeGreaterThan(0);
  });

  it('reports frame statistics, with no frames requested while paused', async () => {
    const { api, frames } = await createTestApp();
    frames.advance(500);
    await api.pause();
    frames.advance(2_000);
    await api.seek(1_000);
    expect(api.frameStats()).toMatchObject({ requestedWhilePaused: 0 });
    expect(api.frameStats().frames).toBeGreaterThan(20);
  });

  it('returns the display list that the canvas supplies', async () => {
    const { app, api } = await createPausedTestApp();
    expect(api.displayList()).toEqual([]);
    app.api.setDisplayList(() => [{ kind: 'disc' }]);
    expect(api.displayList()).toEqual([{ kind: 'disc' }]);
    expect(api.violations()).toEqual([]);
  });
});

describe('calls without await', () => {
  const crash = (target: string) => ({ op: 'crash', target });
  const crashAt = (timeUs: number, target: string) => ({ at: timeUs, act: crash(target) });
  const FAR_US = 300_000;

  /** On this clock, a seek to `FAR_US` takes several tasks. */
  async function createSlowApp() {
    const test = await createPausedTestApp();
    test.frames.costMs = 5;
    const timer = setInterval(() => test.app.player.seekProgress() && test.frames.advance(16));
    onTestFinished(() => clearInterval(timer));
    return test;
  }

  const scripts: Record<string, readonly ((api: ConsoleApi) => Promise<unknown>)[]> = {
    'three acts': ['C1', 'A1', 'B1'].map((target) => (api) => api.intervene(crash(target))),
    'acts at their own times': [
      (api) => api.intervene(crashAt(2_000, 'C1')),
      (api) => api.intervene(crashAt(FAR_US, 'A1')),
      (api) => api.intervene(crash('B1')),
    ],
    'acts between seeks': [
      (api) => api.intervene(crash('C1')),
      (api) => api.seek(2_000),
      (api) => api.intervene(crash('A1')),
      (api) => api.seek(4_000),
    ],
    'an undo after two acts': [
      (api) => api.intervene(crash('C1')),
      (api) => api.intervene(crash('A1')),
      (api) => api.undo(),
    ],
    'commands after an opening': [
      (api) => api.open('quiet'),
      (api) => api.intervene({ op: 'write', count: 1 }),
      (api) => api.step('commit', 1),
      (api) => api.play(),
      (api) => api.pause(),
      (api) => api.intervene(crash('A1')),
    ],
  };

  it.each(Object.entries(scripts))('%s give the result of awaited calls', async (_, calls) => {
    const outcomeOf = (api: ConsoleApi) => [api.run(), api.position(), api.hash()];
    const [awaited, eager] = [await createSlowApp(), await createSlowApp()];
    const results = [];
    for (const call of calls) results.push(await call(awaited.api));
    expect(await Promise.all(calls.map((call) => call(eager.api)))).toEqual(results);
    expect(outcomeOf(eager.api)).toEqual(outcomeOf(awaited.api));
  });

  it('go on after an invalid call', async () => {
    const { api } = await createPausedTestApp();
    const calls = [api.intervene(crash('Z9')), api.seek(-1), api.intervene(crash('A1'))];
    const results = await Promise.allSettled(calls);
    expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled']);
    expect(api.run().interventions.map(({ act }) => act)).toEqual([crash('A1')]);
  });

  it('seek at once if no call is waiting', async () => {
    const { api } = await createPausedTestApp();
    const calls = [api.seek(1_000), api.seek(2_000)];
    expect(api.time()).toBe(2_000);
    await Promise.all(calls);
  });

  it('can interrupt the long seek of an act', async () => {
    const { app, api } = await createSlowApp();
    const act = api.intervene(crashAt(1_000 * FAR_US, 'A1'));
    const rejection = expect(act).rejects.toThrow('another request interrupted the seek');
    await vi.waitUntil(() => app.player.state() === 'seeking');
    await api.pause();
    await rejection;
    expect(api.run().interventions).toEqual([]);
  });
});

const { api } = await createPausedTestApp();
const circular: Record<string, unknown> = {};
circular['itself'] = circular;

describe('rejects invalid arguments with a descriptive error', () => {
  it.each<readonly [string, () => Promise<unknown>]>([
    ['seek(-1)', () => api.seek(-1)],
    ['seek(1.5)', () => api.seek(1.5)],
    ['seek("12ms")', () => api.seek('12ms' as never)],
    ['seek({timeUs})', () => api.seek({ timeUs: 1 } as never)],
    ['step("page")', () => api.step('page' as never, 1)],
    ['step("event", 2)', () => api.step('event', 2 as never)],
    ['play(0)', () => api.play(0)],
    ['play("fast")', () => api.play('fast' as never)],
    ['open("nowhere")', () => api.open('nowhere')],
    ['open("#v9.d.abc")', () => api.open('#v9.d.abc')],
    ['open(7)', () => api.open(7)],
    ['open(7n)', () => api.open(7n)],
    ['open({itself})', () => api.open(circular)],
    ['seek({itself})', () => api.seek(circular as never)],
    ['intervene({itself})', () => api.intervene(circular)],
    ['open({id})', () => api.open({ id: 'nowhere' })],
    ['open({config})', () => api.open({ id: 'mine', config: { replicas: 'many' } })],
    ['intervene(null)', () => api.intervene(null)],
    ['intervene({op})', () => api.intervene({ op: 'explode' })],
    ['intervene on an unknown target', () => api.intervene({ op: 'crash', target: 'Z9' })],
    [
      'intervene at an invalid time',
      () => api.intervene({ at: -1, act: { op: 'write', count: 1 } }),
    ],
    ['events({typo})', async () => api.events({ typo: 1 })],
    ['events({from})', async () => api.events({ from: 'yesterday' })],
    ['events({limit})', async () => api.events({ limit: 0 })],
  ])('%s', async (_, call) => {
    const before = [api.hash(), api.position(), api.run()];
    await expect(call()).rejects.toThrow(/^[^\n]{10,}\.$/);
    expect([api.hash(), api.position(), api.run()]).toEqual(before);
  });
});
