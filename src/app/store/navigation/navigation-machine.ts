/**
 * Decides which screen is open. Buttons, commands, lessons and links all send it events. Each kind
 * of screen is a state of the `screen` region. The `loading` region runs the load for the next
 * screen, while the current one stays open. Any change of screen stops that load.
 *
 * A new kind of screen also needs an entry in `LESSON_KINDS`, `web/shell/screen-modules.ts` and
 * `app/url/navigation.slow.test.ts`.
 */
import { assign, fromPromise, raise, type SnapshotFrom, setup } from 'xstate';
import { LESSON_KINDS } from '../../../lessons/names.ts';
import type { ViewTab } from '../views.ts';
import {
  isLessonScreen,
  isSqlScreen,
  type LessonScreen,
  type LinkProblem,
  SANDBOX_SCREEN,
  type Screen,
} from './screen.ts';

interface Load {
  readonly promise: Promise<unknown>;
  /** Receives true when the promise has settled, or false if the user has moved on first. */
  onEnd(isCurrent: boolean): void;
}

export type NavigationEvent =
  | { readonly type: 'OPEN'; readonly screen: Screen }
  | { readonly type: 'SHOW_VIEW'; readonly view: ViewTab }
  | { readonly type: 'SHOW_TOOLS' }
  | { readonly type: 'SHOW_SIMPLE' }
  | { readonly type: 'LOAD'; readonly load: Load }
  | { readonly type: 'CANCEL_LOAD' };

interface NavigationContext {
  /** The open lesson or, in the workbench, the one that “Fewer tools” returns to. */
  readonly lesson: LessonScreen;
  readonly view: ViewTab;
  readonly isForSql: boolean;
  readonly problem: LinkProblem;
  readonly load: Load | null;
}

const DEFAULT_CONTEXT: Omit<NavigationContext, 'load'> = {
  lesson: SANDBOX_SCREEN,
  view: 'cluster',
  isForSql: false,
  problem: { message: '', raw: '' },
};

function contextOfScreen(screen: Screen): Partial<NavigationContext> {
  if (isLessonScreen(screen)) return { lesson: screen };
  return screen.kind === 'workbench'
    ? { view: screen.view, isForSql: isSqlScreen(screen) }
    : { problem: screen.problem };
}

const machineSetup = setup({
  types: { context: {} as NavigationContext, events: {} as NavigationEvent },
  actors: { load: fromPromise<unknown, Load | null>(async ({ input }) => input?.promise) },
  actions: {
    remember: assign(({ event }) => {
      if (event.type === 'OPEN') return { ...DEFAULT_CONTEXT, ...contextOfScreen(event.screen) };
      return event.type === 'SHOW_VIEW' ? { view: event.view } : {};
    }),
    cancelLoad: raise({ type: 'CANCEL_LOAD' }),
    endLoad: ({ context }, isCurrent: boolean) => context.load?.onEnd(isCurrent),
  },
  guards: {
    opens: ({ event }, kind: string) => event.type === 'OPEN' && event.screen.kind === kind,
    returnsTo: ({ context }, kind: string) => context.lesson.kind === kind,
    isWorkbenchView: ({ event }) => event.type === 'SHOW_VIEW' && event.view !== 'cluster',
  },
});

const lessonState = machineSetup.createStateConfig({
  entry: 'cancelLoad',
  on: {
    SHOW_TOOLS: 'workbench',
    SHOW_VIEW: { guard: 'isWorkbenchView', target: 'workbench', actions: 'remember' },
  },
});

const returnToLesson = LESSON_KINDS.map(
  (kind) => ({ guard: { type: 'returnsTo', params: kind }, target: kind }) as const,
);

const openScreen = [...LESSON_KINDS, 'workbench', 'linkProblem'].map(
  (kind) =>
    ({ guard: { type: 'opens', params: kind }, target: `.${kind}`, actions: 'remember' }) as const,
);

const cancelLoad = { type: 'endLoad', params: false } as const;
const finishLoad = { target: 'idle', actions: { type: 'endLoad', params: true } } as const;

export const navigationMachine = machineSetup.createMachine({
  context: { ...DEFAULT_CONTEXT, load: null },
  type: 'parallel',
  states: {
    screen: {
      initial: 'workbench',
      on: { OPEN: openScreen, SHOW_VIEW: { actions: 'remember' } },
      states: {
        first: lessonState,
        question: lessonState,
        chapter: lessonState,
        puzzle: lessonState,
        practice: lessonState,
        log: lessonState,
        answers: lessonState,
        incidents: lessonState,
        incident: lessonState,
        drill: lessonState,
        workbench: { entry: 'cancelLoad', on: { SHOW_SIMPLE: returnToLesson } },
        linkProblem: { entry: 'cancelLoad', on: { SHOW_TOOLS: 'workbench', SHOW_SIMPLE: 'first' } },
      },
    },
    loading: {
      initial: 'idle',
      on: {
        LOAD: {
          target: '.busy',
          actions: [cancelLoad, assign({ load: ({ event }) => event.load })],
        },
      },
      states: {
        idle: { entry: assign({ load: null }) },
        busy: {
          invoke: {
            src: 'load',
            input: ({ context }) => context.load,
            onDone: finishLoad,
            onError: finishLoad,
          },
          on: { CANCEL_LOAD: { target: 'idle', actions: cancelLoad } },
        },
      },
    },
  },
});

export type NavigationSnapshot = SnapshotFrom<typeof navigationMachine>;

export function screenOf({ value, context }: NavigationSnapshot): Screen {
  const { lesson, view, isForSql, problem } = context;
  if (value.screen === 'workbench')
    return { kind: 'workbench', view, ...(isForSql && { isForSql }) };
  return value.screen === 'linkProblem' ? { kind: 'linkProblem', problem } : lesson;
}
