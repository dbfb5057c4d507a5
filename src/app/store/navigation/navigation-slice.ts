import { createActor } from 'xstate';
import type { QuestionScreenName } from '../../../lessons/questions/names.ts';
import { deepEqual } from '../../../scenario/json-values.ts';
import type { StorySlice } from '../story.ts';
import type { UiSlice } from '../ui-state.ts';
import type { ViewTab } from '../views.ts';
import {
  type NavigationEvent,
  type NavigationSnapshot,
  navigationMachine,
  screenOf,
} from './navigation-machine.ts';
import { isSimpleScreen, type LinkProblem, type Screen } from './screen.ts';

/** A read-only copy of the navigation machine's state, for components to select from. */
interface NavigationState {
  /** The same object for as long as the screen stays the same. */
  readonly screen: Screen;
  /** True if the landing page is shown instead of the workbench. */
  readonly isLanding: boolean;
  /** The question that the landing page shows, or would return to. */
  readonly question: QuestionScreenName;
  /** True if a chapter or a puzzle has replaced the question's run. */
  readonly isQuestionSuspended: boolean;
  readonly tab: ViewTab;
  readonly linkProblem: LinkProblem | null;
}

/** The course covers the screen without replacing it. Every other action sends an event to the navigation machine. */
export interface NavigationSlice extends NavigationState {
  /** Null while the course is closed. Otherwise its expanded rows, as `expanded-rows.ts` encodes them. */
  readonly course: string | null;
  openCourse(expanded?: string): void;
  closeCourse(): void;
  navigate(event: NavigationEvent): void;
  /** Call this before loading a screen. The returned function is false once the user has moved on. */
  beginLoad(): () => boolean;
  setLanding(on: boolean): void;
  setTab(tab: ViewTab): void;
  /** Kill mode needs clickable nodes, so turning it on also shows the cluster diagram. */
  setKillMode(on: boolean): void;
}

type State = NavigationSlice & UiSlice & StorySlice;

function mirror(snapshot: NavigationSnapshot, previous?: Screen): NavigationState {
  const screen = screenOf(snapshot);
  const { question, isQuestionSuspended } = snapshot.context;
  return {
    screen: previous && deepEqual(previous, screen) ? previous : screen,
    isLanding: isSimpleScreen(screen),
    question,
    isQuestionSuspended,
    tab: 'view' in screen ? screen.view : 'cluster',
    linkProblem: screen.kind === 'linkProblem' ? screen.problem : null,
  };
}

/** Returns the state that belongs to one screen, and so must change together with it. */
function screenState(
  { screen, tab }: NavigationState,
  before: State,
  isLink: boolean,
): Partial<State> {
  const id = screen.kind === 'puzzle' ? screen.id : null;
  const freshPuzzle = id === null ? null : { id, hintsShown: 0 };
  return {
    story: screen.kind === 'chapter' && !isLink ? before.story : null,
    puzzle: before.puzzle?.id === id ? before.puzzle : freshPuzzle,
    ...(tab !== before.tab && { selectionBeforeLab: tab === 'lab' ? before.selection : null }),
  };
}

export function navigationSlice(
  set: (change: Partial<State>) => void,
  get: () => State,
): NavigationSlice {
  const actor = createActor(navigationMachine).start();
  const requestId = (): number => actor.getSnapshot().context.requestId;
  const navigate = (event: NavigationEvent): void => {
    actor.send(event);
    const next = mirror(actor.getSnapshot(), get().screen);
    set({ ...next, course: null, ...screenState(next, get(), event.type === 'OPEN') });
  };
  const setCourse = (course: string | null): void => {
    // Like a change of screen, this supersedes a screen that is still loading.
    actor.send({ type: 'LOAD' });
    set({ course });
  };
  return {
    ...mirror(actor.getSnapshot()),
    course: null,
    openCourse: (expanded = 'course') => {
      // An invalid link's address could not record that the course is open.
      if (get().linkProblem) navigate({ type: 'SHOW_SIMPLE' });
      setCourse(expanded);
    },
    closeCourse: () => setCourse(null),
    navigate,
    beginLoad: () => {
      actor.send({ type: 'LOAD' });
      const id = requestId();
      return () => requestId() === id;
    },
    setLanding: (on) => navigate({ type: on ? 'SHOW_SIMPLE' : 'SHOW_TOOLS' }),
    setTab: (view) => navigate({ type: 'SHOW_VIEW', view }),
    setKillMode: (killMode) => {
      if (killMode) navigate({ type: 'SHOW_VIEW', view: 'cluster' });
      set(killMode ? { killMode, asTable: false } : { killMode });
    },
  };
}
