/**
 * The model behind the course's questions, such as "Where is my row?". A
 * `Question` supplies a run to open, a caption for each moment of that run, and a renderer. A
 * caption can offer a `QuestionAction`, which applies acts and then plays the run until a
 * `PauseCondition` is met.
 *
 * Each has a folder in `story/` or `questions/`, which `course/load.ts` imports on demand. The other
 * files here are shared captions, acts, and renderers. `adapters/` presents chapters, puzzles and
 * incidents as questions, so that one player runs them all.
 */

import type { Opened } from '../../analysis/cluster/options.ts';
import type { PageReadLifecycle } from '../../analysis/requests/read/page-read-lifecycle.ts';
import type { WriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import type {
  DiagramPicture,
  DiagramRenderer,
} from '../../graphics/scene/lesson-diagrams/diagram.ts';
import type { LessonAction } from '../../scenario/acts/lesson-action.ts';
import type { PositionedRun as RunOpening } from '../../scenario/preset-run.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { ActionLine, Caption } from '../../text/caption.ts';
import type { TextPiece } from '../../text/terms.ts';
import type { StepView } from '../chapters/model/step.ts';
import type { StepName } from '../chapters/model/step-ref.ts';
import type { TermKey } from '../glossary/glossary.ts';
import type { LessonName } from '../names.ts';

export interface PauseCondition {
  /** Called with each new event, in order. Returns true to pause at that event. */
  readonly matches: (event: AuroraEvent) => boolean;
  /** Takes the place of `matches` in a look-ahead on a copy of the world. See `statefulMatcher`. */
  readonly matcherFor?: (fork: World) => PauseCondition['matches'];
  /** Playback pauses after this much simulated time even if no event matches. */
  readonly timeoutUs: Micros;
  /**
   * How long playback continues after the match, so that messages sent by the event are visible in
   * flight.
   */
  readonly lingerUs?: Micros;
  /** Playback rate in simulated microseconds per real second. Defaults to the question's rate. */
  readonly rateUs?: Micros;
  /**
   * Once this condition is met, playback continues until `next` is met, at the playback rate of
   * `next`.
   */
  readonly next?: PauseCondition;
  /** Set if the picture moves while the run has no events, so that time must not be skipped. */
  readonly playsIdleTime?: true;
  /** The time at which the whole chain ends, if it is known. A skip and reduced motion seek straight there. */
  readonly endUs?: Micros;
}

/** The run that a question opens, with its starting position and playback rate. */
export interface QuestionOpening extends RunOpening {
  readonly rateUs: Micros;
  /** If set, the run plays automatically until this condition is met. Otherwise it opens paused. */
  readonly until?: PauseCondition;
  /** If true, the run plays until the reader acts. */
  readonly isLive?: boolean;
  /** The positions of the question's sliders, or the fixes or endings that have been tried. */
  readonly sliderSteps?: readonly number[];
}

/** The action behind a question's button. It applies acts, opens another run, or only advances time. */
export interface QuestionAction extends LessonAction {
  /** Set if the action shows what the reader is invited to work out. Its button is less prominent. */
  readonly reveals?: true;
  /** Returns from a zoomed-in or zoomed-out view to the question's own picture. */
  readonly resetsZoom?: true;
  readonly opensRun?: QuestionOpening;
  /** Opens this run as a new start of the question, with no sliders set and no step to return to. */
  readonly startsOver?: QuestionOpening;
  /** Opens another lesson from its start. */
  readonly opensLesson?: LessonName;
  /** Changes the question's slider steps, after opening the lesson if there is one. */
  readonly sliderSteps?: readonly number[];
  /** A long task that simulates a copy of the run. The playhead moves only if it returns a position. */
  readonly looksAhead?: () => Generator<void, Position | null, void>;
  readonly until?: PauseCondition;
  /**
   * Replaces the caption while the action plays. The default is the label. An explanation therefore
   * needs a pause of its own, or a place in another caption's `leadIn`.
   */
  readonly line?: ActionLine;
  /** Once `until` is met, the same press goes on with the action of the caption there. */
  readonly continues?: boolean;
}

/** One of several actions of equal rank. */
export interface QuestionOption extends QuestionAction {
  /** True if the reader has already seen its result. */
  readonly isDone?: boolean;
}

export interface QuestionMoves {
  /** What a click on a machine can do. The slider with the index `slider` stores the choice. */
  readonly tools: readonly string[];
  readonly selectedIndex: number;
  readonly slider: number;
  readonly actions: readonly QuestionAction[];
}

/** A slider shown with a caption. */
export interface QuestionInput {
  readonly label: string;
  readonly steps: readonly string[];
  readonly selectedIndex: number;
}

export interface CaptionText extends Caption {
  /** Paragraphs of further detail and sources, shown on request. */
  readonly more?: readonly string[];
  /** The entry of `Question.steps` that the bar marks. A lead-in defaults to its caption's. */
  readonly step?: string;
}

/** The text and controls that a question shows for one moment of its run. */
export interface QuestionCaption extends CaptionText {
  /** Other explanations of the same moment, which the reader steps through first. */
  readonly leadIn?: readonly CaptionText[];
  readonly action?: QuestionAction | undefined;
  /**
   * Returns the action to take in place of the reader's act in the picture, if the caption invites that
   * act. Without it, only the last act of `action` counts as invited.
   */
  readonly actionFor?: (act: Act) => QuestionAction | undefined;
  /** A row of buttons in place of the main one. `action`, if set, is the one that Forward takes. */
  readonly options?: readonly QuestionOption[];
  /** Less prominent actions, such as asking for a hint. */
  readonly otherActions?: readonly QuestionAction[];
  readonly inputs?: readonly QuestionInput[];
  readonly moves?: QuestionMoves;
  /** The assumptions and sources behind the caption's numbers, shown on request. */
  readonly assumptions?: string;
  /**
   * True if this caption answers the question. The question is then marked as seen, and the next
   * button is highlighted.
   */
  readonly isAnswered?: boolean;
  /** True while the real caption awaits a background task. The main button does nothing until then. */
  readonly isPending?: true;
  /** True if the cluster will make progress by itself once time advances. */
  readonly isWaiting?: boolean;
}

/** The state of a run at one simulated instant, as passed to captions and renderers. */
export interface QuestionMoment {
  readonly run: Run;
  readonly position: Position;
  /** Set while the player is on its way to a distant position. */
  readonly seeksTo?: Position | undefined;
  readonly view: ClusterView;
  /** The most recently written protection group. */
  readonly group: GroupView;
  readonly write: WriteLifecycle | null;
  /** True until the reader has made the first prediction. The picture must not give the answer away. */
  readonly isPredicting?: boolean;
  /** The number of lead-ins that the reader has passed. Infinity stands for all of them. */
  readonly leadInIndex?: number;
  readonly page: PageReadLifecycle | null;
  /** The machine that the reader has opened. Null if the reader has closed the question's own. */
  readonly opened?: Opened | null | undefined;
  /** The number of acknowledged commits that the current writer's recovery did not find. */
  readonly lostCommitCount: number;
  /** The word that the reader has chosen on the first screen. */
  readonly word?: string;
  /** The selected step index of each slider. */
  readonly sliderSteps: readonly number[];
  eventsNewestFirst(): Iterable<AuroraEvent>;
  /** Returns the events from one position to another, both included, oldest first. */
  eventsBetween(from: Position, to: Position): readonly AuroraEvent[];
  /** Returns the IDs of the invariants that the checker has found violated. It lags behind the playhead. */
  violatedInvariants(): readonly string[];
  /**
   * Runs a long task, and returns undefined until it has finished. It starts again when `inputs`
   * change, which default to the run and the position.
   */
  computeInBackground<T>(
    start: () => Generator<void, T, void>,
    inputs?: readonly unknown[],
  ): T | undefined;
  /** Calls `read` with the current simulation state, for data that `view` does not include. */
  inspect<T>(read: (world: World) => T): T;
}

export type QuestionPicture = DiagramPicture;
export type QuestionRenderer = DiagramRenderer<QuestionMoment>;

export type TimedNote = AuroraNote & { readonly timeUs: Micros };

/** What a question asks before it plays. It stores no right answer: the run supplies that. */
export interface Prediction {
  /** What the reader needs in order to understand the prompt. */
  readonly leadIn?: readonly CaptionText[];
  readonly prompt: CaptionText;
  /** Links store the index of a choice, so the order must not change. */
  readonly choices: readonly string[];
  /**
   * Set if the prompt does not determine the result. `choice` is the choice that says so, and
   * `results` lists the results that can occur.
   */
  readonly depends?: { readonly choice: string; readonly results: readonly string[] };
  /** Says for each choice why it is right, or why it only seems so. */
  readonly explanations?: readonly string[];
  /** The kills and restarts that the question suggests, in order. Any other is the reader's own. */
  readonly plannedActs?: readonly Act[];
  /** True if the result is a state of the cluster, which a restart can end. */
  readonly isTemporary?: true;
  /** Set if `observe` needs no notes, which take long to collect in a busy run. */
  readonly ignoresNotes?: true;
  /** Returns the action that starts the test. Defaults to the caption's action. */
  test?(moment: QuestionMoment): QuestionAction | undefined;
  /**
   * Returns what the run did, as one of the choices if any fits, or null if the run has not decided.
   * `notes` are the run's notes so far, oldest first.
   */
  observe(notes: readonly TimedNote[], moment: QuestionMoment): string | null;
}

/**
 * A second prediction, asked later in the question. At the first step where it is due and the run has
 * no result for it, the reader sees that step's caption, then `leadIn`, then the prompt. A choice runs
 * `test`, or else the caption's action. Its verdict then replaces that of the first prediction.
 */
export interface FollowUp extends Prediction {
  /** True at the step after which to ask. It must be false once the test has started. */
  isDue(moment: QuestionMoment): boolean;
}

/** A step's place in its chapter. A puzzle is a chapter of one step. */
export interface ChapterPlace {
  readonly id: string;
  readonly title: string;
  readonly step: StepName;
  readonly steps: readonly { readonly name: StepName; readonly title: string }[];
  readonly presenterNotes?: string;
}

/** A workbench view that takes the place of the cluster picture. */
interface QuestionView {
  readonly tab: StepView;
  readonly group: number | null;
}

export interface Question {
  /** The names in the step bar. The reader sees them from the start, so none may give an answer away. */
  readonly steps?: readonly string[];
  readonly prediction?: Prediction;
  readonly followUp?: FollowUp;
  /** If set, the reader steps through the question even though it asks for no prediction. */
  readonly isGuided?: true;
  /** If set, the wheel and a pinch do not replace the picture with another zoom level. */
  readonly hasFixedZoom?: true;
  readonly chapter?: ChapterPlace;
  /** Says that the run breaks one of Aurora's rules on purpose. It stays above every headline. */
  warning?(run: Run): string | undefined;
  readonly view?: QuestionView;
  /** Finds the glossary terms in a caption, for a question that has more than the usual ones. */
  readonly splitAtTerms?: (text: string, seen: Set<string>) => readonly TextPiece<TermKey>[];
  /**
   * Returns the run to open, or null to stay in the current run. Some questions have several
   * openings. If `run` is given, they return the opening that `run` started from. Otherwise, an
   * opening that has already written the reader's word uses `word`.
   */
  opening(run?: Run, word?: string): QuestionOpening | null;
  /** Replaces the usual playback after a click in the picture, if defined. With null, time stands still. */
  pauseAfter?(act: Act): PauseCondition | null | undefined;
  /** Returns the line for a click that no action covers. `moment` precedes the act. The default is its title. */
  lineAfter?(act: Act, moment: QuestionMoment): ActionLine | undefined;
  /** Returns the run to show when the reader moves the picture's slider to `value`. */
  dragTo?(moment: QuestionMoment, value: number): QuestionOpening;
  /** Set if the caption's only slider chooses among runs. Any of them tests the prediction. */
  slideTo?(moment: QuestionMoment, step: number): QuestionOpening;
  /** Returns the reader's word if `run` has written it. */
  wordIn?(run: Run): string | undefined;
  /** Lets a link hold the result of a `looksAhead` action, as the position from which to repeat it. */
  readonly lookahead?: {
    /** Returns null unless the caption shows a result that the run so far does not. */
    shownFrom(moment: QuestionMoment): Position | null;
    start(moment: QuestionMoment): Generator<void, Position | null, void>;
  };
  /** For a run that takes seconds to simulate. The app does this work while the reader is at earlier steps. */
  readonly preparation?: {
    /** The time of the last step. */
    readonly endUs: Micros;
    /** Fills the caches of what the picture and the captions compute in the background. */
    fillCaches(run: Run): Generator<void, void, void>;
    /** Returns the runs that the reader can switch to. Each of them gives the same objects. */
    variantsOf(run: Run): readonly Run[];
  };
  /** False if the question cannot show `run`. Without this method, it can show any run. */
  owns?(run: Run): boolean;
  /**
   * Returns the caption for `moment`, or null to fall back to the generic cluster caption. A link
   * can open in the middle of an action. In the story, that moment's caption must lead on to the
   * same step as the action.
   */
  caption(moment: QuestionMoment): QuestionCaption | null;
  createRenderer(measure: MeasureText): QuestionRenderer;
}
