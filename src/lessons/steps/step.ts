import type { LessonAction } from '../../scenario/acts/lesson-action.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { NotePattern, StoryCondition } from '../conditions/condition.ts';

/** The views of the page, as a step asks for them. */
type StoryView = 'cluster' | 'log' | 'spacetime' | 'fleet' | 'metrics' | 'compare';

/** Something in the picture of the cluster, as links name it: `node:B2`, `group:0`, `instance:R1`. */
type EntityKey = `${'node' | 'instance' | 'segment' | 'group' | 'zone'}:${string}`;

/** One choice is right; what is said of the others tells why somebody could think so. */
export interface PredictionQuiz {
  readonly question: string;
  readonly choices: readonly {
    readonly text: string;
    readonly feedback: string;
    readonly correct?: true;
  }[];
}

/** What a step asks the user to do. "Show me" does it for them. */
interface StepAction extends LessonAction {
  /** What is selected, or shown, for a step about looking. */
  readonly selects?: readonly (EntityKey | `record:${string}`)[];
  /** Whether the run plays on until the condition holds; otherwise it stands. */
  readonly autoplay: boolean;
}

/** Something the run tells, put into a sentence where `{name}` stands. */
export type TextPlaceholder =
  | { readonly of: NotePattern; readonly count: true }
  /** How long it took from the first of one fact to the last of another. */
  | { readonly from: NotePattern; readonly to: NotePattern }
  | {
      readonly of: NotePattern;
      /** A field of the first or the last such note since the step began. */
      readonly which?: 'first' | 'last';
      readonly field: string;
      readonly as: 'duration' | 'number' | 'name';
    }
  /** Of the durations that such notes tell, the one at this rank, from 0 to 1: 0.5 is the median. */
  | { readonly of: NotePattern; readonly rank: number; readonly field: string };

/**
 * One thing to understand. Prose marks words of the glossary as [[word]] or [[words|term]], and figures
 * of the run as {name}.
 */
export interface StoryStep {
  /** Unique in its chapter, in lower case. Part of links: never changed. */
  readonly id: string;
  readonly title: string;
  /** At most 75 words. */
  readonly intro: string;
  readonly view: StoryView;
  /** What the step is about: pointed out on the stage. */
  readonly focus: readonly EntityKey[];
  /** Where it starts; otherwise where the step before ended. */
  readonly opening?: PositionedRun;
  readonly prediction?: PredictionQuiz;
  readonly action: StepAction;
  readonly until: StoryCondition;
  /** Said when the reader has been at it for a while. */
  readonly hint: string;
  /** What has happened, once it has. At most 75 words. */
  readonly outcome: string;
  readonly placeholders?: Readonly<Record<string, TextPlaceholder>>;
  /** What the words above claim of the run, each of which tests hold at the end of the step. */
  readonly claims: readonly StoryCondition[];
  /** For who presents it. */
  readonly presenterNotes: string;
}

/** A question, and the steps that answer it in runs which follow one another. */
export interface Chapter {
  /** `s05`: part of links, never changed. */
  readonly id: string;
  readonly title: string;
  readonly minutes: number;
  /** The question the chapter answers. */
  readonly question: string;
  readonly opening: PositionedRun;
  readonly steps: readonly [StoryStep, ...StoryStep[]];
  /** Numbers of corrections that it shows. */
  readonly corrections: readonly string[];
}
