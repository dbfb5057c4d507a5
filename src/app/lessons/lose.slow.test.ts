import { expect, it } from 'vitest';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { sceneItems } from '../../graphics/scene/texts.testkit.ts';
import { openLesson } from './lesson.testkit.ts';
import RELEASED from './lose-links.json' with { type: 'json' };

const VIEWPORT = questionViewportInWindow(1_280, 720);
const DISPLAY = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;

async function open(link = '#q=lose', reducedMotion = true) {
  const lesson = await openLesson(link, reducedMotion);
  const { questions, links } = lesson.app;
  const picture = () =>
    questions.question!.createRenderer(estimateTextWidth)(questions.moment(), VIEWPORT, DISPLAY);
  const check = (nodes: string): void => {
    for (const node of nodes.split(' ')) {
      const target = picture().hitTargets.find(({ name }) => name.startsWith(node));
      expect(target, lesson.caption().headline).toBeDefined();
      questions.setSlider(target!.checkbox!.slider, 1);
    }
  };
  const click = async (label: string): Promise<void> => {
    const { action, otherActions = [] } = lesson.caption();
    const chosen = [action, ...otherActions].find((each) => each?.label.startsWith(label));
    expect(chosen, `${label} after “${lesson.caption().headline}”`).toBeDefined();
    await lesson.press(() => questions.guide.next(chosen));
  };
  const attempt = async (holders: string, repliers: string): Promise<void> => {
    check(holders);
    await click('Send the write');
    check(repliers);
    await click('Crash the writer');
  };
  return {
    ...lesson,
    picture,
    check,
    click,
    attempt,
    checked: () =>
      picture().hitTargets.flatMap(({ name, checkbox }) =>
        checkbox?.isChecked ? name.slice(0, 2) : [],
      ),
    headline: () => lesson.caption().headline,
    reload: () => open(links.currentLink()),
  };
}

it.each([true, false])('four of six cannot be beaten (reduced motion: %s)', async (isReduced) => {
  const game = await open('#q=lose', isReduced);
  await game.attempt('A1 A2 B1 B2', 'B2 C1 C2');
  expect(game.caption()).toMatchObject({ id: 'lose.found', claim: { storedOn: ['B2'] } });
  expect(game.caption().detail).toMatch(
    /every commit takes three nodes, and reopening for writes takes four/,
  );
  expect(game.picture().description?.match(/\w+ is in both quorums/g)).toEqual([
    'B2 is in both quorums',
  ]);
  expect(game.picture().hitTargets).toEqual([]);
  await game.click('Read the row');
  expect(game.caption().id).toBe('lose.kept');
  expect(game.app.player.view().groups[0]?.healthy).toBe(6);
});

it('three of six can, and a link to the result retraces the attempt', async () => {
  const game = await open();
  await game.click('Try a write quorum of three');
  await game.attempt('A1 B1 C1', 'A2 B2 C2');
  expect(game.caption().id).toBe('lose.missed');
  expect(game.picture().description).not.toContain('in both');
  await game.click('Read the row');
  expect(game.caption().id).toBe('lose.lost');
  expect(game.app.player.view().groups[0]?.healthy).toBe(6);

  const friend = await game.reload();
  expect(friend.caption()).toMatchObject({
    headline: game.headline(),
    detail: game.caption().detail,
  });
  await friend.move(-1);
  expect(friend.caption().id).toBe('lose.missed');
  await friend.move(-1);
  expect(friend.checked()).toEqual(['A2', 'B2', 'C2']);
  await friend.move(-1);
  expect(friend.caption().id).toBe('lose.choose-3');
  expect(friend.checked()).toEqual(['A1', 'B1', 'C1']);
  expect(friend.app.questions.guide.canGoBack()).toBe(false);
});

it('too few nodes commit nothing, and Try again starts afresh', async () => {
  const game = await open();
  game.check('A1 B2 C2');
  expect((await game.reload()).checked()).toEqual(['A1', 'B2', 'C2']);
  await game.click('Send the write to three nodes');
  expect(game.caption()).toMatchObject({ id: 'lose.uncommitted', claim: { segmentsWithWrite: 3 } });
  await game.click('Try again');
  expect(game.checked()).toEqual([]);
  expect(game.app.questions.shortUrlHash()).toBe('#q=lose');
});

it('too few replies decide nothing until the other nodes restart', async () => {
  const game = await open();
  await game.attempt('A1 A2 B1 B2', 'C1 C2');
  expect(game.caption()).toMatchObject({ id: 'lose.undecided', claim: { liveSegments: 2 } });
  await game.click('Restart the other nodes');
  expect(game.caption().id).toBe('lose.found');
});

it('names every node of a larger overlap', async () => {
  const game = await open();
  await game.attempt('A1 A2 B1 B2 C1', 'B1 B2 C1 C2');
  expect(game.caption()).toMatchObject({
    id: 'lose.found',
    claim: { storedOn: ['B1', 'B2', 'C1'] },
  });
  expect(game.caption().detail).toMatch(/^Any five of six nodes overlap any four/);
});

it('Forward alone makes the best attempt, as in a tour', async () => {
  const game = await open();
  for (let k = 0; k < 3; k++) await game.move(1);
  expect(game.caption().id).toBe('lose.kept');
  await game.finish();
  expect(game.caption().id).toBe('lose.lost');
});

it('writes the word from the first screen, and a link carries it', async () => {
  const game = await open('');
  game.app.playing.word.setState("l'été 🎉");
  await game.app.questions.open('lose');
  for (let k = 0; k < 3; k++) await game.move(1);
  const friend = await game.reload();
  const retry = await game.reload();
  await retry.click('Try again');
  for (let k = 0; k < 3; k++) await retry.move(1);
  for (const each of [game, friend, retry]) {
    expect(each.caption().detail).toContain("returns “l'été 🎉”");
    const atClient = sceneItems(each.picture().scene).filter(({ of }) => of === 'clients');
    expect(atClient).toContainEqual(
      expect.objectContaining({ text: expect.stringContaining("l'été") }),
    );
  }
});

it.each(RELEASED)(
  'a released link keeps its run and its verdict: $id',
  async ({ link, ...expected }) => {
    const game = await open(link);
    expect({ id: game.caption().id, hash: game.app.player.hash() }).toEqual(expected);
  },
);
