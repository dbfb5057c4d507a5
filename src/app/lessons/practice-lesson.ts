import { isPracticeName } from '../../lessons/names.ts';
import { parseAnswer } from '../../lessons/practice/problem.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import { assert } from '../../sim/engine/assert.ts';
import { ok } from '../../sim/engine/result.ts';
import {
  BLANK_ADDRESS,
  formatPracticeAddress,
  parsePracticeAddress,
} from '../practice/practice-address.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';
import { formatRoute } from '../url/route.ts';
import { showLinkProblem } from '../url/show-run.ts';
import type { Lesson, LessonPlace, LessonProgress } from './lesson.ts';
import { showLinkedPage } from './lesson.ts';
import type { LessonDeps } from './question-lesson.ts';

/** A practice problem. Its steps are those of “Show me”. */
export class PracticeLesson implements Lesson {
  readonly #deps: LessonDeps;

  constructor(deps: LessonDeps) {
    this.#deps = deps;
  }

  /** A long link's run is ignored, so that editing it cannot change a verdict. */
  async open(route: LessonRoute): Promise<ShowRoute> {
    const { questions, practice, store } = this.#deps;
    const name = route.screen.lesson;
    assert(isPracticeName(name), 'the route names a kind of practice');
    if ((await questions.load(name)) === undefined) return null;
    const isLong = route.kind === 'run';
    const address = isLong
      ? parsePracticeAddress(name, `${route.ui['problem'] ?? ''}`)
      : ok(route.practice ?? BLANK_ADDRESS);
    const attempt = address.ok ? practice.resolve(name, address.value) : address;
    if (!attempt.ok) return () => showLinkProblem(attempt.problem, formatRoute(route), this.#deps);
    return () => {
      practice.open(attempt.value);
      showLinkedPage(route, store);
    };
  }

  leave = (): void => this.#deps.practice.close();

  owns = (run: Run): boolean => (this.#deps.practice.current()?.problem.run ?? run) === run;

  next = (): boolean => this.#deps.practice.step(1);

  previous = (): boolean => this.#deps.practice.step(-1);

  choose(index: number): boolean {
    const { practice } = this.#deps;
    const problem = this.progress() === 'asking' ? practice.current()?.problem : undefined;
    const choice = problem?.isMultiple ? undefined : problem?.choices[index];
    const answer = problem && choice !== undefined ? parseAnswer(problem, choice) : null;
    if (answer !== null) practice.answer(answer);
    return answer !== null;
  }

  progress(): LessonProgress {
    const attempt = this.#deps.practice.current();
    if (!attempt) return 'finished';
    if (attempt.step === 0) return attempt.answer === null ? 'asking' : 'finished';
    return attempt.step < attempt.problem.steps.length ? 'under way' : 'finished';
  }

  place(): LessonPlace | null {
    const attempt = this.#deps.practice.current();
    if (!attempt) return null;
    const { step, problem } = attempt;
    const isAsking = this.progress() === 'asking';
    const label = step === 0 ? 'Show me' : 'Next step';
    return {
      steps: ['Problem', 'Solution'],
      index: isAsking ? 0 : 1,
      nextLabel: step < problem.steps.length ? label : null,
      reveals: isAsking,
      canGoBack: step > 0,
    };
  }

  linkKeys(): LinkUiSettings {
    const attempt = this.#deps.practice.current();
    return attempt ? { problem: formatPracticeAddress(attempt) } : {};
  }
}
