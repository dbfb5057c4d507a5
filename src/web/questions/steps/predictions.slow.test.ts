import { expect, it } from 'vitest';
import { questionViewportInWindow } from '../../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import type { LessonName } from '../../../lessons/names.ts';
import { LESSON_NAMES, Reader } from './reader.testkit.ts';

function draw({ app: { questions } }: Reader, width: number, height: number) {
  const render = questions.question!.createRenderer(estimateTextWidth);
  const display = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;
  return render(questions.moment(), questionViewportInWindow(width, height), display);
}

/** The right choice in each released question's undisturbed run. */
const RIGHT_CHOICES = new Map<LessonName, number>([
  ['quorum', 1],
  ['page', 0],
  ['reader', 2],
  ['writer', 3],
  ['row', 2],
  ['odds', 2],
  ['three', 0],
]);

it.each([...RIGHT_CHOICES])(
  '%s waits for a choice, and the run confirms choice %i',
  async (name, choice) => {
    const reader = await Reader.open(name, false);
    expect(reader.app.openingDurationMs).toBe(0);
    expect(reader.app.questions.isAtOpening()).toBe(true);
    await reader.choose(choice);
    const verdict = await reader.verdict();
    expect(verdict?.kind).toBe('right');
    expect((await reader.reload()).step.verdict).toEqual(verdict);
    expect(verdict?.text).not.toContain('your own');
  },
);

it.for(LESSON_NAMES.filter((name) => !RIGHT_CHOICES.has(name)))(
  '%s: the run confirms exactly one choice',
  async (name, { skip }) => {
    const { prediction } = (await Reader.open(name)).app.questions.question!;
    if (!prediction) return skip('it asks for no prediction');
    const kinds = [];
    for (const choice of prediction.choices.keys()) {
      const reader = await Reader.open(name);
      await reader.choose(choice);
      kinds.push((await reader.verdict())?.kind);
    }
    expect(kinds.filter((kind) => kind !== 'wrong')).toEqual(['right']);
  },
);

it('names the result after a wrong prediction, and gives no verdict after “Just show me”', async () => {
  const reader = await Reader.open('three');
  await reader.choose(1);
  await reader.readToEnd();
  expect(reader.lastVerdict).toEqual({
    kind: 'wrong',
    text: 'You predicted “Opens with the row”. Result: “Opens without the row”.',
  });
  await reader.readBack();
  await reader.readToEnd();
  expect(reader.step.verdict).toBeUndefined();
});

it.each([['three', ['C2'], 'Opens with the row']] as const)(
  '%s: killing %j before choosing changes the result',
  async (name, nodes, result) => {
    const reader = await Reader.open(name);
    const { timeUs } = reader.app.player.position();
    await reader.act('crash', ...nodes);
    expect(reader.app.player.position().timeUs).toBe(timeUs);
    expect((await reader.reload()).step.choices).toHaveLength(3);
    await reader.choose(RIGHT_CHOICES.get(name)!);
    expect((await reader.verdict())?.text).toContain(`Result: “${result}”`);
  },
);

it('counts the kills that follow the choice', async () => {
  const reader = await Reader.open('quorum');
  await reader.choose(1);
  await reader.act('crash', 'R1');
  expect((await reader.verdict())?.text).toContain('your own kills');
});

it('loses the write in flight if the nodes that reply never received it', async () => {
  const reader = await Reader.open('writer');
  await reader.act('crash', 'A1', 'A2', 'B1', 'B2', 'C1', 'C2');
  await reader.choose(1);
  expect(reader.step.verdict?.kind).toBe('untested');
  await reader.act('restore', 'B1', 'B2', 'C1', 'C2');
  await reader.readToEnd();
  expect(reader.lastVerdict?.text).toBe(
    'You were right: “It is discarded”. This run includes your own kills.',
  );
});

it.each([['quorum', ['A1', 'B1', 'C1']]] as const)(
  '%s: says so if killing %j prevents the test',
  async (name, nodes) => {
    const reader = await Reader.open(name);
    await reader.act('crash', ...nodes);
    await reader.choose(1);
    expect((await reader.verdict())?.text).toBe(
      'With your own kills, this run has not tested your prediction.',
    );
  },
);

it.each([
  ['quorum', /of 4|quorum/],
  ['row', /sent|nothing|acks/],
  ['odds', /pyramids|dinosaurs|Earth/],
  ['three', /copies|read “|row:? (lost|found)|annulled/],
] as const)('%s: the picture does not show %s before the choice', async (name, giveaway) => {
  const { scene, description } = draw(await Reader.open(name), 1_440, 900);
  expect([...sceneTexts(scene), description].join()).not.toMatch(giveaway);
});

it.each([['reader', 'They are about as fast as before']] as const)(
  '%s: the result states its tolerance',
  async (name, result) => {
    const reader = await Reader.open(name);
    await reader.choose(0);
    expect((await reader.verdict())?.text).toContain(result);
  },
);
