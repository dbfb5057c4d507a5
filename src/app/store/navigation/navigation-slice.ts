import { createActor } from 'xstate';
import { deepEqual } from '../../../base/json-values.ts';
import type { LessonName } from '../../../lessons/names.ts';
import type { SetState } from '../slice.ts';
import { DEFAULT_VIEW_ZOOM, type UiSlice } from '../ui-state.ts';
import type { ViewTab } from '../views.ts';
import {
  type NavigationEvent,
  type NavigationSnapshot,
  navigationMachine,
  screenOf,
} from './navigation-machine.ts';
import { isLessonScreen, type LinkProblem, type Screen } from './screen.ts';

/** A read-only copy of the navigation machine's state, for components to select from. */
interface NavigationState {
  /** The same object for as long as the screen stays the same. */
  readonly screen: Screen;
  /** True if a lesson is shown instead of the workbench. */
  readonly hidesTools: boolean;
  /** The open lesson, or the one that the workbench would return to. */
  readonly lesson: LessonName;
  readonly tab: ViewTab;
  readonly linkProblem: LinkProblem | null;
}

/** The course covers the screen without replacing it. Every other action sends an event to the navigation machine. */
interface State extends NavigationState, UiSlice {
  /** Null while the course is closed. Otherwise its expanded rows, as `expanded-rows.ts` encodes them. */
  readonly course: string | null;
  /** True in presentation mode, which magnifies a lesson and gives its keys to a remote. */
  readonly presenting: boolean;
}

function mirror(snapshot: NavigationSnapshot, previous?: Screen): NavigationState {
  const screen = screenOf(snapshot);
  return {
    screen: previous && deepEqual(previous, screen) ? previous : screen,
    hidesTools: isLessonScreen(screen),
    lesson: snapshot.context.lesson.lesson,
    tab: screen.kind === 'workbench' ? screen.view : 'cluster',
    linkProblem: screen.kind === 'linkProblem' ? screen.problem : null,
  };
}

export function navigationSlice(set: SetState<State>, get: () => State) {
  const actor = createActor(navigationMachine).start();
  const navigate = (event: NavigationEvent): void => {
    actor.send(event);
    const { screen, tab, selection } = get();
    const next = mirror(actor.getSnapshot(), screen);
    const viewZoom = next.screen === screen ? get().viewZoom : DEFAULT_VIEW_ZOOM;
    set({
      ...next,
      course: null,
      viewZoom,
      ...(next.tab !== tab && { selectionBeforeView: selection }),
    });
  };
  const cancelLoad = (): void => actor.send({ type: 'CANCEL_LOAD' });
  const setCourse = (course: string | null): void => {
    // Like a change of screen, this supersedes a screen that is still loading.
    cancelLoad();
    set({ course });
  };
  return {
    ...mirror(actor.getSnapshot()),
    course: null as State['course'],
    presenting: false,
    openCourse: (expanded = 'course') => {
      // An invalid link's address could not record that the course is open.
      if (get().linkProblem) navigate({ type: 'SHOW_SIMPLE' });
      setCourse(expanded);
    },
    closeCourse: () => setCourse(null),
    setPresenting: (presenting: boolean) => set({ presenting }),
    navigate,
    /** Waits for the next screen's code. Resolves to undefined if the user moves on first. */
    load: <T>(promise: Promise<T>): Promise<T | undefined> =>
      new Promise((resolve) => {
        const onEnd = (isCurrent: boolean): void => resolve(isCurrent ? promise : undefined);
        actor.send({ type: 'LOAD', load: { promise, onEnd } });
      }),
    cancelLoad,
    /** Reports whether a `load` is pending. It is not part of the state, because no link or component needs it. */
    watchLoading: (listener: (isLoading: boolean) => void): void =>
      void actor.subscribe(({ value }) => listener(value.loading === 'busy')),
    setHidesTools: (on: boolean) => navigate({ type: on ? 'SHOW_SIMPLE' : 'SHOW_TOOLS' }),
    setTab: (view: ViewTab) => navigate({ type: 'SHOW_VIEW', view }),
  };
}

export type NavigationSlice = Readonly<ReturnType<typeof navigationSlice>>;
