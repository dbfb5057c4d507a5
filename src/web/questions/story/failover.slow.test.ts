import { expect, it } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { findRunMismatches } from '../caption-claims/run-checks.testkit.ts';
import { Reader } from '../steps/reader.testkit.ts';

const STOPS = ['prompt', 'load', 'wait', 'replay', 'opened', 'sizes'].map((id) => `faster.${id}`);

const falseClaims = ({ step, app }: Reader) =>
  findRunMismatches(step.claim, app.questions.moment());

function sizeOptions({ step }: Reader) {
  return step.inputs?.find((input) => input.kind === 'choice')?.options ?? [];
}

const selectedSize = (reader: Reader) => sizeOptions(reader).find((each) => each.isSelected)?.label;

function chooseSize(reader: Reader, size: string): void {
  const { sliderSteps } = sizeOptions(reader).find(({ label }) => label === size)!;
  reader.app.questions.choose(sliderSteps);
}

async function openAtEnd(): Promise<Reader> {
  const reader = await Reader.open('failover');
  await reader.readToEnd();
  return reader;
}

it('leads through six true steps, judges the prediction when Aurora opens, and leads back', async () => {
  const reader = await Reader.open('failover');
  await reader.choose(2);
  const judgedAt: string[] = [];
  for (const id of STOPS.slice(1)) {
    expect([reader.step.id, falseClaims(reader)]).toEqual([id, []]);
    if (reader.step.verdict) judgedAt.push(id);
    if (id === 'faster.replay')
      expect(reader.step.claim).toMatchObject({ served: { records: 1 }, valueRead: 'hello' });
    if (!reader.step.isAnswered) await reader.next();
  }
  expect([judgedAt, reader.lastVerdict?.kind]).toEqual([['faster.replay'], 'wrong']);
  await reader.readBack();
  expect(reader.ids.slice(-STOPS.length)).toEqual(STOPS.toReversed());
});

it('changes the log’s size without touching Aurora’s run, and a link keeps the sizes', async () => {
  const reader = await openAtEnd();
  const { player } = reader.app;
  const [run, view] = [player.run(), player.view()];
  expect(selectedSize(reader)).toBe('64\u00a0MB');
  chooseSize(reader, '256\u00a0MB');
  chooseSize(reader, '1\u00a0GB');
  expect(player.run()).toBe(run);
  expect(player.view()).toBe(view);
  const reloaded = await reader.reload();
  expect([reloaded.step.id, selectedSize(reloaded)]).toEqual(['faster.sizes', '1\u00a0GB']);
  expect(reloaded.app.questions.moment().sliderSteps).toEqual([256, 1_000]);
  await reloaded.back();
  expect([reloaded.step.id, falseClaims(reloaded)]).toEqual(['faster.opened', []]);
});

it('plays the burst again with the small log, whose writes wait', async () => {
  const reader = await openAtEnd();
  await reader.takeOption('Watch it with 64\u00a0MB');
  for (const id of ['faster.log-full', ...STOPS.slice(2)]) {
    expect([reader.step.id, falseClaims(reader)]).toEqual([id, []]);
    if (!reader.step.isAnswered) await reader.next();
  }
});

it('leaves a run with another fault to the sandbox', async () => {
  const { app } = await openLesson('#q=failover');
  app.player.executeAct({ op: 'crash', target: 'A1' });
  expect(app.store.getState().screen.kind).toBe('first');
});
