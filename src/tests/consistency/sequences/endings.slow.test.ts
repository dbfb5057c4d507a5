/** After any kills, the Forward key alone must lead to a lesson's end, through its remedies if need be. */
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { openLesson } from '../../../app/lessons/lesson.testkit.ts';
import { CHAPTERS } from '../../../lessons/chapters/chapters.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { BREAKABLE_LESSON_NAMES } from '../../../web/questions/steps/reader.testkit.ts';
import { shownStep } from '../../../web/questions/steps/shown-step.ts';

/** Set the `SEEDS` environment variable, for example to 10, to try more. */
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 1) }, (_, i) => i + 1);
const MAX_STEPS = 40;
/** A remedy may be needed once for each kill. */
const MAX_REPEATS = 4;

const QUESTION_LINKS = BREAKABLE_LESSON_NAMES.map((name) => `#q=${name}`);
const STEP_LINKS = CHAPTERS.flatMap(({ id, steps }) => steps.map((step) => `#ch=${id}.${step.id}`));

/** Takes `steps` steps, and then kills the victim of that name, or at that index. */
type Kill = readonly [steps: number, victim: string | number];

function findKill({ hosts, instances, zones }: ClusterView, victim: Kill[1]): Act {
  // Instances are listed twice, because most loops begin with a failover.
  const ids = [...instances, ...hosts, ...instances].map(({ id }) => id);
  const names = [...ids, ...zones.map(({ az }) => az)];
  const target = typeof victim === 'string' ? victim : names[victim % names.length]!;
  const zone = zones.find(({ az }) => az === target);
  return zone ? { op: 'crash-zone', az: zone.az } : { op: 'crash', target };
}

/** Returns the presses that led into a loop, or '' if the lesson ended. */
async function findLoop(link: string, kills: readonly Kill[], reducedMotion: boolean) {
  const { app, press } = await openLesson(link, reducedMotion);
  const { lessons, questions, player } = app;
  const log: string[] = [];
  const forward = async (): Promise<string> => {
    const { headline, detail, action } = shownStep(questions);
    log.push(`${headline} [${action?.label ?? 'Just show me'}]`);
    await press(() => lessons.next());
    await vi.dynamicImportSettled();
    return `${headline} ${detail}`;
  };
  for (const [steps, victim] of kills) {
    for (let k = 0; k < steps && lessons.progress() !== 'finished'; k++) await forward();
    const act = findKill(player.view(), victim);
    log.push(JSON.stringify(act));
    await press(() => questions.guide.act(act));
  }
  const seen: string[] = [];
  while (lessons.progress() !== 'finished') {
    const text = await forward();
    seen.push(text);
    if (seen.length > MAX_STEPS || seen.filter((each) => each === text).length > MAX_REPEATS)
      return log.join('\n');
  }
  return '';
}

const randomKills = fc.array(fc.tuple(fc.nat(3), fc.nat(999)), { minLength: 1, maxLength: 4 });

type Case = readonly [link: string, kills: readonly Kill[], reducedMotion: boolean];

/** Runs every question with and without reduced motion, and every chapter's step in one of the two. */
async function casesOf(seed: number): Promise<readonly Case[]> {
  const links = [...QUESTION_LINKS.flatMap((link) => [link, link]), ...STEP_LINKS];
  const kills = await fc.sample(fc.noBias(randomKills), { seed, numRuns: links.length });
  return links.map((link, i) => [link, kills[i]!, (seed + i) % 2 === 0]);
}

/** Each victim is killed after the same number of steps. */
const ONCE_LOOPED: readonly (readonly [link: string, steps: number, victims: string])[] = [
  ['#q=writer', 0, 'R1 R2'],
  ['#q=page', 1, 'B'],
  ['#ch=s11.ask', 0, 'A'],
  ['#ch=s17.text', 0, 'B2'],
];

it.each([
  ...ONCE_LOOPED.flatMap(([link, steps, victims]) => {
    const kills = victims.split(' ').map((victim): Kill => [steps, victim]);
    return [true, false].map((reducedMotion): Case => [link, kills, reducedMotion]);
  }),
  ...(await Promise.all(SEEDS.map(casesOf))).flat(),
])('%s ends after the kills %j (reduced motion: %s)', async (link, kills, reducedMotion) => {
  expect(await findLoop(link, kills, reducedMotion)).toBe('');
});
