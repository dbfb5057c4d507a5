import { expect, it } from 'vitest';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { stepRangeOf } from '../../lessons/chapters/model/step-range.ts';
import { formatStepRef } from '../../lessons/chapters/model/step-ref.ts';
import { idleClusterOpening } from '../../lessons/chapters/setup/openings.ts';
import { adjacentLesson } from '../../lessons/course/order.ts';
import { isStepName } from '../../lessons/names.ts';
import { RELEASED_STEPS } from '../../lessons/released/released-steps.testkit.ts';
import { restoreStepName } from '../../lessons/released/restore.ts';
import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import { openLesson } from './lesson.testkit.ts';

const actsOf = ({ interventions }: Run) => interventions.map(({ act }) => act);
const RESTART = 'Start this step again';

it.each(RELEASED_STEPS.filter((old) => isStepName(restoreStepName(formatStepRef(old))!)))(
  'opens $chapter.$step from its address and as a stored place',
  async (old) => {
    const reader = await openLesson(`#ch=${formatStepRef(old)}`);
    const { store, commands, questions, lessons } = reader.app;
    const expected = { kind: 'chapter', lesson: restoreStepName(formatStepRef(old)) };
    expect(store.getState().screen).toEqual(expected);
    expect(lessons.progress()).not.toBe('under way');
    await questions.open('your-write');
    store.getState().saveLastStep(formatStepRef(old));
    store.getState().reloadProgress();
    await commands.find(({ id }) => id === 'chapter')?.run();
    expect(store.getState().screen).toEqual(expected);
  },
);

it.each(CHAPTERS)(
  'reaches every scripted outcome of $id by remote, and leads on',
  async (chapter) => {
    const reader = await openLesson(`#ch=${chapter.id}`);
    const { store, player } = reader.app;
    for (const [index, { id }] of chapter.steps.entries()) {
      expect(store.getState().lesson).toBe(`${chapter.id}.${id}`);
      await reader.finish();
      const { end } = stepRangeOf(chapter, index)!;
      expect(reader.caption().isAnswered).toBe(true);
      expect(JSON.stringify(reader.caption())).not.toMatch(/…|\[\[/);
      expect(actsOf(player.run())).toEqual(actsOf(end.run));
      if (chapter.steps[index]?.showsResult) {
        expect(player.position().timeUs).toBeGreaterThanOrEqual(end.at.timeUs);
        expect(player.eventAt(player.count())?.envelope.type).toBe('REPLY');
      } else if (chapter.steps[index]?.until) expect(player.position()).toEqual(end.at);
      await reader.move(1);
    }
    expect(store.getState().lesson).toBe(
      adjacentLesson(formatStepRef({ chapter: chapter.id, step: '' }), 1),
    );
  },
);

it('pauses at the same position with and without animation', async () => {
  const [played, skipped] = [await openLesson('#ch=s04', false), await openLesson('#ch=s04')];
  await played.finish();
  await skipped.finish();
  expect(played.app.player.hash()).toBe(skipped.app.player.hash());
});

it.each(['s04.receive', 's05.count', 's09.two-each'])(
  'keeps the outcome and the verdict of %s in a link, and after the next step and back',
  async (name) => {
    const reader = await openLesson(`#ch=${name}`);
    await reader.finish(1);
    const shown = ({ app, caption } = reader) => [
      caption().headline,
      app.questions.guide.step().verdict,
      app.player.hash(),
    ];
    const outcome = shown();
    expect(shown(await openLesson(reader.app.links.currentLink()))).toEqual(outcome);
    await reader.move(1);
    await reader.move(-1);
    expect(shown()).toEqual(outcome);
  },
);

it.each([
  ['s16.evict', true],
  ['s16.turned', false],
])('warns that %s is not how Aurora behaves: %s', async (name, isWarned) => {
  const { app } = await openLesson(`#ch=${name}`);
  expect(app.questions.question?.warning?.(app.player.run()) !== undefined).toBe(isWarned);
});

it('judges a prediction, and explains the choice', async () => {
  const reader = await openLesson('#ch=s04');
  await reader.finish(2);
  const { verdict } = reader.app.questions.guide.step();
  expect(verdict).toMatchObject({ kind: 'wrong', explanation: expect.stringMatching(/\w/) });
});

it('undoes a step’s acts on the way back, but not those that set it up', async () => {
  const reader = await openLesson('#ch=s04.coalesce');
  const { player } = reader.app;
  const [run, { headline }] = [player.run(), reader.caption()];
  await reader.finish();
  await reader.move(-1);
  expect([player.run(), reader.caption().headline]).toEqual([run, headline]);
  const linked = await openLesson(reader.app.links.currentLink());
  expect([player.undo(), linked.app.player.undo()]).toEqual([false, false]);
});

it.each(['s04.gossip', 's04.back-up', 's04.scrub'])(
  'pauses at the midpoint of %s, going forward and back, and in a link',
  async (name) => {
    const reader = await openLesson(`#ch=${name}`);
    await reader.move(1);
    expect(reader.caption().id).toBe(`${name}.midpoint`);
    const linked = await openLesson(reader.app.links.currentLink());
    expect(linked.caption().id).toBe(`${name}.midpoint`);
    await reader.move(1);
    expect(reader.caption().isAnswered).toBe(true);
    await reader.move(-1);
    expect(reader.caption().id).toBe(`${name}.midpoint`);
  },
);

it('does not claim an outcome that the reader’s kill has prevented, and offers a restart', async () => {
  const reader = await openLesson('#ch=s04.gossip');
  const start = reader.app.player.run();
  await reader.press(() => reader.app.questions.guide.act({ op: 'crash', target: 'W' }));
  for (let k = 0; k < 5 && reader.caption().action?.label !== RESTART; k++) await reader.move(1);
  expect(reader.caption()).toMatchObject({ action: { label: RESTART } });
  expect(reader.caption().isAnswered).toBeUndefined();
  await reader.move(1);
  expect(reader.app.player.run()).toEqual(start);
});

it.each([
  ['s02.change', 's02.change'],
  ['s12.warm', 's12.crash'],
])(
  'keeps the run of a link to the former start of %s, and offers the start of %s',
  async (ch, now) => {
    const link = encodeLink({ ...DEFAULT_LINK, ...idleClusterOpening(), ui: { ch } });
    const { app, caption } = await openLesson(link);
    expect(app.player.run()).toEqual(idleClusterOpening().run);
    expect(caption().action).toEqual({
      label: RESTART,
      opensLesson: now,
    });
  },
);

it('shows the view that an earlier release’s link names, and keeps it in the link', async () => {
  const { start } = stepRangeOf(CHAPTERS[0]!, 0)!;
  const ui = { ch: 's02', view: 'metrics', panel: 'story' };
  const { app } = await openLesson(encodeLink({ ...DEFAULT_LINK, ...start, ui }));
  const linked = await openLesson(app.links.currentLink());
  expect(linked.app.store.getState().screen).toMatchObject({ kind: 'chapter', view: 'metrics' });
});

it('returns from the workbench to the step as the reader left it', async () => {
  const reader = await openLesson('#ch=s04.store');
  await reader.finish();
  reader.app.store.getState().setHidesTools(false);
  reader.app.store.getState().setHidesTools(true);
  expect(reader.app.store.getState().screen).toEqual({ kind: 'chapter', lesson: 's04.store' });
  expect(reader.caption().isAnswered).toBe(true);
});
