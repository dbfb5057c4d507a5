import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { openLesson } from '../lessons/lesson.testkit.ts';
import { momentLink, SAMPLE_TOUR, tourFragment } from '../tours/tour.testkit.ts';

const openAt = (index: number, reducedMotion = false) =>
  createTestApp({ hash: tourFragment(SAMPLE_TOUR, index), reducedMotion });
const openTourOf = (...links: readonly string[]) =>
  createTestApp({
    hash: tourFragment({ title: '', moments: links.map((link) => ({ link, caption: '' })) }),
    reducedMotion: true,
  });
const stateOf = ({ app }: TestApp) => app.links.tours.state.getState();

/** Lets time pass, and returns the simulated times that were shown. */
async function wait({ app, frames }: TestApp, ms = 5_500): Promise<Set<number>> {
  const shown = new Set<number>();
  for (let left = ms; left > 0; left -= 50) {
    await app.links.settled();
    frames.advance(50, 50);
    shown.add(app.player.shownUs());
  }
  return shown;
}

async function expectMoment(test: TestApp, index: number): Promise<void> {
  const { app } = await createTestApp({ hash: SAMPLE_TOUR.moments[index]!.link });
  expect(test.app.links.currentLink()).toBe(app.links.currentLink());
  expect(test.app.player.hash()).toBe(app.player.hash());
  expect(test.address.hash).toBe(tourFragment(SAMPLE_TOUR, index));
  expect(stateOf(test)?.phase).toBe('arrived');
}

describe('following a tour', () => {
  it.each([
    ['plays to a later moment of the run', 0, false, true],
    ['fast-forwards a long gap', 1, false, true],
    ['cuts to another run', 2, false, false],
    ['cuts with reduced motion', 0, true, false],
  ])('%s', async (_, index, reducedMotion, plays) => {
    const test = await openAt(index, reducedMotion);
    test.app.links.tours.step(1);
    expect((await wait(test)).size > 10).toBe(plays);
    await expectMoment(test, index + 1);
    test.address.back();
    await wait(test);
    await expectMoment(test, index);
  });

  it('counts every press, while loading and while playing', async () => {
    const test = await openAt(0);
    test.app.links.tours.step(1);
    await wait(test, 200);
    test.app.links.tours.step(1);
    test.app.links.tours.step(1);
    await wait(test);
    await expectMoment(test, 3);
  });

  it.each([300, 5_000])('keeps a kill after %i ms across a reload, and returns', async (ms) => {
    const test = await openAt(1);
    const { player, links } = test.app;
    const rateUs = player.rateUs();
    links.tours.step(1);
    await wait(test, ms);
    player.executeAct({ op: 'crash', target: 'A1' });
    await wait(test, 7_000);
    expect([player.state(), player.rateUs()]).toEqual(['paused', rateUs]);
    const reloaded = await test.reload();
    expect(reloaded.app.player.hash()).toBe(player.hash());
    expect(stateOf(reloaded)).toMatchObject({ index: 2, phase: 'exploring' });
    reloaded.app.links.tours.go(2);
    await wait(reloaded);
    await expectMoment(reloaded, 2);
  });

  it.each([0, null])('judges the reader’s prediction (%s), not the author’s', async (choice) => {
    const author = await createTestApp({ hash: '#q=quorum', reducedMotion: true });
    await author.app.questions.guide.choose(1);
    const test = await openTourOf('#q=quorum', author.app.links.currentLink());
    if (choice !== null) await test.app.questions.guide.choose(choice);
    test.app.links.tours.step(1);
    await wait(test);
    expect(test.app.questions.guide.state.choice).toBe(choice);
  });

  it('does not judge the author’s follow-up as the reader’s', async () => {
    const author = await openLesson('#q=quorum');
    await author.finish(0);
    const test = await openTourOf(author.app.links.currentLink());
    await wait(test);
    expect(test.app.questions.guide.state).toMatchObject({ choice: null, followUp: null });
  });

  it('carries on with a started question at its follow-up', async () => {
    const test = await openTourOf('#q=quorum', '#q=page');
    const { lessons } = test.app;
    lessons.choose(1);
    for (let step = 0; step < 10 && !lessons.isAtFollowUp(); step++) {
      await wait(test, 7_000);
      if (!lessons.isAtFollowUp()) test.app.director.remote(1);
    }
    expect(lessons.progress()).toBe('asking');
    expect([test.app.director.lends(1), test.app.director.remote(1)]).toEqual([true, true]);
  });

  it('returns by Back after the reader leaves', async () => {
    const test = await openAt(1);
    test.app.links.leaveTour();
    await wait(test);
    expect([stateOf(test), test.address.hash.slice(0, 3)]).toEqual([null, '#v1']);
    test.address.back();
    await wait(test);
    await expectMoment(test, 1);
  });

  it('keeps a tour that is too long for a link in its own tab', async () => {
    const moments = Array.from({ length: 50 }, (_, i) => {
      const bytes = createHash('shake128', { outputLength: 1_000 }).update(`${i}`).digest();
      const codes = Array.from({ length: 500 }, (_, k) => 0x20000 + bytes.readUInt16LE(2 * k));
      return { link: momentLink(2_900 + i), caption: String.fromCodePoint(...codes) };
    });
    const test = await createTestApp();
    test.app.links.openTour({ title: '', moments }, 49);
    await wait(test);
    expect(stateOf(await test.reload())).toMatchObject({ index: 49, tour: { moments } });
    const { app } = await createTestApp({ hash: test.address.hash });
    expect(app.store.getState().linkProblem?.message).toMatch(/Open the tour’s file/);
  });
});
