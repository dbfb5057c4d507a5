import { describe, expect, it } from 'vitest';
import { PRACTICE_NAMES } from '../../lessons/names.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { createTestApp, type TestApp } from '../app.testkit.ts';
import { formatRoute, parseRoute } from '../url/route.ts';

const PROBLEM = '#q=practice-vdl&seed=7';

async function settle({ app, frames }: TestApp): Promise<void> {
  for (let i = 0; i < 2; i++) {
    await new Promise((resolve) => setTimeout(resolve));
    await app.links.settled();
    frames.advance(5_000, 100);
  }
}

async function open(hash = PROBLEM) {
  const test = await createTestApp({ hash });
  await settle(test);
  const run = (id: string) => test.app.commands.find((each) => each.id === id)!.run();
  return { ...test, ...test.app, frames: test.frames, test, run };
}

describe('a practice address', () => {
  const answered = '#q=practice-recovery&seed=7&answer=t1-t2';
  const url = `https://example.org/${answered}`;
  it.each([
    `See ${url}.`,
    `(${url}), please`,
    `<${url}>`,
    `_${url}_`,
    `[${url}](${url})`,
    `<a href="${url.replaceAll('&', '&amp;')}">mine</a>`,
    `${url}?utm_source=mail`,
    `${url}\n\nThanks`,
    `https://example.org/?url=${encodeURIComponent(url)}&data=1`,
    url.replaceAll('=', '=3D'),
    url.replace('seed=', 'seed=\n> '),
    url.toUpperCase(),
  ])('survives as %j', (text) => {
    expect(formatRoute(parseRoute(text)!)).toBe(answered);
  });

  it.each([
    ['&seed=', 'The seed "" is not valid'],
    ['&seed=...', 'It needs a letter or a digit'],
    [`&seed=${'七'.repeat(65)}`, 'The seed has 65 characters (the limit is 64).'],
    ['&seed=7&task=pgcl', 'no task "pgcl". Use one of scl, vcl, vdl, vcl2, vdl2.'],
    ['&answer=1006', 'no seed'],
    ['&seed=7&answer=12', '"12" is not an answer to this problem. Its choices are'],
    ['&seed=7&answer=none', 'not an answer'],
    ['&seed=7&step=9', 'no step "9"'],
    ['x&seed=7', 'one of practice-quorum'],
  ])('reports %s', async (params, message) => {
    const { store } = await open(`#q=practice-vdl${params}`);
    expect(store.getState().linkProblem?.message).toContain(message);
  });

  it('gets a seed if it has none, and keeps presenting', async () => {
    const { address } = await open('#q=practice-vdl&amp;present');
    expect(address.hash).toMatch(/^#q=practice-vdl&seed=\d*1&present$/);
    expect(address.index).toBe(0);
  });
});

it('keeps each problem and answer through Back, Forward and reload', async () => {
  const { test, practice, address, links, store } = await open();
  const { solution } = practice.current()!.problem;
  practice.answer(solution);
  expect(JSON.stringify(store.getState().settings)).toContain('practice-vdl');
  expect(links.currentLink()).toBe(`${address.base()}${PROBLEM}&answer=${solution}`);
  practice.tryAnother();
  await settle(test);
  expect(address.hash).toBe('#q=practice-vdl&seed=8');
  address.back();
  await settle(test);
  expect(practice.current()).toMatchObject({ seed: 7, answer: solution });
  address.forward();
  await settle(test);
  expect((await test.reload()).app.practice.current()).toMatchObject({ seed: 8, answer: null });
});

it('counts an answer that another sound rule gives as progress', async () => {
  const { practice, store } = await open('#q=practice-vdl&seed=4');
  practice.answer(practice.current()!.problem.otherAnswers[0]!);
  expect(JSON.stringify(store.getState().settings)).toContain('practice-vdl');
});

it('lets no command change, play or announce an open problem', async () => {
  const { test, practice, player, commands, store, announcements, run } = await open();
  const [attempt, hash] = [practice.current(), player.hash()];
  store.getState().select({ kind: 'node', id: 'A1' });
  for (const { id, group } of commands) if (/Time|Fault|Workload/.test(group)) await run(id);
  await run('say-status');
  await settle(test);
  expect(practice.current()).toBe(attempt);
  expect([player.hash(), announcements]).toEqual([hash, []]);
});

it('returns to the same problem from the workbench, a question and a chapter', async () => {
  const { test, practice, player, questions, run } = await open();
  const [attempt, hash] = [practice.current(), player.hash()];
  const expectProblem = async (): Promise<void> => {
    await settle(test);
    expect(practice.current()).toBe(attempt);
    expect(player.hash()).toBe(hash);
  };
  await run('simple');
  expect(player.hash()).toBe(hash);
  player.executeAct({ op: 'crash', target: 'A1' });
  await run('simple');
  await expectProblem();
  for (const leave of [() => questions.open('quorum'), () => questions.open('s05.count')]) {
    await leave();
    expect(practice.current()).toBeNull();
    await questions.open('practice-vdl');
    await expectProblem();
  }
});

it('leaves for the first screen if a script changes the run', async () => {
  const { test, player, store, address } = await open();
  player.executeAct({ op: 'crash', target: 'A1' });
  await settle(test);
  expect(store.getState().lesson).toBe('your-write');
  address.back();
  await settle(test);
  expect(address.hash).toBe(PROBLEM);
});

it('keeps the problem under the course', async () => {
  const { test, store } = await open(
    '#q=practice-quorum&seed=4294967295&answer=read-recover-write&step=3',
  );
  store.getState().openCourse();
  await settle(test);
  const { app } = await test.reload();
  expect(app.store.getState().course).not.toBeNull();
  expect(app.practice.current()).toMatchObject({ answer: 'write-read-recover', step: 3 });
});

it.each(PRACTICE_NAMES)('plays each step of %s to the moment that its link opens', async (name) => {
  const { test, practice, player, address, links } = await open(`#q=${name}&seed=7`);
  const { steps, run } = practice.current()!.problem;
  const decoded = decodeLink(links.currentLink({ needsRun: true }));
  expect(decoded).toMatchObject({ value: { link: { run }, adjusted: [] } });
  for (const { toUs } of steps) {
    practice.step(1);
    await settle(test);
    expect([player.state(), player.position().timeUs]).toEqual(['paused', toUs]);
    expect((await open(address.hash)).player.hash()).toBe(player.hash());
  }
  expect(address.index).toBe(0);
});

it('holds a step under a dialog, and ends it at the default speed', async () => {
  const { practice, player, director, frames } = await open();
  const rateUs = player.rateUs();
  while (!player.isPlaying()) expect(practice.step(1)).toBe(true);
  frames.advance(1_000, 100);
  const [shownUs, closeDialog] = [player.shownUs(), director.hold()];
  frames.advance(20_000, 100);
  closeDialog();
  expect([player.shownUs(), player.isPlaying()]).toEqual([shownUs, true]);
  frames.advance(5_000, 100);
  const { problem, step } = practice.current()!;
  expect([player.shownUs(), player.rateUs()]).toEqual([problem.steps[step - 1]?.toUs, rateUs]);
});
