import { expect, it } from 'vitest';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { idleClusterOpening } from '../../lessons/setup/openings.ts';
import { RELEASED_STEPS } from '../../lessons/steps/released-steps.testkit.ts';
import { currentStepRef } from '../../lessons/steps/removed-steps.ts';
import { formatStepRef, parseStepRef } from '../../lessons/steps/step-ref.ts';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { createPausedTestApp } from '../app.testkit.ts';

async function openLink(link: string) {
  const test = await createPausedTestApp({ reducedMotion: true });
  test.app.links.open(link.slice(link.indexOf('#')));
  await test.app.links.settled();
  await test.app.player.settled();
  return { ...test, story: () => test.app.store.getState().story };
}

it.each(RELEASED_STEPS)(
  'opens $chapter.$step from its address and as a stored place',
  async (old) => {
    const { app, story } = await openLink(`#ch=${formatStepRef(old)}`);
    const expected = { ...currentStepRef(old), done: false, hasLeftRun: false };
    expect(story()).toMatchObject(expected);
    await app.story.open(parseStepRef('s13.mixed'));
    app.store.getState().saveStoryPosition(formatStepRef(old));
    await app.story.open();
    expect(story()).toMatchObject(expected);
  },
);

it.each([
  ['s02.change', 's02.change'],
  ['s12.warm', 's12.crash'],
  ['s01.lose-a-zone', 's09.two-each'],
])(
  'keeps the run of a link to the former start of %s, and offers the start of %s',
  async (ch, now) => {
    const { app, story } = await openLink(
      encodeLink({ ...DEFAULT_LINK, ...idleClusterOpening(), ui: { ch } }),
    );
    expect(app.player.run()).toEqual(idleClusterOpening().run);
    expect(story()).toMatchObject({ ...parseStepRef(now), hasLeftRun: true });
    (await app.story.load())?.restartStep();
    expect(story()).toMatchObject({ ...parseStepRef(now), hasLeftRun: false });
  },
);

it.each(CHAPTERS)('opens $id on a picture that is not idle', async ({ id }) => {
  const { app } = await openLink(`#ch=${id}`);
  const { flights, hosts, instances, groups, volume, counters } = app.player.view();
  const hasFault = [...hosts, ...instances].some(
    ({ state }) => state === 'down' || state === 'lost',
  );
  const hasContent: Readonly<Record<string, boolean>> = {
    cluster: flights.length > 0 || hasFault,
    log: groups.some(({ segments }) => segments.some(({ highest }) => highest > volume.vdl)),
    spacetime: app.player.run().interventions.length > 0 && app.player.position().timeUs > 0,
    fleet: groups.length > 1,
    compare: counters.commits > 0,
  };
  expect(hasContent[app.store.getState().tab]).toBe(true);
});

it.each(['s05.count', 's13.mixed'])(
  'keeps the outcome of %s while time passes, in a link, and after Next and Back',
  async (name) => {
    const { app, frames, story } = await openLink(`#ch=${name}`);
    (await app.story.load())?.choosePrediction(2);
    app.story.navigate('show');
    await app.player.settled();
    frames.advance(60_000);
    const { choice, figures } = story()!;
    const outcome = { ...parseStepRef(name), done: true, choice, figures };
    const hash = app.player.hash();
    expect(story()).toMatchObject(outcome);
    expect((await openLink(app.links.currentLink())).story()).toMatchObject(outcome);
    for (const command of ['next', 'show', 'back'] as const) {
      app.story.navigate(command);
      await app.player.settled();
      frames.advance(200);
    }
    expect(story()).toMatchObject(outcome);
    expect(app.player.hash()).toBe(hash);
  },
);

it.each(['s18', 's15.without-the-zone'])(
  'shows the only group of %s after a step that showed another',
  async (name) => {
    const { app, frames } = await openLink('#ch=s17');
    app.links.open(`#ch=${name}`);
    await app.links.settled();
    frames.advance(200);
    expect(app.store.getState().focusGroup).toBe(0);
  },
);

it('does not let Undo remove the acts that set a chapter up, also after a link', async () => {
  const { app } = await openLink('#ch=s07');
  const linked = await openLink(app.links.currentLink());
  expect([app.player.undo(), linked.app.player.undo()]).toEqual([false, false]);
});
