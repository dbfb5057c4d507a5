import { describe, expect, it } from 'vitest';
import { MISCONCEPTIONS } from '../../lessons/articles/misconceptions.ts';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { PART_DEPTHS } from '../../lessons/course/depths.ts';
import { toggleSection } from '../../lessons/course/expanded-rows.ts';
import { QUESTIONS } from '../../lessons/course/order.ts';
import { depthsOfPractice, partOf } from '../../lessons/course/outline.ts';
import { PRACTICE_NAMES } from '../../lessons/names.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { STORY } from '../../lessons/story/order.ts';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { performActWithToast } from '../commands/acts.ts';
import { SANDBOX_SCREEN } from '../store/navigation/screen.ts';
import { askedClaim } from './asked-claim.ts';
import { courseLink } from './course-rows.ts';
import { openMisconception } from './open-misconception.ts';

const visit = (hash: string) => createTestApp({ hash, reducedMotion: true });
const KILL = { op: 'crash', target: 'B1' } as const;

async function observe({ app }: TestApp) {
  await app.links.settled();
  const { screen, course, selection } = app.store.getState();
  const { player } = app;
  return {
    screen,
    course,
    selection,
    at: player.position(),
    hash: player.hash(),
  };
}

it('has every lesson under exactly one part', () => {
  expect(PART_DEPTHS.map(({ part }) => part)).toEqual(STORY.map(({ name }) => name));
  const placed = PART_DEPTHS.flatMap(({ part, depths, exercises }) => [
    ...depths.map(({ name }) => name.split('.')[0]),
    ...[part, ...exercises],
  ]);
  const all = [
    ...QUESTIONS.map(({ name }) => name),
    ...CHAPTERS.map(({ id }) => id),
    ...PUZZLES.map(({ id }) => `s15.${id}`),
    ...[...PRACTICE_NAMES, 'vdl', 'log', 'lose'],
  ];
  expect(placed.toSorted()).toEqual(all.toSorted());
  for (const name of PRACTICE_NAMES) expect(depthsOfPractice(name)).toHaveLength(1);
});

it.each([
  ['course', 'sooner'],
  ['sooner', 'course'],
  ['5', 'course'],
  ['1,2,12', 'only-log,failures,sooner'],
  ['puzzles', 'only-log,failures,reader'],
  ['chapters', 'your-write,only-log,row,failures,failover,reader'],
])('toggles one part of the list “%s”', (list, expected) => {
  expect(toggleSection(list, partOf('sooner')!)).toBe(expected);
});

describe('closing the course', () => {
  it.each(['', '#q=copies', '#q=quorum', '#ch=s07', '#ch=s15.stop-commits'])(
    'returns to “%s” as the reader left it, also by Back and after a reload',
    async (hash) => {
      const page = await visit(hash);
      const { player, store, questions } = page.app;
      player.executeAct(KILL);
      store.getState().select({ kind: 'node', id: 'A1' });
      const [before, run] = [await observe(page), player.run()];
      for (const close of [store.getState().closeCourse, () => page.address.back()]) {
        await questions.open('course');
        expect(await observe(page)).toEqual({ ...before, course: 'course' });
        expect(questions.shortUrlHash()).toBe('#q=course');
        close();
        expect(await observe(page)).toEqual(before);
        expect(player.run()).toBe(run);
        expect(player.canUndo()).toBe(true);
      }
      page.address.type('#q=course');
      await page.app.links.settled();
      store.getState().openCourse('2,5');
      const reloaded = await page.reload();
      expect(await observe(reloaded)).toEqual({ ...before, course: '2,5' });
      reloaded.app.store.getState().closeCourse();
      expect(await observe(reloaded)).toEqual(before);
    },
  );

  it('resumes playback from where it was held', async () => {
    const { app, frames } = await createTestApp();
    frames.advance(500);
    app.store.getState().openCourse();
    const at = app.player.position();
    frames.advance(2_000);
    app.store.getState().closeCourse();
    expect([app.player.position(), app.player.state()]).toEqual([at, 'playing']);
  });

  it('leads to the first screen in a new tab', async () => {
    const page = await visit('#q=course');
    expect(await observe(page)).toMatchObject({ course: 'course', screen: SANDBOX_SCREEN });
    page.app.store.getState().closeCourse();
    expect(await observe(page)).toEqual(await observe(await visit('#q=home')));
  });

  it('happens by itself when a command changes the run', async () => {
    const { app } = await visit('#q=course');
    app.player.executeAct(KILL);
    expect(app.store.getState().course).toBeNull();
  });
});

it.each([
  ['chapter', 's08'],
  ['puzzle', 's15.late-replica'],
] as const)('returns from its %s to the part’s run', async (kind, name) => {
  const page = await visit('#q=reader');
  page.app.player.executeAct(KILL);
  const before = await observe(page);
  page.app.store.getState().openCourse();
  await courseLink(page.app, name).open();
  expect(await observe(page)).toMatchObject({
    course: null,
    screen: { kind },
  });
  await page.app.questions.openAdjacent(-1);
  expect(await observe(page)).toEqual(before);
});

it.each(['', '#q=page'])(
  'opens practice from “%s”, and keeps the problem under the course',
  async (hash) => {
    const { app } = await visit(hash);
    await app.questions.open('course');
    await courseLink(app, 'practice-vdl').open();
    const attempt = app.practice.current();
    expect(attempt?.name).toBe('practice-vdl');
    await app.questions.open('course');
    app.store.getState().closeCourse();
    expect(app.practice.current()).toEqual(attempt);
  },
);

it.each<[string, object]>([
  ['#ch=15', { course: 'puzzles' }],
  ['#ch=s15', { course: 'puzzles', toasts: [] }],
  ['#ch=s15.nope', { course: 'puzzles', toasts: [{ text: 'There is no puzzle “nope”.' }] }],
  ['#ch=s15.late-replica', { course: null, lesson: 's15.late-replica' }],
  ['#ch=5', { lesson: 's05.count' }],
  ['#q=answers', { course: null, lesson: 'answers' }],
  ...['questions', 'chapters', 'puzzles', 'read'].map((list): [string, object] => [
    encodeLink({ ...DEFAULT_LINK, ui: { list, view: 'log' } }),
    { course: list, tab: 'log' },
  ]),
])('leads from %s to its subject', async (hash, expected) => {
  expect((await visit(hash)).app.store.getState()).toMatchObject(expected);
});

it('expands the misconceptions and the parts independently', () => {
  const list = toggleSection('row', 'misconceptions');
  expect(list).toBe('row,read');
  expect(toggleSection(list, partOf('row')!)).toBe('read');
  expect(toggleSection('read', 'misconceptions')).toBe('course');
});

it.each(MISCONCEPTIONS)(
  'opens the run of “$name”, and names the claim only there',
  async (each) => {
    const { app } = await visit('#q=course');
    await openMisconception(app, each);
    expect(app.store.getState()).toMatchObject({ course: null, lesson: each.shownIn });
    expect(askedClaim.getState()?.text).toContain(each.claim);
    await app.questions.open('answers');
    expect(askedClaim.getState()).toBeNull();
  },
);

it('leaves practice for the contents', async () => {
  const { app } = await visit('#q=practice-quorum');
  await app.director.escape();
  expect(app.store.getState().course).toBe('course');
});

it('opens the VDL’s rule at its lesson, one Back away from the problem', async () => {
  const page = await visit('#q=practice-vdl&seed=7');
  await page.app.questions.openDepth(depthsOfPractice('practice-vdl')[0]!);
  await page.app.links.settled();
  expect(page.app.lessons.log.editor()?.state().step).toBe(1);
  page.address.back();
  await page.app.links.settled();
  expect(page.app.practice.current()?.seed).toBe(7);
});

it('leaves a puzzle’s Undo toast behind', async () => {
  const { app } = await visit('#ch=s15.stop-commits');
  performActWithToast(app.player, app.store, KILL);
  expect(app.store.getState().toasts).toMatchObject([{ action: 'undo' }]);
  await app.questions.openAdjacent(1);
  expect(app.store.getState().toasts).toEqual([]);
});
