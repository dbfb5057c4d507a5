/** Decides what the sandbox's bar offers. */
import { quoteWord } from '../../text/word.ts';
import { SKIP_LABEL } from './clock/pace.ts';
import type { SandboxScreen } from './sandbox-screen.ts';
import type { ShownState } from './shown-state.ts';

export const WRITE_LABEL = 'Step through a write';
export const REPLAY_LABEL = 'Watch it happen';

/** Names what the live picture's main button does. */
export function liveAction({ screen, view }: ShownState) {
  if (screen?.offersReplay) return 'replay';
  if (view?.main) return 'view';
  if (screen?.skipWait) return 'skip';
  return screen?.offersReadBack ? 'read' : 'write';
}

/** Returns the labels of the live picture's main button, and of the link beside it. */
export function liveLabels(state: ShownState): readonly [main: string, other: string] {
  const { offersReadBack, word, readsFrom } = state.screen ?? {};
  const verb = word ? `Read ${quoteWord(word)}` : 'Read';
  const anywhere = word ? `${verb} back` : 'Step through a read';
  const read = readsFrom ? `${verb} from ${readsFrom}` : anywhere;
  const labels = {
    replay: [REPLAY_LABEL, read],
    view: [state.view?.main?.label ?? '', read],
    skip: [SKIP_LABEL, offersReadBack ? read : WRITE_LABEL],
    read: [read, WRITE_LABEL],
    write: [WRITE_LABEL, read],
  } as const;
  return labels[liveAction(state)];
}

/** `hasStory` is true if the story's other parts can be reached from here. */
function steppedBar(steps: NonNullable<SandboxScreen['steps']>, hasStory: boolean) {
  const { items, story, canGoBack, exitLabel, label, playback, action, asksForWord } = steps;
  return {
    main: {
      label: asksForWord && hasStory ? 'Next part' : (playback ?? label),
      hasPowerIcon: action === 'remedy',
      isFault: action === 'remedy' || action === 'crash',
    },
    steps: {
      items,
      story: hasStory ? story : null,
      canGoBack,
      exitLabel,
      // A replay's main button plays and pauses, so another one steps.
      nextLabel: playback ? label : null,
    },
    write: null,
  };
}

export function barModelOf(state: ShownState, hasStory: boolean) {
  const { screen, tools } = state;
  if (screen?.steps) return steppedBar(screen.steps, hasStory);
  const [label] = liveLabels(state);
  // The tools and a summary need the word field's space.
  const link = label === WRITE_LABEL ? null : ('link' as const);
  return {
    main: { label, isQuiet: !!tools && label === WRITE_LABEL },
    steps: null,
    write: tools || screen?.offersReplay ? link : ('field' as const),
  };
}
