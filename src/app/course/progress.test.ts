import { expect, it } from 'vitest';
import { formatStepRef } from '../../lessons/chapters/model/step-ref.ts';
import { PART_DEPTHS } from '../../lessons/course/depths.ts';
import { loadQuestion } from '../../lessons/course/load.ts';
import { QUESTIONS } from '../../lessons/course/order.ts';
import { RELEASED_STEPS } from '../../lessons/released/released-steps.testkit.ts';
import { restoreStepName } from '../../lessons/released/restore.ts';
import { createTestApp } from '../app.testkit.ts';
import { createAppStore } from '../store/app-store.ts';
import { createSettingsStorage } from '../store/storage.ts';
import { MemoryTab } from '../url/memory-tab.testkit.ts';
import { courseLink, courseRow, nextPart } from './course-rows.ts';

const RELEASED_PUZZLES =
  'stop-commits without-the-zone late-replica three-records two-slow-nodes without-the-writer';
const ALL_STEPS = [
  ...RELEASED_STEPS.map(formatStepRef),
  ...RELEASED_PUZZLES.split(' ').map((id) => `s15.${id}`),
];

/** Everything is done except the end of the chapter on crash recovery. */
const story = { done: ALL_STEPS.filter((step) => step !== 's11.undo'), last: 's11.undo' };
const panels = {
  console: { size: 22, collapsed: false },
  inspector: { size: 24, collapsed: true },
};
const [panel, seen] = [{ open: 'story', size: 30 }, ['copies', 'write', 'zone']];

it.each([
  ['6eea5ed', { story, panels }, []],
  ['0dc3f30', { simple: true, story, panels }, []],
  ['82f3d7db', { simple: true, story, seen, panel }, seen],
  ['5d8c7bff', { simple: false, story, seen, prices: {}, panel }, seen],
])('carries over the progress that release %s stored', async (_, stored, questions) => {
  const address = new MemoryTab('#q=course');
  address.localStorage.set('redoscope:settings', JSON.stringify(stored));
  const { app } = await createTestApp({ address, reducedMotion: true });
  const finished = QUESTIONS.filter((row) => courseLink(app, row.name).isFinished);
  expect(finished.map(({ name }) => name)).toEqual(
    questions.length > 0
      ? ['your-write', 'only-log', 'row', 'failures', 'quorum']
      : ['your-write', 'row', 'failures'],
  );
  expect(nextPart(app.store.getState())).toBe(questions.length > 0 ? 'sooner' : 'only-log');
  const unfinished = PART_DEPTHS.map((row) => courseRow(app, row))
    .flatMap(({ depths, exercises }) => [...depths, ...exercises])
    .filter(({ fragment, isFinished }) => fragment.startsWith('#ch=') && !isFinished);
  expect(unfinished.map(({ fragment }) => fragment)).toEqual(['#ch=s11.open']);
  await unfinished[0]!.open();
  expect(app.store.getState().lesson).toBe('s11.undo');
});

it('counts a chapter as finished by a last step that has since been removed', async () => {
  const { app } = await createTestApp({ address: new MemoryTab('#q=course') });
  app.store.getState().markStepDone('s09.read');
  app.store.getState().reloadProgress();
  expect(courseLink(app, 's09').isFinished).toBe(true);
});

it('still has a place for every step that a release could store', async () => {
  const lessons = await Promise.all(ALL_STEPS.map((name) => loadQuestion(restoreStepName(name)!)));
  const lost = ALL_STEPS.filter((name, i) => !lessons[i] && restoreStepName(name) !== 'your-write');
  expect(lost).toEqual([]);
});

function openTab(items: Map<string, string>, isFull = false) {
  const setItem = (key: string, value: string): void => {
    if (isFull) throw new Error('the quota is exceeded');
    items.set(key, value);
  };
  const storage = createSettingsStorage(() => ({
    getItem: (key) => items.get(key) ?? null,
    setItem,
  }));
  return createAppStore(storage).getState;
}

it('resets only the progress, and Undo loses nothing that either tab finished', () => {
  const items = new Map<string, string>();
  const [one, two] = [openTab(items), openTab(items)];
  one().updateSettings({ theme: 'dark' });
  one().markQuestionSeen('page');
  two().markQuestionSeen('practice-vdl');
  two().markStepDone('s15.stop-commits');
  two().saveLastStep('s05.count');
  one().resetProgress();
  two().reloadProgress();
  for (const tab of [one, two, openTab(items)])
    expect(tab().settings).toMatchObject({ seen: [], story: { done: [], last: null } });
  two().markQuestionSeen('quorum');
  one().restoreProgress();
  expect(openTab(items)().settings).toMatchObject({
    theme: 'dark',
    seen: ['quorum', 'page', 'practice-vdl'],
    story: { done: ['s15.stop-commits'], last: 's05.count' },
  });
});

it('keeps the latest miss of each prediction across tabs, a reset and its Undo', () => {
  const items = new Map<string, string>();
  const [one, two] = [openTab(items), openTab(items)];
  const first = { question: 'quorum', isFollowUp: false, prompt: 'What?', verdict: 'Old' } as const;
  const [second, again] = [
    { ...first, isFollowUp: true },
    { ...first, verdict: 'New' },
  ];
  one().recordPrediction(first, true);
  two().recordPrediction(second, true);
  one().resetProgress();
  two().reloadProgress();
  expect(two().settings.misses).toEqual([]);
  two().recordPrediction(again, true);
  one().restoreProgress();
  expect(openTab(items)().settings.misses).toEqual([again, second]);
  two().recordPrediction(second, false);
  expect(openTab(items)().settings.misses).toEqual([again]);
});

it('keeps progress for the visit when the storage is full', () => {
  const tab = openTab(new Map(), true);
  tab().markQuestionSeen('page');
  tab().reloadProgress();
  expect(tab().settings.seen).toEqual(['page']);
});

it('starts a question afresh after a reset', async () => {
  const { app } = await createTestApp({ hash: '#q=three', reducedMotion: true });
  const opening = app.player.run();
  app.player.executeAct({ op: 'crash', target: 'B1' });
  app.store.getState().markQuestionSeen('three');
  app.store.getState().openCourse();
  app.store.getState().resetProgress();
  expect(nextPart(app.store.getState())).toBe('your-write');
  await courseLink(app, 'three').open();
  expect(app.player.run()).toEqual(opening);
});
