import { describe, expect, it } from 'vitest';
import { createProblem } from '../../lessons/practice/problems.ts';
import { SOLVERS } from '../../lessons/practice/solver.testkit.ts';
import { defaultTask, TASKS, tasksOf } from '../../lessons/practice/tasks.ts';
import { PAGE_URL, TRANSFORMS } from '../../scenario/links/forwarding.testkit.ts';
import { createTestApp } from '../app.testkit.ts';
import { problemLink } from '../tours/homework-problems.ts';
import { parseRoute } from '../url/route.ts';
import { BLANK_ADDRESS } from './practice-address.ts';
import { MAX_SEED_CHARACTERS, parseSeed, repeatSeed, seedNumber } from './seed.ts';

const LINK = '#q=practice-vdl&seed=';

function seedIn(text: string) {
  const route = parseRoute(text);
  return route?.kind === 'lesson' ? route.practice?.seed : route;
}

describe('a seed in a link', () => {
  it.each([
    ...['1234 5678', '1234%205678', '1234+5678', '1234%25205678', '%201234%20%205678%20'].map(
      (typed) => [typed, '1234 5678'],
    ),
    ...['1234%C2%A05678', '１２３４%E3%80%80５６７８', '1234+5678).', '1234%205678%3E'].map(
      (typed) => [typed, '1234 5678'],
    ),
    ...['7', '007', '7.', '7%22', '7%20', '７', '7%26step=1'].map((typed) => [typed, 7]),
    ['4294967295', 4_294_967_295],
    ['4294967296', '4294967296'],
    ['3D-104', '3d-104'],
    ['O%E2%80%99Brien', "o'brien"],
    ['Jose%CC%81', 'josé'],
    ['Jane.Doe@example.edu', 'jane.doe@example.edu'],
    ['R%26D%231', 'r&d#1'],
    ['%3Cb%3Ex', '<b>x'],
  ])('reads %j as %j', (typed, seed) => {
    for (const base of ['', PAGE_URL]) expect(seedIn(`${base}${LINK}${typed}&present`)).toBe(seed);
    expect(seedIn(`${LINK}${typed}`)).toBe(seed);
  });

  it('has spaces between words only in a fragment that stands alone', () => {
    expect(seedIn(`${LINK}Jane Doe`)).toBe('jane doe');
    expect(seedIn(`Try ${PAGE_URL}${LINK}7 before Friday`)).toBe(7);
  });

  it.each(['1234 5678', 'r&d #1 = 50%25?x', '<b>"a"|[b]\\n', '李 雷', '👍🏽', 'a:~:b&present'])(
    'survives forwarding as %j',
    (seed) => {
      expect(parseSeed(seed)).toEqual({ ok: true, value: seed });
      const link = PAGE_URL + problemLink('practice-vdl', { ...BLANK_ADDRESS, seed });
      for (const [name, transform] of Object.entries(TRANSFORMS))
        expect(seedIn(transform(link, 0.3)), name).toBe(seed);
    },
  );

  it('fits in a link with its run, at the greatest length', async () => {
    const seed = '🙂'.repeat(MAX_SEED_CHARACTERS);
    const { app } = await createTestApp({ hash: `${LINK}${seed}&task=vdl2&step=1` });
    const { hash } = new URL(app.links.currentLink({ needsRun: true }));
    const opened = await createTestApp({ hash });
    expect(opened.app.practice.current()).toMatchObject({ seed, task: 'vdl2', step: 1 });
    expect(parseSeed(`${repeatSeed(seed, 12)}`).ok).toBe(true);
  });
});

// Teachers set these seeds as homework. The numbers are the standard test vectors of FNV-1a.
it('keeps the numbers of text seeds', () => {
  expect(['a', 'foobar', 7].map(seedNumber)).toEqual([0xe40c292c, 0xbf9cf968, 7]);
});

it.each(tasksOf('practice-vdl'))('sets the task %s for any seed', (task) => {
  for (const seed of ['jane', '1234 5678', 1, 8].map(seedNumber)) {
    const { prompt, facts, solution, run } = createProblem('practice-vdl', seed, task);
    expect(prompt.headline).toContain(TASKS[task].point);
    expect(run.scenario.config.groups > 1).toBe(TASKS[task].hasTwoGroups);
    expect(SOLVERS['practice-vdl']([prompt.headline, ...facts].join('\n'))).toBe(solution);
  }
});

it('keeps the task for the next problem, and otherwise lets the last digit choose it', async () => {
  const { app } = await createTestApp({ hash: `${LINK}7&task=scl` });
  app.practice.tryAnother();
  expect(app.links.currentLink()).toMatch(/seed=8&task=scl$/);
  expect([1, 3, 7, 8, 10].map(defaultTask)).toEqual(['scl', 'vcl', 'vdl', 'vcl2', 'vdl2']);
});
