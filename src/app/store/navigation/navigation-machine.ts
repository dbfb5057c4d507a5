/**
 * Decides which screen is open. Buttons, commands, lessons and links all send it events. Its context
 * also remembers the screens that the user can return to, such as the question behind the workbench.
 */
import { assign, type SnapshotFrom, setup } from 'xstate';
import type { QuestionScreenName } from '../../../lessons/questions/names.ts';
import type { StoryStepRef } from '../../../lessons/steps/step-ref.ts';
import type { ViewTab } from '../views.ts';
import { isSimpleScreen, type LinkProblem, type Screen } from './screen.ts';

export type NavigationEvent =
  /** A link or a history entry names the whole screen. */
  | { readonly type: 'OPEN'; readonly screen: Screen }
  | { readonly type: 'OPEN_QUESTION'; readonly question: QuestionScreenName }
  | { readonly type: 'OPEN_CHAPTER'; readonly step: StoryStepRef; readonly fitsSimple: boolean }
  | { readonly type: 'OPEN_PUZZLE'; readonly id: string }
  | { readonly type: 'SHOW_VIEW'; readonly view: ViewTab }
  | { readonly type: 'SHOW_TOOLS' }
  | { readonly type: 'SHOW_SIMPLE' }
  /** A screen's code has started to load. The current screen stays open meanwhile. */
  | { readonly type: 'LOAD' };

interface NavigationContext {
  readonly question: QuestionScreenName;
  /** True if a chapter or a puzzle has replaced the question's run. */
  readonly isQuestionSuspended: boolean;
  readonly view: ViewTab;
  readonly step: StoryStepRef;
  /** True if the simple view can show `step`. */
  readonly fitsSimple: boolean;
  readonly puzzleId: string;
  readonly problem: LinkProblem;
  /** Increases with each load and each change of state, either of which supersedes earlier loads. */
  readonly requestId: number;
}

const DEFAULT_CONTEXT: Omit<NavigationContext, 'requestId'> = {
  question: 'copies',
  isQuestionSuspended: false,
  view: 'cluster',
  step: { chapter: '', step: '' },
  fitsSimple: false,
  puzzleId: '',
  problem: { message: '', raw: '', needsUpdate: false },
};

function contextOfScreen(screen: Screen): Partial<NavigationContext> {
  switch (screen.kind) {
    case 'question':
      return { question: screen.question };
    case 'workbench':
      return { view: screen.view };
    case 'puzzle':
      return { view: screen.view, puzzleId: screen.id };
    case 'chapter':
      return { view: screen.view, step: screen.step, fitsSimple: screen.isSimple };
    case 'linkProblem':
      return { problem: screen.problem };
  }
}

function contextOfEvent(event: NavigationEvent): Partial<NavigationContext> {
  switch (event.type) {
    case 'OPEN':
      return { ...DEFAULT_CONTEXT, ...contextOfScreen(event.screen) };
    case 'OPEN_QUESTION':
      return { question: event.question, isQuestionSuspended: false };
    case 'OPEN_CHAPTER':
      return { step: event.step, fitsSimple: event.fitsSimple };
    case 'OPEN_PUZZLE':
      return { puzzleId: event.id };
    case 'SHOW_VIEW':
      return { view: event.view };
    default:
      return {};
  }
}

const stateOfScreen = (screen: Screen): string =>
  screen.kind === 'chapter' && isSimpleScreen(screen) ? 'simpleChapter' : screen.kind;

const STATE_NAMES = ['question', 'simpleChapter', 'workbench', 'chapter', 'puzzle', 'linkProblem'];

export const navigationMachine = setup({
  types: { context: {} as NavigationContext, events: {} as NavigationEvent },
  actions: {
    remember: assign(({ event }) => contextOfEvent(event)),
    supersedeLoads: assign({ requestId: ({ context }) => context.requestId + 1 }),
    suspendQuestion: assign({ isQuestionSuspended: true }),
  },
  guards: {
    opensState: ({ event }, name: string) =>
      event.type === 'OPEN' && stateOfScreen(event.screen) === name,
    isWorkbenchView: ({ event }) => event.type === 'SHOW_VIEW' && event.view !== 'cluster',
    stepFitsSimple: ({ context, event }) =>
      (event.type === 'OPEN_CHAPTER' ? event : context).fitsSimple,
  },
}).createMachine({
  context: { ...DEFAULT_CONTEXT, requestId: 0 },
  initial: 'workbench',
  on: {
    OPEN: STATE_NAMES.map(
      (name) =>
        ({
          guard: { type: 'opensState', params: name },
          target: `.${name}`,
          actions: 'remember',
        }) as const,
    ),
    OPEN_QUESTION: { target: '.question', actions: 'remember' },
    OPEN_CHAPTER: { target: '.chapter', actions: 'remember' },
    OPEN_PUZZLE: { target: '.puzzle', actions: 'remember' },
    SHOW_VIEW: { actions: 'remember' },
    LOAD: { actions: 'supersedeLoads' },
  },
  states: {
    question: {
      entry: 'supersedeLoads',
      on: {
        SHOW_TOOLS: 'workbench',
        SHOW_VIEW: { guard: 'isWorkbenchView', target: 'workbench', actions: 'remember' },
        OPEN_CHAPTER: { guard: 'stepFitsSimple', target: 'simpleChapter', actions: 'remember' },
      },
    },
    simpleChapter: {
      entry: ['supersedeLoads', 'suspendQuestion'],
      on: {
        SHOW_TOOLS: 'chapter',
        SHOW_VIEW: { guard: 'isWorkbenchView', target: 'chapter', actions: 'remember' },
        OPEN_CHAPTER: { guard: 'stepFitsSimple', actions: ['remember', 'supersedeLoads'] },
      },
    },
    workbench: { entry: 'supersedeLoads', on: { SHOW_SIMPLE: 'question' } },
    chapter: {
      entry: ['supersedeLoads', 'suspendQuestion'],
      on: {
        SHOW_SIMPLE: [{ guard: 'stepFitsSimple', target: 'simpleChapter' }, { target: 'question' }],
      },
    },
    puzzle: { entry: ['supersedeLoads', 'suspendQuestion'], on: { SHOW_SIMPLE: 'question' } },
    linkProblem: {
      entry: 'supersedeLoads',
      on: { SHOW_TOOLS: 'workbench', SHOW_SIMPLE: 'question' },
    },
  },
});

export type NavigationSnapshot = SnapshotFrom<typeof navigationMachine>;

export function screenOf({ value, context }: NavigationSnapshot): Screen {
  const { question, view, step, puzzleId, problem } = context;
  switch (value) {
    case 'question':
      return { kind: 'question', question };
    case 'simpleChapter':
      return { kind: 'chapter', view: 'cluster', step, isSimple: true };
    case 'workbench':
      return { kind: 'workbench', view };
    case 'chapter':
      return { kind: 'chapter', view, step, isSimple: false };
    case 'puzzle':
      return { kind: 'puzzle', view, id: puzzleId };
    case 'linkProblem':
      return { kind: 'linkProblem', problem };
  }
}
