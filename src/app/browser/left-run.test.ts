import { describe, expect, it, vi } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import { testApp } from '../app.testkit.ts';
import type { AppParts } from '../app.ts';
import { openScenario } from './open-scenario.ts';

describe('a run that is left', () => {
  it.each<[string, (app: AppParts) => unknown]>([
    ['for another scenario', ({ player, store }) => openScenario(player, store, 'quiet')],
    [
      'for the same one anew',
      ({ player, store }) => openScenario(player, store, player.run().scenario.id),
    ],
    ['for another seed', ({ player }) => player.open({ ...player.run(), seed: 99 })],
    ['for a question', ({ questions }) => questions.open('zone', true)],
  ])('%s keeps a place of its own, with its acts', async (_, leave) => {
    const { app, address, frames } = await testApp();
    app.player.intervene({ op: 'crash', target: 'B2' });
    const { interventions } = app.player.run();
    await leave(app);
    frames.pass(2_000);
    expect(address.left).toHaveLength(1);
    address.type(address.left[0] ?? '');
    frames.pass(2_000);
    expect(app.player.run().interventions).toEqual(interventions);
    expect(address.left).toHaveLength(1);
  });

  it('is followed by a place that has the next run with its own question', async () => {
    const { app, address, frames } = await testApp();
    app.store.getState().setLanding(true);
    await app.questions.open('zone', true);
    frames.pass(2_000);
    await app.questions.open('repair', true);
    await app.player.settled();
    frames.pass(20);
    expect(decodeLink(address.hash)).toMatchObject({ value: { link: { ui: { q: 'repair' } } } });
  });

  it('for the story is returned to without the story', async () => {
    const { app, address, frames } = await testApp();
    app.player.intervene({ op: 'crash', target: 'B2' });
    const before = address.hash;
    await app.story.open({ chapter: 's05', step: 'count' });
    frames.pass(2_000);
    expect(address.left).toEqual([before]);
    address.type(before);
    expect(app.store.getState().story).toBeNull();
  });

  it('is none after an act, its undoing, or an address that names a question', async () => {
    const { app, address, frames } = await testApp();
    app.player.intervene({ op: 'crash', target: 'B2' });
    app.player.undo();
    frames.pass(2_000);
    address.type('#q=5');
    await vi.waitFor(() => expect(app.store.getState().question).not.toBe('copies'));
    frames.pass(2_000);
    expect(address.left).toEqual([]);
  });
});
