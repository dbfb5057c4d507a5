import type { PracticeName } from '../../lessons/names.ts';
import { type Task, tasksOf } from '../../lessons/practice/tasks.ts';
import { widenDelimiters } from '../../scenario/links/extract-links.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { parseSeed, type Seed } from './seed.ts';

/** All of a practice screen's state, apart from its kind. The problem and the verdict follow from it. */
export interface PracticeAddress {
  /** Null leaves the seed to the screen or, in a tour, to the student. */
  readonly seed: Seed | null;
  /** Null leaves the task to the seed. */
  readonly task: Task | null;
  readonly answer: string | null;
  /** The step of “Show me”, from 1, or 0 outside it. */
  readonly step: number;
}

export const BLANK_ADDRESS: PracticeAddress = { seed: null, task: null, answer: null, step: 0 };

function parseTask(name: PracticeName, text: string | undefined): Result<Task | null> {
  const tasks = tasksOf(name);
  const task = tasks.find((each) => each === text) ?? null;
  if (task || text === undefined) return ok(task);
  const hint = tasks.length > 0 ? `Use one of ${tasks.join(', ')}.` : 'It always asks the same.';
  return err(`This kind of problem has no task ${quoteValue(text)}. ${hint}`);
}

/** Parses parameters such as "&seed=7&answer=1006". */
export function parsePracticeAddress(name: PracticeName, text: string): Result<PracticeAddress> {
  const parameters = Object.fromEntries(new URLSearchParams(text));
  const { seed: seedText, task: taskText, answer = null, step = '0' } = parameters;
  const task = parseTask(name, taskText);
  if (!task.ok) return task;
  if (seedText === undefined)
    return answer === null
      ? ok({ ...BLANK_ADDRESS, task: task.value })
      : err('This link has an answer, but no seed to say which problem it answers.');
  const seed = parseSeed(seedText);
  if (!seed.ok) return seed;
  if (!/^\d{1,9}$/.test(step)) return err(`The solution has no step ${quoteValue(step)}.`);
  return ok({ seed: seed.value, task: task.value, answer, step: Number(step) });
}

const formatSeed = (seed: Seed): string =>
  widenDelimiters(`${seed}`).replaceAll('%', '％').replaceAll(' ', '+');

/** Formats the values that are not null, as in "&seed=7&step=2". */
export const formatParameters = (values: Readonly<Record<string, unknown>>): string =>
  Object.entries(values)
    .map(([name, value]) => (value === null ? '' : `&${name}=${value}`))
    .join('');

/** Characters outside ASCII are not escaped, so that the longest address fits in a link's key. */
export function formatPracticeAddress({ seed, task, answer, step }: PracticeAddress): string {
  return formatParameters({
    seed: seed === null ? null : formatSeed(seed),
    task,
    answer,
    step: step || null,
  });
}
