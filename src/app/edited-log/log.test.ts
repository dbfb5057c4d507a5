import { describe, expect, it } from 'vitest';
import { MAX_RECORDS, NODES } from '../../analysis/edited-log/edited-log.ts';
import { setGroupCount, toggleCopy } from '../../analysis/edited-log/edits.ts';
import { recoverLog } from '../../analysis/edited-log/recover.ts';
import { logContent } from '../../lessons/edited-log/log-content.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { openScenario } from '../browser/open-scenario.ts';
import { openLesson } from '../lessons/lesson.testkit.ts';
import { formatRoute, parseRoute } from '../url/route.ts';

/** A published link must keep its meaning, so this one is spelled out. */
const LINK = '#q=log&log=1.0.501-1r3j1n1r2n1r1r251z.xvgn&silent=a1.b2&ask=vdl&answer=505';

async function settle({ app, frames }: TestApp): Promise<void> {
  for (let i = 0; i < 2; i++) {
    await new Promise((resolve) => setTimeout(resolve));
    await app.links.settled();
    frames.advance(5_000, 100);
  }
}

async function open(hash = '#q=log') {
  const test = await createTestApp({ hash });
  await settle(test);
  const editor = () => test.app.lessons.log.editor()!;
  const run = (id: string) => test.app.commands.find((each) => each.id === id)!.run();
  return {
    ...test.app,
    test,
    editor,
    run,
    headline: () => logContent(editor().state()).caption.headline,
  };
}

describe('a link to a log', () => {
  const url = `https://example.org/${LINK}`;
  it.each([
    `See ${url}.`,
    `(${url}), please`,
    `_${url}_`,
    `[${url}](${url})`,
    url.replaceAll('&', '&amp;'),
    encodeURIComponent(url),
    `> ${url.slice(0, 45)}\n> ${url.slice(45)}`,
    url.toUpperCase(),
  ])('survives being forwarded as %s', (text) => {
    expect(formatRoute(parseRoute(text)!)).toBe(LINK);
  });

  it('opens the log, the replies and the answer', async () => {
    const { editor, links, headline } = await open(LINK);
    expect(headline()).toMatch(/^Right under another safe rule/);
    expect(editor().canUndo()).toBe(false);
    expect(links.currentLink()).toContain(LINK);
  });

  it.each([
    [LINK.slice(0, 30), /log/],
    ['#q=log&example=figure-9', /no example .figure-9/],
    ['#q=log&silent=d7', /list of segments/],
    ['#q=log&ask=vdl&answer=7', /not an answer/],
    ['#q=vdl&step=9', /no step/],
  ])('names what is wrong with %s', async (link, message) => {
    expect((await open(link)).store.getState().linkProblem?.message).toMatch(message);
  });

  it('holds the largest log, also with a title', async () => {
    const { editor, links } = await open();
    const records = Array.from({ length: MAX_RECORDS }, (_, k) => ({
      ...{ lsn: 1e11 + k * 1_000, group: k % 3, isEnd: k % 2 === 0 },
      holders: NODES.slice(k % 4),
    }));
    editor().replace(
      { records, groupNumbers: [1, 2, 3] },
      NODES.map((node, k) => ({ node, group: k % 3 })),
    );
    for (const title of ['', 'Exercise 3']) {
      const link = links.currentLink({ title });
      const other = await open(link.slice(link.indexOf('#')));
      expect(other.editor().state().log).toEqual(editor().state().log);
      expect(other.editor().address()).toBe(editor().address());
      expect(other.store.getState().linkTitle).toBe(title);
    }
  });
});

it('keeps edits through Undo, another screen, Back and a reload', async () => {
  const { test, editor, links, run, headline } = await open();
  editor().edit(toggleCopy(editor().state().log, 503, 'B1'));
  expect(headline()).toBe('The log is durable up to 505.');
  editor().edit(toggleCopy(editor().state().log, 508, 'C1'));
  expect(headline()).toBe('The log is durable up to 508.');
  run('undo');
  expect(headline()).toBe('The log is durable up to 505.');
  run('redo');
  const state = editor().state();
  links.open('#q=quorum');
  await settle(test);
  test.address.back();
  await settle(test);
  expect(editor().state()).toEqual(state);
  const reloaded = await test.reload();
  await settle(reloaded);
  expect(reloaded.app.lessons.log.editor()?.state()).toEqual(state);
});

it('forgets the silent segments of a group that is removed', async () => {
  const { editor } = await open('#q=log&example=figure-3&silent=a1');
  editor().edit(setGroupCount(editor().state().log, 1));
  expect(editor().state().silent).toEqual([{ group: 0, node: 'A1' }]);
});

it('plays no hidden run, and gives way to a run that is opened', async () => {
  const { player, store, run } = await open();
  run('play');
  expect(player.isPlaying()).toBe(false);
  openScenario(player, store, 'lossy');
  expect(store.getState().screen.kind).not.toBe('log');
});

it.each([1, 7, 18])('opens recovery problem %i with its own solution', async (seed) => {
  const { practice, lessons, editor } = await open(`#q=practice-recovery&seed=${seed}`);
  const { editable, steps } = practice.current()!.problem;
  await lessons.log.edit({ ...editable!, answer: null, step: 0 });
  const { log, silent } = editor().state();
  expect(recoverLog(log, silent!)).toMatchObject({
    vdl: Number(/\d+/.exec(steps.at(-1)!.headline)![0]),
  });
});

it('teaches the VDL as a depth of the first part, in seven presses', async () => {
  const { app, move } = await openLesson('#q=vdl');
  expect([app.questions.adjacent(-1), app.questions.adjacent(1)]).toEqual([
    'your-write',
    's04.receive',
  ]);
  for (let press = 0; press < 7; press++) {
    expect(app.lessons.progress()).not.toBe('finished');
    await move(1);
  }
  expect(app.store.getState().settings.seen).toEqual(['vdl']);
  await move(1);
  expect(app.store.getState().lesson).toBe('s04.receive');
});
