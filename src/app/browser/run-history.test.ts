import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import type { AppServices } from '../app.ts';
import { openScenario } from './open-scenario.ts';

describe('leaving a run', () => {
  it.each<[string, (app: AppServices) => unknown]>([
    ['for another scenario', ({ player, store }) => openScenario(player, store, 'quiet')],
    [
      'for a restart of the same scenario',
      ({ player, store }) => openScenario(player, store, player.run().scenario.id),
    ],
    ['for another seed', ({ player }) => player.open({ ...player.run(), seed: 99 })],
    ['for a question', ({ questions }) => questions.open('quorum', true)],
  ])('%s keeps the run and its acts in a browser history entry', async (_, leave) => {
    const { app, address, frames } = await createPausedTestApp();
    app.player.intervene({ op: 'crash', target: 'B2' });
    const { interventions } = app.player.run();
    await leave(app);
    frames.advance(2_000);
    expect(address.fragments).toHaveLength(2);
    address.back();
    frames.advance(2_000);
    expect(app.player.run().interventions).toEqual(interventions);
    expect(address.fragments).toHaveLength(2);
  });

  it('by opening another question updates the URL to that question', async () => {
    const { app, address, frames } = await createPausedTestApp();
    app.store.getState().setHidesTools(true);
    await app.questions.open('quorum', true);
    frames.advance(2_000);
    await app.questions.open('three', true);
    await app.player.settled();
    frames.advance(20);
    expect(decodeLink(address.hash)).toMatchObject({ value: { link: { ui: { q: 'three' } } } });
  });

  it('by opening a chapter lets the user go back to the run', async () => {
    const { app, address, frames } = await createPausedTestApp();
    app.player.intervene({ op: 'crash', target: 'B2' });
    const before = address.hash;
    await app.questions.open('s05.count');
    frames.advance(2_000);
    expect(address.fragments.slice(0, -1)).toEqual([before]);
    address.back();
    expect(app.store.getState().screen.kind).toBe('workbench');
  });

  it('is not triggered by an act, an undo, or a URL that names a question', async () => {
    const { app, address, frames } = await createPausedTestApp();
    app.player.intervene({ op: 'crash', target: 'B2' });
    app.player.undo();
    frames.advance(2_000);
    address.type('#q=5');
    await app.links.settled();
    expect(app.store.getState().lesson).toBe('writer');
    frames.advance(2_000);
    // The browser itself adds an entry for the typed URL.
    expect(address.fragments).toHaveLength(2);
  });
});
