import { expect, it } from 'vitest';
import { encodeLink } from '../../../scenario/links/link.ts';
import { LESSON_NAMES, Reader } from './reader.testkit.ts';

it.each(LESSON_NAMES)('%s: no caption vanishes, and each can be stepped back to', async (name) => {
  const reader = await Reader.open(name, false);
  const texts = await reader.readToEnd();
  expect(reader.step.isAnswered).toBe(true);
  expect(texts.filter((text, i) => text === texts[i - 1])).toEqual([]);
  const reloaded = await reader.reload();
  expect(await reader.readBack()).toEqual(texts);
  expect(await reloaded.readBack()).toEqual(texts);
  const still = await Reader.open(name, true);
  expect(await still.readToEnd()).toEqual(texts);
  expect([reader, reloaded, still].flatMap(({ vanished }) => vanished)).toEqual([]);
});

it('keeps the reader’s place among the explanations of one moment', async () => {
  const reader = await Reader.open('writer');
  for (let k = 0; k < 4; k++) await reader.next();
  const { text } = reader;
  expect(reader.step.id).toBe('writer.highest-scl');
  expect((await reader.reload()).text).toBe(text);
  await reader.app.questions.open('quorum');
  await reader.app.questions.open('writer');
  expect(reader.text).toBe(text);
});

it.each([
  ['next', 'quorum.committed'],
  ['back', 'quorum.prompt'],
] as const)('moves exactly one step on “%s” during playback', async (press, id) => {
  const reader = await Reader.open('quorum', false);
  await reader.app.questions.guide.choose(0);
  reader.app.frames.advance(200);
  expect(reader.step.action?.label).toBe('Skip ahead');
  await reader[press]();
  expect(reader.step.id).toBe(id);
});

it('undoes the reader’s own kill on the way back', async () => {
  const reader = await Reader.open('quorum');
  await reader.next();
  const before = [reader.text, reader.app.player.run()];
  await reader.act('crash', 'A1');
  await reader.back();
  expect([reader.text, reader.app.player.run()]).toEqual(before);
});

it.each([{}, { choice: 9, leadIn: -1, trail: 'x,1.,99999999.1' }])(
  'opens a link at its moment without asking, given the settings %j',
  async (ui) => {
    const sender = await Reader.open('quorum');
    await sender.next();
    const { player } = sender.app;
    const link = encodeLink({
      run: player.run(),
      at: player.position(),
      play: false,
      title: '',
      ui: { q: 'quorum', ...ui },
    });
    const reader = await Reader.open('quorum', true, `${link}&simple=1`);
    expect(reader.text).toBe(sender.text);
    expect(reader.step.verdict).toBeFalsy();
    await reader.readBack();
    expect(reader.step.id).toBe('quorum.prompt');
  },
);
