import type { LessonName } from '../../lessons/names.ts';
import type { SetState } from './slice.ts';
import {
  isThemeSetting,
  type MissedPrediction,
  type PanelName,
  type SettingsStorage,
  type SettingsUpdater,
  type UserSettings,
} from './storage.ts';

/** The finished questions, practice, chapter steps and puzzles, and the missed predictions. */
type Progress = Pick<UserSettings, 'seen' | 'story' | 'misses'>;

const progressOf = ({ seen, story, misses }: Progress): Progress => ({ seen, story, misses });

const isSamePrediction = (a: MissedPrediction, b: MissedPrediction): boolean =>
  a.question === b.question && a.isFollowUp === b.isFollowUp;

const mergeProgress = (a: Progress, b: Progress): Progress => ({
  seen: [...new Set([...a.seen, ...b.seen])],
  misses: [
    ...a.misses,
    ...b.misses.filter((old) => !a.misses.some((each) => isSamePrediction(each, old))),
  ],
  story: {
    done: [...new Set([...a.story.done, ...b.story.done])],
    last: a.story.last ?? b.story.last,
  },
});

/** User preferences, which are persisted in this browser. */
interface SettingsState {
  readonly settings: UserSettings;
  /** True if the browser does not allow settings to be saved. */
  readonly storageBlocked: boolean;
  /** The side panel that is open, or null for none. Undefined leaves the choice to `activePanel`. */
  readonly panel: PanelName | null | undefined;
  /** What the last reset in this tab removed, until it is restored. */
  readonly clearedProgress: Progress | null;
}

/** Each change is merged into the stored settings, so that it does not overwrite those of other tabs. */
export function settingsSlice(
  set: SetState<SettingsState>,
  get: () => SettingsState,
  storage: SettingsStorage,
) {
  const persist = (changeOf: (settings: UserSettings) => Partial<UserSettings>): void => {
    const change: SettingsUpdater = (settings) => ({ ...settings, ...changeOf(settings) });
    const isSaved = storage.update(change);
    set({ settings: change(get().settings), storageBlocked: !isSaved });
  };
  const state: SettingsState = {
    settings: storage.read(),
    storageBlocked: storage.isBlocked(),
    panel: undefined,
    clearedProgress: null,
  };
  return {
    ...state,
    updateSettings: (patch: Partial<UserSettings>) => persist(() => patch),
    /** Does not save the theme, so the user's stored preference is unchanged. */
    applyLinkTheme: (theme: unknown) => {
      const { settings } = get();
      if (isThemeSetting(theme) && theme !== settings.theme)
        set({ settings: { ...settings, theme } });
    },
    /** Opens a panel, or closes it with null, without saving the choice. */
    showPanel: (panel: PanelName | null | undefined) => set({ panel }),
    /** Opens a panel, or closes it with null, and saves the choice for the next visit. */
    openPanel: (open: PanelName | null) => {
      set({ panel: open });
      persist(({ panel }) => ({ panel: { ...panel, open, isChosen: true } }));
    },
    setPanelSize: (size: number) => persist(({ panel }) => ({ panel: { ...panel, size } })),
    resetLayout: () => {
      set({ panel: undefined });
      persist(() => ({ panel: storage.defaults.panel }));
    },
    markStepDone: (step: string) => {
      if (get().settings.story.done.includes(step)) return;
      persist(({ story }) => ({ story: { ...story, done: [...new Set([...story.done, step])] } }));
    },
    saveLastStep: (last: string) => persist(({ story }) => ({ story: { ...story, last } })),
    markQuestionSeen: (question: LessonName) => {
      if (get().settings.seen.includes(question)) return;
      persist(({ seen }) => ({ seen: [...new Set([...seen, question])] }));
    },
    /** Keeps only the latest attempt at a prediction, and only if it was wrong. */
    recordPrediction: (attempt: MissedPrediction, isMissed: boolean) =>
      persist(({ misses }) => {
        const others = misses.filter((each) => !isSamePrediction(each, attempt));
        return { misses: isMissed ? [...others, attempt] : others };
      }),
    resetProgress: () => {
      set({ clearedProgress: mergeProgress(get().settings, storage.read()) });
      persist(() => progressOf(storage.defaults));
    },
    /** Undoes the reset, and keeps whatever any tab has finished since. */
    restoreProgress: () => {
      const cleared = get().clearedProgress;
      if (cleared) persist((settings) => mergeProgress(settings, cleared));
      set({ clearedProgress: null });
    },
    /** Takes over the stored progress, which another tab may have changed. */
    reloadProgress: () => {
      const stored = progressOf(storage.read());
      // Progress that could not be saved exists only in this tab.
      if (get().storageBlocked || storage.isBlocked()) return;
      set({ settings: { ...get().settings, ...stored } });
    },
  };
}

export type SettingsSlice = Readonly<ReturnType<typeof settingsSlice>>;
