import { expect, it } from 'vitest';
import { withSubjectLabel } from '../../graphics/scene/lesson-diagrams/figure-subject.ts';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { PRESETS } from '../../scenario/presets.ts';
import type { Subject } from '../../text/subject.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { openTestQuestion } from './question-controller.testkit.ts';
import type { QuestionController } from './question-controller.ts';
import ZOOM_LINKS from './runner/zoom-links.json' with { type: 'json' };

function draw({ question, moment }: QuestionController, subject?: Subject) {
  if (!question) throw new Error('no question is open');
  const shownUs = moment().view.timeUs;
  const display = { theme: 'light', shownUs, rateUs: 500, reducedMotion: true, subject } as const;
  const viewport = questionViewportInWindow(1_440, 900);
  const render = withSubjectLabel(question.createRenderer(estimateTextWidth), estimateTextWidth);
  return render(moment(), viewport, display);
}

const closeButtonName = (questions: QuestionController) =>
  draw(questions).hitTargets.find(({ opens }) => opens === null)?.name;

it('zooms out to the volume, in to a page, and back to the question', async () => {
  const { questions, player, store } = await openTestQuestion('writer');
  const captionId = () => questions.caption()?.id;
  const question = questions.question;
  await questions.zoom.showVolume();
  expect(captionId()).toBe('zoom.volume');
  await questions.zoom.showGroup();
  store.getState().setOpened({ id: 'B1' });
  expect(captionId()).toBe('zoom.node');
  store.getState().setOpened({ id: 'B1', page: 3 });
  expect(captionId()).toBe('zoom.page');
  const action = questions.caption()?.action;
  expect(action?.label).toBe('Back to the question');
  if (action) await questions.runAction(action);
  expect(questions.question).toBe(question);
  expect(store.getState().opened).toBeUndefined();
  expect(player.canUndo()).toBe(false);
});

it.each(PRESETS.map(({ id }) => id))('shows every zoom level of "%s"', async (id) => {
  const { questions, player, store } = await openTestQuestion('three');
  const scenario = PRESETS.find((preset) => preset.id === id);
  if (!scenario) throw new Error(id);
  player.open({ scenario, seed: 1, interventions: [] }, { timeUs: 3_000, n: 0 });
  await questions.zoom.showVolume();
  expect(draw(questions).description).toMatch(/^A volume of/);
  const last = player.view().groups.at(-1);
  const host = last?.segments.find(({ kind }) => kind === 'full')?.host;
  if (!last || !host) throw new Error('the volume has no full segment');
  await questions.zoom.showGroup(last.id);
  // A link can name any page, even one that the volume lacks.
  for (const page of [last.firstPage, 999_999]) {
    store.getState().setOpened({ id: host, page });
    expect(closeButtonName(questions)).toBe(`Close ${host}`);
    store.getState().setOpened({ id: 'W', page });
    expect(closeButtonName(questions)).toBe('Close the writer');
  }
});

it('among many nodes, a group’s level shows that group’s rows', async () => {
  const { questions, player } = await openTestQuestion('three');
  const preset = PRESETS.find(({ id }) => id === 'first-write')!;
  const scenario = {
    ...preset,
    config: { ...preset.config, groups: 12, maxGroups: 12, hostsPerZone: 8 },
  };
  player.open({ scenario, seed: 1, interventions: [] }, { timeUs: 3_000, n: 0 });
  player.executeAct({ op: 'crash', target: 'B3' });
  (await questions.zoom.loadLinked('group:2'))();
  const nodes = draw(questions).hitTargets.flatMap(({ entity }) =>
    entity?.kind === 'node' ? entity.id : [],
  );
  expect(new Set(nodes)).toEqual(
    new Set(player.view().groups[2]!.segments.map(({ host }) => host)),
  );
  // B3 is not among the rows, so its label must not move to something else.
  const { subject } = questions.caption()!;
  expect(subject?.label).toBe('1 of 24 unavailable');
  expect(JSON.stringify(draw(questions, subject).scene)).not.toContain('unavailable');
});

// These links were written by the app while a segment and a page had pictures of their own.
it.each(ZOOM_LINKS)('opens the subject of an older link to $zoom', async ({ link, ...subject }) => {
  const test = await createPausedTestApp({ hash: link });
  await test.app.player.settled();
  const hash = new URL(test.app.links.currentLink()).hash;
  for (const { app } of [test, await createPausedTestApp({ hash })]) {
    await app.player.settled();
    expect(app.questions.zoom.name).toBe(subject.level);
    expect(app.store.getState().opened ?? null).toEqual(subject.opened);
    if (subject.opened) expect(closeButtonName(app.questions)).toBe(`Close ${subject.opened.id}`);
    if (subject.opened?.page)
      expect(draw(app.questions).boxes).toHaveProperty([`page:${subject.opened.page}`]);
  }
});
