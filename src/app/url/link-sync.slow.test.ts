import { describe, expect, it, vi } from 'vitest';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { createPausedTestApp, createTestApp } from '../app.testkit.ts';

describe('the address bar', () => {
  it('is updated at most once per second, and not merely because time advances', async () => {
    const { app, address, frames } = await createTestApp();
    frames.advance(10_000);
    const writesWhilePlaying = address.writeCount;
    expect(writesWhilePlaying).toBeLessThanOrEqual(2);
    for (let i = 0; i < 50; i++) {
      app.store.getState().select({ kind: 'node', id: `B${(i % 4) + 1}` });
      frames.advance(100);
    }
    expect(address.writeCount - writesWhilePlaying).toBeGreaterThan(3);
    expect(address.writeCount - writesWhilePlaying).toBeLessThanOrEqual(6);
  });

  it('reflects a new act, and reverts to the previous URL on undo', async () => {
    const { app, address, frames } = await createPausedTestApp();
    app.player.seek({ timeUs: 3_000, n: 0 });
    frames.advance(2_000);
    const before = address.hash;
    app.player.intervene({ op: 'crash', target: 'B2' });
    frames.advance(2_000);
    expect(address.hash).not.toBe(before);
    app.player.undo();
    frames.advance(2_000);
    expect(address.hash).toBe(before);
  });
});

describe('the latest state', () => {
  it('is written to the URL immediately after an act, but rapid acts are rate-limited', async () => {
    const { app, address, frames } = await createPausedTestApp();
    frames.advance(30_000);
    const before = address.writeCount;
    for (const target of ['B2', 'C1', 'C2']) {
      app.player.intervene({ op: 'crash', target });
      expect(decodeLink(address.hash)).toMatchObject({
        value: { link: { run: { interventions: app.player.run().interventions } } },
      });
    }
    for (let i = 0; i < 300; i++) {
      app.player.intervene({ op: 'loss', ppm: i });
      frames.advance(100);
    }
    // Safari allows 100 history updates in 30 seconds.
    expect(address.writeCount - before).toBeLessThan(60);
  });

  it('is written with the current position when the page is hidden', async () => {
    const { app, address, frames } = await createTestApp();
    frames.advance(3_500);
    frames.setVisible(false);
    expect(decodeLink(address.hash)).toMatchObject({
      value: { link: { at: app.player.position(), play: true } },
    });
  });

  it('is written before another question opens, so that Back returns to it', async () => {
    const { app, address, frames } = await createPausedTestApp({ hash: '#q=writer' });
    await vi.waitUntil(() => app.questions.question, { timeout: 30_000 });
    frames.advance(2_000);
    app.player.seek({ timeUs: app.player.position().timeUs + 500, n: 0 });
    const at = app.player.position();
    await app.questions.open('your-write');
    frames.advance(2_000);
    expect(address.fragments.slice(0, -1).map((each) => decodeLink(each))).toMatchObject([
      { value: { link: { at, ui: { q: 'writer' } } } },
    ]);
  });

  it('is the target of a seek, not a position on the way', async () => {
    const { app, address, frames } = await createPausedTestApp();
    const at = { timeUs: 60_000_000, n: 0 };
    frames.costMs = 50;
    app.player.seek(at);
    frames.advance(4_000);
    expect(app.player.state()).toBe('seeking');
    expect(decodeLink(address.hash)).toMatchObject({ value: { link: { at } } });
  });
});

describe('views', () => {
  it('each get a history entry, and Back restores the view without moving the playhead', async () => {
    const { app, address, frames } = await createPausedTestApp();
    app.player.seek({ timeUs: 3_000, n: 0 });
    frames.advance(2_000);
    app.store.getState().setTab('log');
    await app.links.settled();
    app.store.getState().setTab('metrics');
    await app.links.settled();
    expect(address.fragments).toHaveLength(3);
    app.player.seek({ timeUs: 9_000, n: 0 });
    const { hash } = app.player;
    const before = hash();
    address.back();
    expect(app.store.getState().tab).toBe('log');
    expect(hash()).toBe(before);
    frames.advance(2_000);
    expect(address.fragments).toHaveLength(3);
  });

  it('get no new history entry when opened from a link', async () => {
    const { app } = await createPausedTestApp();
    app.store.getState().setTab('log');
    const link = app.links.currentLink();
    const other = await createTestApp({ hash: link.slice(link.indexOf('#')) });
    expect(other.app.store.getState().tab).toBe('log');
    expect(other.address.fragments).toHaveLength(1);
  });
});

describe('a link', () => {
  it('opens paused, with the same position, hash, selection and playback rate', async () => {
    const { app, frames } = await createTestApp();
    frames.advance(3_000);
    app.player.intervene({ op: 'crash', target: 'B2' });
    frames.advance(3_000);
    app.player.pause();
    app.player.setRate(5_000);
    app.store.getState().select({ kind: 'segment', id: '0/c' });
    app.store.getState().setFocusGroup('all');
    const link = app.links.currentLink();

    const other = await createTestApp({ hash: link.slice(link.indexOf('#')) });
    const { player, store } = other.app;
    expect(player.hash()).toBe(app.player.hash());
    expect([player.state(), player.rateUs(), player.position()]).toEqual([
      'paused',
      5_000,
      app.player.position(),
    ]);
    expect(store.getState().selection).toEqual({ kind: 'segment', id: '0/c' });
    expect(store.getState().focusGroup).toBe('all');
  });

  it('in the address bar is updated when a view setting changes', async () => {
    const { app, address, frames } = await createTestApp();
    app.player.pause();
    frames.advance(2_000);
    const before = address.hash;
    app.store.getState().setAsTable(true);
    frames.advance(2_000);
    expect(address.hash).not.toBe(before);
    const other = await createTestApp({ hash: address.hash });
    expect(other.app.store.getState().asTable).toBe(true);
  });

  it('names the stepped write, unless it starts from the beginning or playing', async () => {
    const { app } = await createTestApp({ hidesTools: true, reducedMotion: true });
    const { stepSelection } = app.playing;
    await app.playing.stepper.forward();
    const step = stepSelection.getState();
    expect(step).not.toBeNull();
    const links = [
      app.links.currentLink({ start: 'beginning' }),
      app.links.currentLink({ include: { view: false, rate: false, theme: false } }),
      app.links.currentLink({ start: 'playing' }),
    ];
    const steps = links.map((link) => app.links.open(link) && stepSelection.getState());
    expect(steps).toEqual([null, step, null]);
  });

  it('can start playback when opened', async () => {
    const { app } = await createPausedTestApp();
    const link = app.links.currentLink({ start: 'playing' });
    const other = await createTestApp({ hash: link.slice(link.indexOf('#')) });
    expect(other.app.player.state()).toBe('playing');
  });

  it('includes the view state, playback rate and theme only on request', async () => {
    const { app } = await createPausedTestApp();
    app.player.setRate(5_000);
    app.store.getState().select({ kind: 'node', id: 'B2' });
    app.store.getState().updateSettings({ theme: 'dark' });
    const openLinkWith = async (include: { view: boolean; rate: boolean; theme: boolean }) => {
      const link = app.links.currentLink({ include });
      return (await createTestApp({ hash: link.slice(link.indexOf('#')) })).app;
    };
    const minimal = await openLinkWith({ view: false, rate: false, theme: false });
    expect(minimal.store.getState().selection).toBeNull();
    expect(minimal.store.getState().settings.theme).toBe('system');
    expect(minimal.player.rateUs()).not.toBe(5_000);
    const full = await openLinkWith({ view: true, rate: true, theme: true });
    expect(full.store.getState().selection).toEqual({ kind: 'node', id: 'B2' });
    expect(full.store.getState().settings.theme).toBe('dark');
    expect(full.player.rateUs()).toBe(5_000);
  });

  it('omits the position when it starts at the beginning', async () => {
    const { app } = await createPausedTestApp();
    app.player.seek({ timeUs: 4_000, n: 0 });
    expect(app.links.currentLink()).toContain('&t=');
    expect(app.links.currentLink({ start: 'beginning' })).not.toContain('&t=');
  });

  it('holds only part of an oversized run, and the history entry keeps the full run for a reload', async () => {
    const { app, address, frames, reload } = await createPausedTestApp();
    const rows = Array.from({ length: 60 }, (_, i) => [i, `${i}`.repeat(900)]);
    const table = { database: 'shop', table: 'orders' };
    const insert = { kind: 'insert' as const, table, columns: null, rows, onDuplicate: [] };
    for (let i = 0; i < 6; i++) {
      const statements = [insert];
      app.player.intervene({ op: 'sql', session: 101, endpoint: 'cluster', statements, text: '' });
    }
    frames.advance(3_000);
    const { toasts } = app.store.getState();
    expect(toasts.filter(({ text }) => text.includes('too large for a link'))).toHaveLength(1);
    const reloaded = await reload();
    expect(reloaded.app.player.run()).toEqual(app.player.run());
    expect(reloaded.app.player.hash()).toBe(app.player.hash());
    expect(reloaded.app.store.getState().toasts).toEqual([]);
    const elsewhere = await createTestApp({ hash: address.hash });
    expect(elsewhere.app.player.run().interventions.length).toBeLessThan(6);
    expect(elsewhere.app.store.getState().toasts[0]?.text).toMatch(
      /Ask the sender for the scenario file/,
    );
    // A run that does not fit in a link is offered as a file in the Share dialog.
    await reloaded.app.links.copyLinkOrOpenShare();
    expect([address.copied, reloaded.app.store.getState().dialog]).toEqual([[], 'share']);
    reloaded.app.player.undo(6);
    reloaded.frames.advance(3_000);
    expect([address.state().run, address.hash.includes('part')]).toEqual([undefined, false]);
  });

  it('that is corrupt is reported with its text, and stays in the address bar', async () => {
    const { app, address, frames } = await createTestApp({ hash: '#v1.d.nonsense' });
    const { linkProblem } = app.store.getState();
    expect(linkProblem?.raw).toBe('#v1.d.nonsense');
    expect(linkProblem?.message).toMatch(/\.$/);
    app.player.seek({ timeUs: 500, n: 0 });
    frames.advance(5_000);
    expect(address.hash).toBe('#v1.d.nonsense');
  });

  it('opens when typed into the address bar', async () => {
    const { app, address } = await createPausedTestApp();
    const { app: source } = await createPausedTestApp();
    source.player.seek({ timeUs: 4_000, n: 0 });
    address.type(source.links.currentLink().replace(/^.*#/, '#'));
    expect(app.player.position()).toEqual({ timeUs: 4_000, n: 0 });
  });

  it('opens even if typed while a URL update is pending, and if invalid is reported and stays in the address bar', async () => {
    const { app, address, frames } = await createTestApp();
    app.player.pause();
    frames.advance(2_000);
    const link = address.hash;
    const elsewhere = (): void => app.player.seek({ timeUs: 50_000, n: 0 });
    elsewhere();
    frames.advance(2_000);
    app.player.seek({ timeUs: 60_000, n: 0 });
    address.type(link, () => frames.advance(2_000));
    expect(app.links.currentLink().endsWith(link)).toBe(true);
    elsewhere();
    address.type('#v1.z.broken', () => frames.advance(2_000));
    expect(app.store.getState().linkProblem?.raw).toBe('#v1.z.broken');
    expect(address.hash).toBe('#v1.z.broken');
  });

  it('with an invalid selection and protection group opens without them', async () => {
    const { app } = await createPausedTestApp();
    app.store.getState().select({ kind: 'node', id: '' });
    app.store.getState().setFocusGroup(99);
    const link = app.links.currentLink();
    const other = await createTestApp({ hash: link.slice(link.indexOf('#')) });
    expect(other.app.store.getState().selection).toBeNull();
    expect(other.app.store.getState().focusGroup).toBe(0);
  });
});

describe('copying a link', () => {
  it('confirms success with a toast', async () => {
    const { app, address } = await createPausedTestApp();
    await app.links.copyLinkOrOpenShare();
    expect(address.copied).toEqual([app.links.currentLink()]);
    expect(app.store.getState().toasts.map(({ text }) => text)).toEqual(['Link copied']);
  });

  it('opens the Share dialog if the clipboard is unavailable', async () => {
    const { app, address } = await createPausedTestApp();
    address.hasClipboard = false;
    await app.links.copyLinkOrOpenShare();
    expect(app.store.getState().dialog).toBe('share');
  });
});

describe('a URL that names a chapter’s step', () => {
  it('clears the error from an earlier invalid link', async () => {
    const { app, address } = await createTestApp({ hash: '#v1.z.broken' });
    expect(app.store.getState().linkProblem).not.toBeNull();
    address.type('#ch=s05.count');
    await app.links.settled();
    expect(app.store.getState().linkProblem).toBeNull();
    await vi.waitFor(() => expect(app.store.getState().lesson).toBe('s05.count'), 30_000);
  });

  it('opens the first step if it names only a chapter', async () => {
    const { app, address } = await createTestApp();
    address.type('#ch=s07');
    await vi.waitFor(() => expect(app.store.getState().lesson).toMatch(/^s07\./), 30_000);
    expect(app.store.getState().linkProblem).toBeNull();
  });

  it.each(['#ch=s05.missing', '#ch=s99.count', '#ch=s99'])(
    '%s reports that the step does not exist',
    async (hash) => {
      const { app, address, frames } = await createTestApp();
      address.type(hash);
      await vi.waitFor(() => expect(app.store.getState().linkProblem).not.toBeNull(), 30_000);
      const { linkProblem } = app.store.getState();
      expect(linkProblem).toMatchObject({ raw: hash });
      expect(linkProblem?.message).toMatch(
        new RegExp(`no (step|chapter) “${hash.slice('#ch='.length)}”`),
      );
      frames.advance(5_000);
      expect(address.hash).toBe(hash);
    },
  );

  it('opens its run and shows a toast if only the step is unknown', async () => {
    const { app } = await createPausedTestApp();
    const { player } = app;
    const link = encodeLink({ ...DEFAULT_LINK, run: player.run(), ui: { ch: 's05.missing' } });
    app.links.open(link);
    await vi.waitFor(() => expect(app.store.getState().toasts).toHaveLength(1), 30_000);
    expect(app.store.getState().toasts[0]?.text).toContain('no step “s05.missing”');
    expect(app.store.getState().linkProblem).toBeNull();
  });
});

describe('a URL that names a question', () => {
  it.each([
    ['#q=writer', 'writer'],
    ['#q=5', 'writer'],
    ['#q=Writer.', 'writer'],
    ['#q%3Dwriter&utm_source=x', 'writer'],
    ['#q=1', 'your-write'],
  ])('%s opens the question', async (hash, question) => {
    const { app } = await createTestApp({ hash });
    // Questions load asynchronously.
    const expectQuestion = () => expect(app.store.getState().lesson).toBe(question);
    await vi.waitFor(expectQuestion, { timeout: 30_000 });
    expect(app.store.getState()).toMatchObject({ hidesTools: true, linkProblem: null });
  });

  it.each(['#q=nowhere', '#q=17', '#q=0', '#q=null'])(
    '%s is reported as unknown and stays in the address bar',
    async (hash) => {
      const { app, address, frames } = await createTestApp({ hash });
      const { linkProblem } = app.store.getState();
      expect(linkProblem?.message).toContain(`no question “${hash.slice('#q='.length)}”`);
      app.player.seek({ timeUs: 500, n: 0 });
      frames.advance(5_000);
      expect(address.hash).toBe(hash);
    },
  );
});
