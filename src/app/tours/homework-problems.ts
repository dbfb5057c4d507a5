import { isPracticeName, type PracticeName } from '../../lessons/names.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import {
  BLANK_ADDRESS,
  formatPracticeAddress,
  type PracticeAddress,
  parsePracticeAddress,
} from '../practice/practice-address.ts';
import { repeatSeed, type Seed } from '../practice/seed.ts';
import { questionFragment } from '../store/navigation/question-fragment.ts';

interface PracticeProblem {
  readonly name: PracticeName;
  readonly address: PracticeAddress;
}

/** An edited log with its answers hidden. `address` holds its link's parameters. */
interface LogProblem {
  readonly name: 'log';
  readonly address: string;
}

/** A moment of a tour that poses a problem. */
export type HomeworkProblem = (PracticeProblem | LogProblem) & {
  readonly index: number;
  /** The problem's link, with its seed. */
  readonly link: string;
  /** True if the moment's link has no seed, so that the student's applies. */
  readonly isPersonal: boolean;
};

/** Returns the link of a problem as it is posed. */
export const problemLink = (name: PracticeName, { seed, task }: PracticeAddress): string =>
  questionFragment(name) + encodeURI(formatPracticeAddress({ ...BLANK_ADDRESS, seed, task }));

/** Returns the problem that a moment's link poses. A link to an answer or to a solution poses none. */
export function parseProblemLink(link: string): PracticeProblem | null {
  const [, name] = /^#q=([^&]*)/.exec(link) ?? [];
  if (!isPracticeName(name)) return null;
  const parsed = parsePracticeAddress(name, link);
  const isPosed = parsed.ok && parsed.value.answer === null && parsed.value.step === 0;
  return isPosed ? { name, address: parsed.value } : null;
}

function parseLogProblem(link: string): LogProblem | null {
  const [, address = ''] = /^#q=log(&.*)/.exec(link) ?? [];
  const parameters = new URLSearchParams(address);
  return parameters.has('ask') && !parameters.has('answer') ? { name: 'log', address } : null;
}

/** Lists a tour's problems for one student. Personal problems of the same kind all differ. */
export function listProblems({ moments }: Tour, studentSeed: Seed): readonly HomeworkProblem[] {
  const problems: HomeworkProblem[] = [];
  for (const [index, moment] of moments.entries()) {
    const log = parseLogProblem(moment.link);
    if (log) problems.push({ ...log, index, link: moment.link, isPersonal: false });
    const posed = parseProblemLink(moment.link);
    if (!posed) continue;
    const { name, address: linked } = posed;
    const earlier = problems.filter((each) => each.isPersonal && each.name === name);
    const address = { ...linked, seed: linked.seed ?? repeatSeed(studentSeed, earlier.length + 1) };
    const link = problemLink(name, address);
    problems.push({ index, name, address, link, isPersonal: linked.seed === null });
  }
  return problems;
}
