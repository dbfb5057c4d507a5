import { expect, it } from 'vitest';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { readWordAct } from '../../../lessons/story/word-requests.ts';
import { withEngine } from '../../../scenario/run.ts';
import { dropActFor } from '../../../status/components/droppable.ts';
import { BREAKABLE_LESSON_NAMES, Reader } from './reader.testkit.ts';

it.each([
  ['restore', 'C2', 'restarts'],
  ['crash', 'W', 'kills'],
  ['crash', 'R1', 'kills'],
] as const)('quorum: still judges after the act %s %s', async (op, target, acts) => {
  const reader = await Reader.open('quorum');
  await reader.choose(1);
  await reader.act(op, target);
  await reader.readToEnd();
  expect(reader.lastVerdict?.text).toBe(
    `You were right: “The third”. This run includes your own ${acts}.`,
  );
});

it.each([
  ['quorum', ['A1', 'B1', 'C1'], ['quorum.writes-stop', 'quorum.read-quorum']],
  ['quorum', ['A1', 'B1', 'C1', 'C2'], ['quorum.writes-stop', 'quorum.read-quorum']],
  ['writer', ['W'], ['writer.reached']],
] as const)('%s: killing %j before choosing skips no explanation', async (name, nodes, rules) => {
  const reader = await Reader.open(name);
  await reader.act('crash', ...nodes);
  await reader.choose(1);
  await reader.readToEnd();
  for (const rule of rules) expect(reader.ids.filter((id) => id === rule)).toHaveLength(1);
});

// The picture of the odds has nothing to kill.
it.for(BREAKABLE_LESSON_NAMES.filter((name) => name !== 'odds'))(
  '%s: the verdict mentions the reader’s own kill',
  async (name, { skip }) => {
    const reader = await Reader.open(name);
    if (!reader.app.questions.question?.prediction) return skip('it asks for no prediction');
    await reader.act('crash', 'C1');
    await reader.choose(0);
    expect((await reader.verdict())?.text).toContain('your own kills');
  },
);

it('the verdict mentions the reader’s own dropped message', async () => {
  const reader = await Reader.open('writer');
  const { player, questions } = reader.app;
  const findDrop = () => player.view().flights.flatMap((flight) => dropActFor(flight) ?? [])[0];
  const run = player.run();
  await questions.guide.act(findDrop()!);
  expect(reader.text).toMatch(/The \w+ (to|from) [ABC]\d is lost/);
  expect((await reader.reload()).text).toBe(reader.text);
  await reader.back();
  expect(player.run()).toEqual(run);
  await questions.guide.act(findDrop()!);
  await reader.choose(3);
  expect((await reader.verdict())?.text).toContain('your own dropped messages');
});

it.each([['reader', 'They are about as fast as before']] as const)(
  '%s: no longer states the result “%s” once a restart has ended it',
  async (name, result) => {
    const reader = await Reader.open(name);
    await reader.act('crash', 'A1');
    await reader.choose(0);
    expect((await reader.verdict())?.text).toContain(
      `“${result}”. This run includes your own kills`,
    );
    await reader.act('restore', 'A1');
    expect(reader.step.verdict).toBeFalsy();
    expect((await reader.reload()).step.verdict).toEqual(reader.step.verdict);
  },
);

it.each([[['A2']], [['A1', 'A2']], [['B1']]])(
  'does not blame the slow replica for the kill of %j',
  async (nodes) => {
    const reader = await Reader.open('reader');
    await reader.act('crash', ...nodes);
    await reader.choose(2);
    expect((await reader.verdict())?.kind).toBe('right');
  },
);

it.each([
  ['reader', ['A1', 'B1', 'C1']],
  ['reader', ['W']],
  ['reader', ['R1']],
] as const)('%s: killing %j leaves the prediction untested', async (name, nodes) => {
  const reader = await Reader.open(name);
  await reader.act('crash', ...nodes);
  await reader.choose(0);
  expect((await reader.verdict())?.kind).toBe('untested');
});

it.each([[['B1']], [['A1', 'C2']]])(
  'quorum: shows a commit after the kill of %j',
  async (nodes) => {
    const reader = await Reader.open('quorum');
    await reader.act('crash', ...nodes);
    const countCommits = () => reader.app.player.view().counters.commits;
    const before = countCommits();
    await reader.choose(1);
    expect(reader.step.id).toBe('quorum.writing');
    expect(countCommits()).toBeGreaterThan(before);
  },
);

it('page: a read that follows the replica’s restart at once reaches the answer', async () => {
  const reader = await Reader.open('page');
  await reader.next();
  await reader.act('crash', 'R1');
  const before = reader.ids.length;
  await reader.readToEnd();
  expect(reader.ids.slice(before)).toEqual(['page.reconstructed', 'page.cache-hit']);
});

it('sooner: says that the main button undoes the reader’s kills', async () => {
  const reader = await Reader.open('sooner');
  await reader.next();
  expect(reader.step.detail).not.toContain('undoes');
  await reader.act('crash', 'A1');
  expect(reader.step.detail).toContain('undoes');
});

it('row: names the dead nodes among those that a write goes to', async () => {
  const reader = await Reader.open('row');
  await reader.next();
  await reader.act('crash', 'B3');
  for (let k = 0; k < 4 && reader.step.id !== 'row.recipients'; k++) await reader.next();
  expect(reader.step.detail).toContain('B3 cannot receive it');
});

it('reader: draws a read that engine 9 refuses as refused, and lets the reader ask again', async () => {
  const reader = await Reader.open('reader');
  const { questions, player } = reader.app;
  player.open(withEngine(player.run(), 9), player.position());
  await reader.next();
  for (let k = 0; k < 6 && reader.step.id !== 'reader.refused'; k++)
    await questions.act(readWordAct('R1'));
  const { scene, hitTargets } = questions.question!.createRenderer(estimateTextWidth)(
    questions.moment(),
    questionViewportInWindow(1_536, 695),
    { theme: 'light', shownUs: player.shownUs(), rateUs: 1, reducedMotion: true },
  );
  expect(sceneTexts(scene)).toContain('refused');
  expect(sceneTexts(scene)).not.toContain('cache hit');
  expect(hitTargets.map(({ id }) => id)).toContain('read');
});

it.each(['R1', 'B1', 'W', 'R1 and B1', 'R1 and W'])(
  'page: shows the reconstruction before its answer, after killing %s in mid-read',
  async (targets) => {
    const reader = await Reader.open('page');
    await reader.next();
    await reader.act('crash', ...targets.split(' and '));
    for (let k = 0; k < 15 && !reader.step.isAnswered; k++) await reader.next();
    expect(reader.step.isAnswered).toBe(true);
    expect(reader.ids).toContain('page.reconstructed');
  },
);
