/**
 * Practice problems that the engine sets and grades. A seed scripts a run (`script.ts`), the run is
 * simulated (`recording.ts`), and the solution is read from what the cluster did. Each kind of
 * problem has a file of its own, listed in `problems.ts`.
 *
 * A published seed must keep its problem, so a script's acts and random draws can never change.
 */
import type { ClusterModel } from '../../analysis/cluster/model.ts';
import type { ClusterSource } from '../../analysis/cluster/options.ts';
import type { EditedLog, Segment } from '../../analysis/edited-log/edited-log.ts';
import type { Run } from '../../scenario/run.ts';
import type { Micros } from '../../sim/engine/time.ts';

export interface Caption {
  readonly headline: string;
  readonly detail: string;
}

/** One step of “Show me”. It plays from `fromUs`, if that is set, and stays at `toUs`. */
export interface SolutionStep extends Caption {
  readonly fromUs?: Micros;
  /** Playback skips from here to `toUs`. */
  readonly idleFromUs?: Micros;
  readonly toUs: Micros;
}

/** What the picture shows. Without an answer or a step, it must not reveal the solution. */
export interface ProblemScene {
  readonly answer: string | null;
  /** The current step of “Show me”, or null. */
  readonly step: SolutionStep | null;
  readonly source: ClusterSource;
}

export interface Problem {
  readonly run: Run;
  /** The cluster at the moment that poses the problem. */
  readonly posed: ClusterSource;
  readonly prompt: Caption;
  /** What the picture shows, as sentences for screen readers. */
  readonly facts: readonly string[];
  /** A problem about logs can be opened for editing. */
  readonly editable?: {
    readonly log: EditedLog;
    readonly silent: readonly Segment[] | null;
    readonly asked: 'VCL' | 'VDL';
  };
  readonly rule: string;
  /** The labels of the choices. An answer spells them in lowercase. */
  readonly choices: readonly string[];
  /** True if an answer is any subset of the choices. */
  readonly isMultiple: boolean;
  readonly solution: string;
  /** The answers that another sound rule gives. They count as right. */
  readonly otherAnswers: readonly string[];
  readonly steps: readonly SolutionStep[];
  /** Confirms a sound answer, or names the likely mistake behind any other. */
  judge(answer: string): Caption;
  modelOf(scene: ProblemScene): ClusterModel;
}

export const isSoundAnswer = (
  { solution, otherAnswers }: Pick<Problem, 'solution' | 'otherAnswers'>,
  answer: string | null,
): boolean => answer !== null && (answer === solution || otherAnswers.includes(answer));

/** Returns an answer as it appears in a URL, such as "1006", "t1-t2" or "none". */
export const formatAnswer = (chosen: readonly string[]): string =>
  chosen.join('-').toLowerCase() || 'none';

export const includesChoice = (answer: string, choice: string): boolean =>
  answer.split('-').includes(choice.toLowerCase());

/** Returns the answer with its choices in display order, or null if the problem does not offer it. */
export function parseAnswer({ choices, isMultiple }: Problem, text: string): string | null {
  if (isMultiple && text === formatAnswer([])) return text;
  const chosen = choices.filter((choice) => includesChoice(text, choice));
  const isOffered = chosen.length === text.split('-').length && (isMultiple || chosen.length === 1);
  return isOffered ? formatAnswer(chosen) : null;
}
