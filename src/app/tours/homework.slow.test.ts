import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { computeAnswers } from '../../analysis/edited-log/answers.ts';
import { answerChoices } from '../../lessons/edited-log/log-state.ts';
import { PAGE_URL, TRANSFORMS } from '../../scenario/links/forwarding.testkit.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { formatPageRoute, parseTourRoute } from '../url/tour-route.ts';
import { tourFragment } from './tour.testkit.ts';

const tourOf = (...links: readonly string[]): Tour => ({
  title: 'Homework 3',
  moments: links.map((link) => ({ link: `#q=practice-${link}`, caption: '' })),
});
const HOMEWORK = tourOf('vdl&seed=7', 'recovery&seed=7', 'quorum&seed=7');
const PERSONAL = tourOf('vdl&task=vcl', 'vdl&task=vcl', 'quorum&seed=7');

const open = (tour: Tour) => createTestApp({ hash: tourFragment(tour), reducedMotion: true });
const statusOf = ({ app }: TestApp) => app.links.homework.state.getState()!;
const answersOf = (test: TestApp) => statusOf(test).problems.map(({ answer }) => answer);
const verdictsOf = (test: TestApp) => statusOf(test).problems.map(({ isRight }) => isRight);

async function go({ app }: TestApp, index: number) {
  app.links.tours.go(index);
  await app.links.settled();
  return app.practice.current()!;
}

/** Answers a moment's problem with its solution, or else with `answer`. */
async function answerAt(test: TestApp, index: number, answer?: string): Promise<string> {
  const { solution } = (await go(test, index)).problem;
  test.app.practice.answer(answer ?? solution);
  return answer ?? solution;
}

async function follow({ app }: TestApp, link: string): Promise<void> {
  app.links.open(link);
  await app.links.settled();
}

async function doHomework() {
  const student = await open(HOMEWORK);
  const answers = [
    await answerAt(student, 0),
    await answerAt(student, 1, 'none'),
    await answerAt(student, 2),
  ];
  return { student, answers, link: student.app.links.answersLink()! };
}

describe('a tour’s answers', () => {
  it('last through a reload and a return, until the reader clears one', async () => {
    const { student, answers } = await doHomework();
    const test = await student.reload();
    expect(answersOf(test)).toEqual(answers);
    expect((await go(test, 1)).answer).toBe('none');
    test.app.practice.tryAnother();
    test.app.practice.answer('t1');
    expect((await go(test, 1)).answer).toBe('none');
    test.app.links.homework.clearAnswer();
    await test.app.links.settled();
    expect(test.app.practice.current()?.answer).toBeNull();
    expect(answersOf(test)).toEqual([answers[0], null, answers[2]]);
  });

  it('stay in the tab if the browser refuses to store them', async () => {
    const test = await open(HOMEWORK);
    test.address.localStorage.set = () => {
      throw new Error('quota exceeded');
    };
    const answer = await answerAt(test, 0);
    await go(test, 1);
    expect([(await go(test, 0)).answer, statusOf(test).isSaved]).toEqual([answer, false]);
  });
});

describe('a student’s link', () => {
  it('opens with every answer, graded, and leaves the reader’s own alone', async () => {
    const { student, answers, link } = await doHomework();
    const teacher = await open(HOMEWORK);
    await answerAt(teacher, 1, 't1');
    await follow(teacher, link);
    expect([answersOf(teacher), verdictsOf(teacher)]).toEqual([answers, [true, false, true]]);
    expect((await go(teacher, 1)).answer).toBe('none');
    const reloaded = await teacher.reload();
    expect(verdictsOf(reloaded)).toEqual([true, false, true]);
    reloaded.app.links.tours.closeSubmission();
    await reloaded.app.links.settled();
    expect(reloaded.app.practice.current()?.answer).toBe('t1');
    // The student's address bar also holds an answer.
    student.frames.advance(2_000, 100);
    await follow(reloaded, student.address.hash);
    await go(reloaded, 0);
    expect(answersOf(reloaded)).toEqual([null, 't1', null]);
  });

  it('counts an answer that another sound rule gives as right', async () => {
    const test = await open(tourOf('vdl&seed=4', 'recovery&seed=18', 'quorum&seed=3'));
    for (const index of [0, 1, 2])
      test.app.practice.answer((await go(test, index)).problem.otherAnswers[0]!);
    await follow(test, test.app.links.answersLink()!);
    expect(verdictsOf(test)).toEqual([true, true, true]);
  });

  it('counts neither a forged verdict nor an answer that the reader adds', async () => {
    const test = await open(HOMEWORK);
    const place = test.app.links.tours.state.getState()!;
    const answers = { '#q=practice-vdl&seed=7': '12', '#q=practice-quorum&seed=8': 'read' };
    const submission = { seed: null, answers, total: 3 };
    await follow(test, formatPageRoute({ kind: 'tour', ...place, submission }));
    await answerAt(test, 2);
    expect(verdictsOf(test)).toEqual([false, false, false]);
    expect([...test.address.localStorage.keys()].join()).not.toContain('answers');
  });

  it('survives forwarding, and reports damage', async () => {
    const { student, link } = await doHomework();
    const url = link.replace(student.address.base(), PAGE_URL);
    for (const [name, transform] of Object.entries(TRANSFORMS))
      expect(parseTourRoute(transform(url, 0.3), student.address), name).toMatchObject({
        submission: statusOf(student).sheet,
      });
    for (const damaged of [url.slice(0, -20), url.replace(/(?<=&answers=).*/, '')])
      expect(parseTourRoute(damaged, student.address)).toMatchObject({
        problem: { message: expect.stringContaining('damaged or cut off') },
      });
  });

  it('holds only the problems of a tour that is too long for a link', async () => {
    const slides = Array.from({ length: 40 }, (_, i) => ({
      link: '#q=quorum',
      caption: createHash('shake128', { outputLength: 360 }).update(`${i}`).digest('base64'),
    }));
    const student = await open({ title: '', moments: [...HOMEWORK.moments, ...slides] });
    await answerAt(student, 2);
    const { hash } = new URL(student.app.links.answersLink()!);
    expect(hash.length).toBeLessThan(500);
    expect(verdictsOf(await createTestApp({ hash }))).toEqual([false, false, true]);
  });
});

it('gives each student their own problems for the same task', async () => {
  const test = await open(PERSONAL);
  test.app.links.homework.setSeed('1234 5678');
  const attempts = [await go(test, 0), await go(test, 1), await go(test, 2)];
  expect(attempts.map(({ seed }) => seed)).toEqual(['1234 5678', '1234 5678/2', 7]);
  expect(attempts.map(({ task }) => task)).toEqual(['vcl', 'vcl', null]);
  const answer = await answerAt(test, 1);
  const teacher = await createTestApp({ hash: new URL(test.app.links.answersLink()!).hash });
  expect(statusOf(teacher).sheet.seed).toBe('1234 5678');
  expect(verdictsOf(teacher)).toEqual([false, true, false]);
  test.app.links.homework.setSeed('jane');
  expect((await go(test, 0)).problem.facts).not.toEqual(attempts[0]?.problem.facts);
  expect(answersOf(test)).toEqual([null, null, null]);
  test.app.links.homework.setSeed('1234 5678');
  expect(answersOf(await test.reload())).toEqual([null, answer, null]);
});

it('says when the problem on screen is not one that was set', async () => {
  const test = await open(tourOf('vdl&seed=5', 'vdl&seed=6', 'quorum&seed=7'));
  const { links, lessons, practice } = test.app;
  const { editable } = (await go(test, 0)).problem;
  expect(links.homework.detour()).toBeNull();
  await lessons.log.edit({ ...editable!, answer: null, step: 0 });
  lessons.log.choose(0);
  expect([links.homework.detour(), ...answersOf(test)]).toEqual(['log editor', null, null, null]);
  await go(test, 0);
  // The next seed is that of the tour's second problem.
  practice.tryAnother();
  expect(links.homework.detour()).toBeNull();
  practice.tryAnother();
  practice.answer(practice.current()!.problem.solution);
  expect([links.homework.detour(), ...answersOf(test)]).toEqual([
    'other problem',
    null,
    null,
    null,
  ]);
});

describe('an edited log in a tour', () => {
  const log = { link: '#q=log&example=two-groups&ask=vdl', caption: '' };
  const tour = { title: 'Mixed', moments: [log, ...tourOf('vdl&seed=7').moments] };
  const editorOf = ({ app }: TestApp) => app.lessons.log.editor()!;

  it.each([true, false])(
    'is handed in and graded with the other problems (right: %s)',
    async (isRight) => {
      const student = await open(tour);
      const { log: edited } = editorOf(student).state();
      const answer = isRight ? `${computeAnswers(edited).byScls.vdl}` : 'none';
      editorOf(student).choose(answerChoices(edited).indexOf(answer));
      await answerAt(student, 1);
      await go(student, 0);
      expect(student.app.links.homework.problemOnScreen()?.answer).toBe(answer);
      const teacher = await open(HOMEWORK);
      await follow(teacher, student.app.links.answersLink()!);
      expect(verdictsOf(teacher)).toEqual([isRight, true]);
      expect(editorOf(teacher).state().answer).toBe(answer);
    },
  );

  it('says that a changed log does not count, until it is reset', async () => {
    const student = await open(tour);
    const { homework } = student.app.links;
    expect(homework.detour()).toBeNull();
    editorOf(student).ask('VCL');
    editorOf(student).choose(0);
    expect(homework.detour()).toBe('changed log');
    await go(student, 0);
    expect(homework.detour()).toBeNull();
    editorOf(student).choose(0);
    expect(homework.detour()).toBeNull();
    expect(answersOf(student)[0]).not.toBeNull();
  });

  it('stores no answer to a changed problem, and none from a link', async () => {
    const student = await open(tour);
    editorOf(student).ask('VCL');
    editorOf(student).choose(0);
    await follow(student, `${log.link}&answer=none`);
    expect(answersOf(student)).toEqual([null, null]);
  });
});
