import type { Attempt } from '../../app/practice/practice-controller.ts';
import { includesChoice, isSoundAnswer } from '../../lessons/practice/problem.ts';
import { formatList } from '../../text/format.ts';

function describeAnswer({ problem, answer }: Attempt): string | null {
  if (answer === null) return null;
  const chosen = formatList(problem.choices.filter((choice) => includesChoice(answer, choice)));
  const right = answer === problem.solution ? 'right' : 'also right';
  return `Your answer: ${chosen || 'none'} (${isSoundAnswer(problem, answer) ? right : 'wrong'})`;
}

/** Returns the screen's text, and whether the problem is still open. */
export function practiceContent(attempt: Attempt) {
  const { problem, answer, step } = attempt;
  const { headline, detail } =
    problem.steps[step - 1] ?? (answer === null ? problem.prompt : problem.judge(answer));
  return {
    headline,
    detail,
    verdict: describeAnswer(attempt),
    isAsking: answer === null && step === 0,
  };
}

export interface AttemptProps {
  readonly attempt: Attempt;
}
