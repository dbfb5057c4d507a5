import { describe, expect, it } from 'vitest';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { openLesson } from './lesson.testkit.ts';

const PHONE = questionViewportInWindow(390, 844);
const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const kill = (...ids: string[]) => ids.map((id) => `Kill ${id}`);

/** The controls that solve and that miss each puzzle, by name, and what the caption then says. */
const ATTEMPTS: Readonly<Record<string, Record<'solution' | 'miss', [string[], RegExp]>>> = {
  'stop-commits': {
    solution: [kill('A1', 'B1', 'C1'), /^A1, B1,? and C1 share PG 0 and PG 2/],
    miss: [kill('A1', 'B2', 'C3'), /at least 4 of 6 segments/],
  },
  'without-the-zone': {
    solution: [['Replace', 'Replace B1', 'Write a row'], /so B3 could copy the data/],
    miss: [['Restart B1', 'Write a row'], /no write quorum, with three segments/],
  },
  'late-replica': {
    solution: [['Slow down', 'Slow down the writer'], /^The slow writer’s .* 1\d\d\.\d ms late/],
    miss: [['Slow down', 'Slow down A1'], /measured at \d?\d\.\d ms/],
  },
  'three-records': {
    solution: [
      [
        'Drop message',
        ...NODES.map((id) => `Drop the next message to ${id}`),
        'Write a row',
        'Write a row',
        'Kill/restart',
        'Kill the writer',
        'Restart the writer',
      ],
      /gap in the log after LSN 1000, so it truncated the three records/,
    ],
    miss: [['Write a row', 'Kill the writer', 'Restart the writer'], /truncated none/],
  },
  'two-slow-nodes': {
    solution: [['Slow down A1', 'Slow down A3'], /write quorum without A1 and A3/],
    miss: [['Slow down A1', 'Slow down B1'], /PG 0 and PG 2 have fewer than four fast/],
  },
  'without-the-writer': {
    solution: [['Restart C2', 'Restart C1'], /from [AB][12] to C2, and from there to C1/],
    miss: [['Restart C1'], /no peer that it can reach/],
  },
};

/** Opens a puzzle. `click` operates only the controls that its caption and its picture offer. */
async function openPuzzle(id: string, reducedMotion = true) {
  const lesson = await openLesson(`#ch=s15.${id}`, reducedMotion);
  const { questions } = lesson.app;
  const targets = () =>
    questions.question!.createRenderer((text) => text.length * 7)(questions.moment(), PHONE, {
      theme: 'light',
      shownUs: questions.moment().view.timeUs,
      rateUs: 1_000,
      reducedMotion,
    }).hitTargets;
  const operate = (name: string): unknown => {
    const { action, otherActions = [], moves } = lesson.caption();
    if (moves?.tools.includes(name))
      return questions.setSlider(moves.slider, moves.tools.indexOf(name));
    const button = [action, ...otherActions, ...(moves?.actions ?? [])].find(
      (each) => each?.label === name,
    );
    if (button) return questions.guide.next(button);
    const act = targets().find((each) => each.name === name)?.action?.act;
    if (!act) throw new Error(`the screen does not offer "${name}"`);
    return questions.guide.act(act);
  };
  const click = async (...names: string[]): Promise<void> => {
    for (const name of names) await lesson.press(() => operate(name));
  };
  return { ...lesson, click };
}

describe.each(PUZZLES)('puzzle $id', ({ id, opening, headline }) => {
  const { solution, miss } = ATTEMPTS[id]!;

  it('is solved with the controls on screen, says why, and a link shows it solved', async () => {
    const { app, click, caption } = await openPuzzle(id, false);
    expect(app.player.run()).toEqual(opening.run);
    expect(caption().headline).toBe(headline);
    await click(...solution[0]);
    // A row that commits at once needs no Check.
    if (id !== 'without-the-zone') await click('Check');
    const solved = { headline: 'Solved.', detail: caption().detail, isAnswered: true };
    expect(caption()).toMatchObject({ ...solved, detail: expect.stringMatching(solution[1]) });
    app.questions.markFinished();
    expect(app.store.getState().settings.story.done).toEqual([`s15.${id}`]);
    expect((await openLesson(app.links.currentLink())).caption()).toMatchObject(solved);
  });

  it('says why a wrong answer misses, and leaves the playhead in place', async () => {
    const { app, click, caption } = await openPuzzle(id);
    await click(...miss[0]);
    const before = app.player.position();
    await click('Check');
    expect(caption()).toMatchObject({
      headline: 'Not solved yet.',
      detail: expect.stringMatching(miss[1]),
    });
    expect(caption().isAnswered).toBeFalsy();
    expect(app.player.position()).toEqual(before);
  });
});

it('keeps time still between clicks', async () => {
  const { app, click } = await openPuzzle('two-slow-nodes', false);
  const { timeUs } = app.player.position();
  await click('Slow down A1', 'Restore the speed of A1', 'Slow down A3');
  expect(app.player.position().timeUs).toBe(timeUs);
});

it('reports a broken rule without a Check, until Undo', async () => {
  const { app, click, press, caption } = await openPuzzle('stop-commits');
  await click('Kill A1', 'Restart A1');
  expect(caption()).toMatchObject({
    headline: 'That breaks a rule.',
    detail: 'A1 restarted. You may only kill storage nodes, one at a time.',
  });
  await press(app.questions.undo);
  expect(caption().action?.label).toBe('Check');
});

it('gives three hints one at a time, also after a miss, and keeps them when starting over', async () => {
  const { app, click, caption } = await openPuzzle('without-the-writer');
  const { hints, opening } = PUZZLES.find(({ id }) => id === 'without-the-writer')!;
  await click('Restart C1', 'Check');
  for (const [i, hint] of hints.entries()) {
    await click('Hint');
    expect(caption().detail).toBe(`Hint ${i + 1}/3: ${hint}`);
  }
  await click('Start over');
  expect(app.player.run()).toEqual(opening.run);
  expect(caption().more?.filter((text) => text.startsWith('Hint'))).toHaveLength(3);
  expect(caption().otherActions?.map(({ label }) => label)).toEqual(['Start over']);
});

it('keeps the attempt when the reader returns to a puzzle', async () => {
  const { app, click, press } = await openPuzzle('without-the-writer');
  await click('Restart C1');
  const run = app.player.run();
  await press(() => app.questions.open('s15.three-records'));
  await press(() => app.questions.open('s15.without-the-writer'));
  expect(app.player.run()).toEqual(run);
});

it.each([
  ['shows its result', [], 'Solved.'],
  ['drops its result after another move', ['Kill A1'], 'Bring C1 up to date without a writer.'],
])('spreads a long Check over several frames, and %s', async (_, moves, headline) => {
  const { frames, click, press, caption } = await openPuzzle('without-the-writer');
  await click('Restart C2', 'Restart C1');
  frames.costMs = 50;
  await click('Check');
  expect(caption().action?.label).toBe('Checking…');
  frames.costMs = 0;
  await click(...moves);
  await press(() => frames.advance(1_000));
  expect(caption().headline).toBe(headline);
});

it.each([
  ['a miss', []],
  ['a broken rule', ['Restart the writer']],
  ['a solution', ['Restart C2', 'Restart C1']],
])('lets a remote move on after %s', async (_, moves) => {
  const { app, click, finish } = await openPuzzle('without-the-writer');
  await click(...moves);
  await finish();
  expect(app.lessons.next()).toBe(false);
});

it('gives no credit for a shown solution, in a link either, and Previous restores the attempt', async () => {
  const { app, click, finish, move, caption } = await openPuzzle('without-the-writer', false);
  await click('Restart C1');
  const attempt = app.player.run();
  await finish();
  const shown = { id: 'puzzle.shown', isAnswered: false };
  expect(caption()).toMatchObject(shown);
  expect((await openLesson(app.links.currentLink())).caption()).toMatchObject(shown);
  await move(-1);
  expect(app.player.run()).toEqual(attempt);
  await move(-1);
  await click('Restart C2', 'Restart C1', 'Check');
  expect(caption()).toMatchObject({ id: 'puzzle.solved', isAnswered: true });
});
