/** The part of the story in which the reader chooses a disk in the picture. */
import { describe, expect, it } from 'vitest';
import { createQuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { findPictureMismatches } from '../caption-claims/picture.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { Reader } from '../steps/reader.testkit.ts';

const LAPTOP = createQuestionViewport(1_160, 635);
const SMALL_PHONE = createQuestionViewport(375, 295);

function draw({ app: { questions, player } }: Reader, viewport = LAPTOP) {
  const display = {
    theme: 'light',
    shownUs: player.shownUs(),
    rateUs: 1,
    reducedMotion: true,
  } as const;
  return questions.question!.createRenderer(estimateTextWidth)(
    questions.moment(),
    viewport,
    display,
  );
}

const targetOf = (reader: Reader, id: string) =>
  draw(reader).hitTargets.find((each) => each.id === id)!;

/** Clicks a button of the picture, and checks the resulting caption against the run and the picture. */
async function click(reader: Reader, id: string): Promise<void> {
  const { questions } = reader.app;
  await questions.guide.act(targetOf(reader, id).action!.act!);
  const [text, moment] = [questions.guide.step().caption!, questions.moment()];
  expect(findRunMismatches(text.claim, moment)).toEqual([]);
  for (const viewport of [LAPTOP, SMALL_PHONE])
    expect(findPictureMismatches(text, true, draw(reader, viewport), moment)).toEqual([]);
}

describe('slowing a disk', () => {
  async function openRace(): Promise<Reader> {
    const reader = await Reader.open('only-log');
    await reader.choose(2);
    expect(reader.step.verdict?.kind).toBe('right');
    await reader.next();
    return reader;
  }
  const latencies = (reader: Reader) =>
    draw(reader)
      .description!.match(/[\d.]+(?= ms)/g)!
      .map(Number);

  it.each([
    [['A2'], 'only MySQL waits', [false, true]],
    [['C1'], 'neither waits', [false, false]],
    [['C1', 'B1', 'A1'], 'both wait', [true, true]],
    [['A1', 'A2', 'B1', 'B2', 'C1', 'C2'], 'both wait', [true, true]],
  ])('%j: %s', async (disks, _, areDelayed) => {
    const reader = await openRace();
    const healthy = latencies(reader);
    for (const id of disks) await click(reader, `aurora disk ${id}`);
    expect(latencies(reader).map((ms, k) => ms > 2 * healthy[k]!)).toEqual(areDelayed);
    expect([/include a slow one/, /MySQL waits/].map((says) => says.test(reader.text))).toEqual(
      areDelayed,
    );
    expect(reader.step.isAnswered).toBe(true);
    expect((await reader.reload()).text).toBe(reader.text);
  });

  it('gives the first race again once the disk is restored', async () => {
    const reader = await openRace();
    const before = [reader.text, latencies(reader)];
    await click(reader, 'mysql disk B1');
    await click(reader, 'aurora disk B1');
    expect([reader.text, latencies(reader)]).toEqual(before);
  });

  it('plays MySQL’s hops while Aurora is idle, and takes no click until they end', async () => {
    const reader = await Reader.open('only-log', false);
    await reader.next();
    await reader.app.questions.guide.next(reader.step.action);
    for (let frame = 0; frame < 150; frame++) reader.app.frames.advance(16);
    expect(targetOf(reader, 'aurora disk A1').action?.reason).toBeTruthy();
  });
});
