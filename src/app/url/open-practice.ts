import type { PracticeName } from '../../lessons/questions/names.ts';
import { ok } from '../../sim/engine/result.ts';
import { parsePracticeAddress } from '../practice/practice-address.ts';
import type { PracticeController } from '../practice/practice-controller.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import type { AppStore } from '../store/app-store.ts';
import { formatRoute, type Route } from './route.ts';

interface PracticeRouteDeps {
  readonly store: AppStore;
  readonly questions: QuestionController;
  readonly practice: PracticeController;
}

/** Loads a practice route. A long link's run is ignored, so that editing it cannot change a verdict. */
export async function loadPractice(
  name: PracticeName,
  route: Extract<Route, { kind: 'question' | 'run' }>,
  { questions, practice, store }: PracticeRouteDeps,
): Promise<(() => void) | null> {
  if ((await questions.load(name)) === undefined) return null;
  const isLong = route.kind === 'run';
  const address = isLong
    ? parsePracticeAddress(`${route.ui['problem'] ?? ''}`)
    : ok(route.practice ?? null);
  const attempt = address.ok ? practice.resolve(name, address.value) : address;
  if (!attempt.ok) {
    const problem = { message: attempt.problem, raw: formatRoute(route), needsUpdate: false };
    return () => questions.resume({ kind: 'linkProblem', problem }, null);
  }
  return () => {
    const { select, setPresenting, setLinkTitle, openCourse } = store.getState();
    practice.open(attempt.value);
    select(null);
    if (isLong ? route.ui['hall'] : route.isPresenting) setPresenting(true);
    if (!isLong) return;
    setLinkTitle(route.title);
    if (route.course) openCourse(route.course);
  };
}
