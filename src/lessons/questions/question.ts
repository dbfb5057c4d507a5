import type { PageReadLifecycle } from '../../analysis/history/page-read-lifecycle.ts';
import type { WriteLifecycle } from '../../analysis/history/write-lifecycle.ts';
import type { MeasureText, Rect } from '../../graphics/scene/drawing/display-list.ts';
import type { Picture } from '../../graphics/scene/drawing/picture.ts';
import type { LandingDisplayOptions } from '../../graphics/scene/landing/landing-moment.ts';
import type { QuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { LessonAction } from '../../scenario/acts/lesson-action.ts';
import type { PositionedRun as RunOpening } from '../../scenario/preset-run.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** How far time runs by itself. */
export interface PauseCondition {
  /** Hears every event from now on, in order; true for the one at which time stands again. */
  readonly matches: (event: AuroraEvent) => boolean;
  /** It stands again after so much simulated time in any case. */
  readonly timeoutUs: Micros;
  /** It goes on for so long after that: what was sent is on its way then. */
  readonly lingerUs?: Micros;
  /** How much simulated time passes in a second of the screen, if not as much as the question opened with. */
  readonly rateUs?: Micros;
  /** What it then goes on to, at a pace of its own. */
  readonly next?: PauseCondition;
}

/** A run, and where a question begins in it. */
export interface QuestionOpening extends RunOpening {
  readonly rateUs: Micros;
  /** What is to be seen before anybody does anything; without it time stands. */
  readonly until?: PauseCondition;
}

/** The action behind a question's button. It applies acts, opens another run, or only advances time. */
export interface QuestionAction extends LessonAction {
  /** Back from a closer look, or one from farther away, to the question itself. */
  readonly resetsZoom?: true;
  readonly opensRun?: QuestionOpening;
  readonly until?: PauseCondition;
}

/** Something to set or to type. */
export type QuestionInput =
  | {
      readonly kind: 'slider';
      readonly label: string;
      readonly steps: readonly string[];
      readonly selectedIndex: number;
    }
  | {
      readonly kind: 'text';
      readonly label: string;
      /** What stands there before anybody types. */
      readonly example: string;
      /** What is done with what was typed. */
      actionFor(input: string): QuestionAction;
    };

/** What is true of a moment, as the question sees it. */
export interface QuestionCaption {
  /** One sentence, said large. */
  readonly headline: string;
  /** One line of why. */
  readonly detail: string;
  readonly action?: QuestionAction;
  readonly inputs?: readonly QuestionInput[];
  /** What its figures rest on, and where they were published: one press away. */
  readonly assumptions?: string;
  /** Whoever has seen this has the answer: the way on is open. */
  readonly isAnswered?: boolean;
  /** Time alone helps: something will happen by itself. */
  readonly isWaiting?: boolean;
}

/** Everything that is read of one moment of a run. */
export interface QuestionMoment {
  readonly run: Run;
  readonly view: ClusterView;
  /** The protection group written to last. */
  readonly group: GroupView;
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
  /** A committed change that whoever writes now did not find. */
  readonly lostCommitLsn: Lsn | null;
  /** Where each slider stands. */
  readonly sliderSteps: readonly number[];
  /** What has happened, the newest first. */
  eventsNewestFirst(): Iterable<AuroraEvent>;
  /** Reads of the present what the view does not tell. */
  inspect<T>(read: (world: World) => T): T;
}

/** A picture, and where in it things are that other pictures show as well: the camera moves around them. */
export interface QuestionPicture extends Picture {
  readonly boxes: Readonly<Record<string, Rect>>;
}

/** Draws moments; layers that stay the same object are not painted again. */
export type QuestionRenderer = (
  moment: QuestionMoment,
  viewport: QuestionViewport,
  display: LandingDisplayOptions,
) => QuestionPicture;

/** One question: a run, what to do in it, what is true then, and how that looks. */
export interface Question {
  /** Null goes on in the run at hand. `run`: of several runs that it may begin with, the one that this came of. */
  opening(run?: Run): QuestionOpening | null;
  /** Null where the question has nothing of its own to say: then what is true of any cluster is said. */
  caption(moment: QuestionMoment): QuestionCaption | null;
  createRenderer(measure: MeasureText): QuestionRenderer;
}
