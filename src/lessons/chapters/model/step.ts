/**
 * The data model of the chapters. A `Chapter` answers one question in a sequence of steps. Each
 * `ChapterStep` applies an action to a run, plays until a condition holds, and explains the outcome
 * using values from that run.
 *
 * `simulate-chapter.ts` runs a chapter headlessly, `step-range.ts` looks up where each step starts
 * and ends, `placeholders.ts` fills in the values, and `step-ref.ts` identifies steps in links.
 */

import type { ClusterOptions } from '../../../analysis/cluster/options.ts';
import type { LessonAction } from '../../../scenario/acts/lesson-action.ts';
import type { PositionedRun } from '../../../scenario/preset-run.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Claim } from '../../../text/caption.ts';
import type { Subject } from '../../../text/subject.ts';
import type { NotePattern, StepCondition } from '../conditions/condition.ts';

/** The workbench views that a step can display in place of the cluster picture. */
export type StepView = 'compare';

/**
 * A multiple-choice question with one correct choice. The feedback for a wrong choice explains why
 * it might seem right.
 */
export interface PredictionQuiz {
  readonly question: string;
  /** What the question takes for granted. */
  readonly claim?: Claim;
  readonly choices: readonly {
    readonly text: string;
    readonly feedback: string;
    readonly correct?: true;
  }[];
}

interface QuizTable<Choice extends string> extends Omit<PredictionQuiz, 'choices'> {
  /** Each choice with its feedback. Links store a choice's position, so no key may be an integer. */
  readonly choices: Readonly<Record<Choice, string>>;
  readonly answer: NoInfer<Choice>;
}

export function quiz<Choice extends string>({ choices, answer, ...rest }: QuizTable<Choice>) {
  const listed = Object.entries<string>(choices).map(([text, feedback]) => ({
    text,
    feedback,
    ...(text === answer && { correct: true as const }),
  }));
  return { ...rest, choices: listed };
}

/** One screen of a step. */
export interface StepText {
  /** One short sentence. */
  readonly headline: string;
  /** A line or two. */
  readonly detail: string;
  /** Every step that shows the cluster has one. The introduction's stays during the prediction. */
  readonly subject?: Subject;
  /** Further detail and the sources, which the reader opens with a click. */
  readonly more?: string;
  /** What this screen says about the moment or the picture, beyond the step's own `claims`. */
  readonly claim?: Claim;
}

/** A value taken from the run and substituted for `{name}` in a step's text. */
export type TextPlaceholder =
  | { readonly of: NotePattern; readonly count: true }
  /** The time from the first note that matches `from` to the last note that matches `to`. */
  | { readonly from: NotePattern; readonly to: NotePattern }
  | {
      readonly of: NotePattern;
      /**
       * Whether to read `field` from the first or the last matching note since the step began.
       * Defaults to the last.
       */
      readonly which?: 'first' | 'last';
      readonly field: string;
      readonly as: 'duration' | 'number' | 'name';
    }
  /**
   * A quantile of the durations in `field` across the matching notes. `rank` is from 0 to 1, so 0.5
   * is the median.
   */
  | { readonly of: NotePattern; readonly rank: number; readonly field: string };

/**
 * One step of a chapter, which teaches one idea. Its text marks glossary terms as [[word]] or
 * [[words|term]], and values from the run as {name}.
 */
export interface ChapterStep {
  /** A lowercase ID, unique within the chapter. Links name it: see `released/restore.ts`. */
  readonly id: string;
  readonly title: string;
  /** The text shown before the action. */
  readonly intro: StepText;
  readonly view?: StepView;
  /** The protection group that the picture follows. The default is the one that the status is about. */
  readonly group?: number;
  /** What the cluster picture opens, labels or hides. It may depend on the moment shown. */
  readonly picture?: ClusterOptions | ((view: ClusterView) => ClusterOptions);
  /** Where the step starts. Defaults to where the previous step ended. */
  readonly opening?: PositionedRun;
  readonly prediction?: PredictionQuiz;
  readonly action: LessonAction;
  /** A pause on the way to the outcome, at the first matching note. `label` names the button that goes on. */
  readonly midpoint?: { readonly at: NotePattern; readonly text: StepText; readonly label: string };
  /** When the step is complete. Without it, time stands still and the outcome follows the introduction. */
  readonly until?: StepCondition;
  /** True if the action is a SELECT. The picture follows it, and plays on until the client has its result. */
  readonly showsResult?: true;
  /** The explanation shown once the step is complete. */
  readonly outcome: StepText;
  readonly placeholders?: Readonly<Record<string, TextPlaceholder>>;
  /**
   * The claims that the step's text makes about the run. Tests check that each one holds at the end
   * of the step.
   */
  readonly claims: readonly StepCondition[];
  readonly presenterNotes: string;
}

/** Gives each step the settings that its chapter shares, unless the step has its own. */
export const stepsWith = (
  shared: Pick<ChapterStep, 'group' | 'picture' | 'view'>,
  [first, ...rest]: Chapter['steps'],
): Chapter['steps'] => [{ ...shared, ...first }, ...rest.map((step) => ({ ...shared, ...step }))];

/** A question, and the sequence of steps that answers it. */
export interface Chapter {
  /** An ID such as `s05`. It appears in links, so it must never change. */
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  /** The question that the chapter answers. */
  readonly question: string;
  /** A moment that shows the chapter's topic, such as a fault or a write in progress. */
  readonly opening: PositionedRun;
  readonly steps: readonly [ChapterStep, ...ChapterStep[]];
  /** The IDs of the entries in `MISCONCEPTIONS` that the chapter corrects. */
  readonly corrections: readonly string[];
}
