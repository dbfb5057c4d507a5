import type { LessonName } from '../../lessons/names.ts';
import type { SliceCreator } from './slice.ts';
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
export interface SettingsSlice {
  readonly settings: UserSettings;
  /**
   * True if the browser does not allow settings to be saved. Only the Settings dialog reports this.
   */
  readonly storageBlocked: boolean;
  updateSettings(settings: Partial<UserSettings>): void;
  /**
   * Applies the theme from a link without saving it, so the user's stored preference is unchanged.
   */
  applyLinkTheme(theme: unknown): void;
  /**
   * The side panel that is open, or null for none. Undefined leaves the choice to `activePanel`.
   */
  readonly panel: PanelName | null | undefined;
  /** Opens a panel, or closes it with null, without saving the choice. */
  showPanel(panel: PanelName | null | undefined): void;
  /** Opens a panel, or closes it with null, and saves the choice for the next visit. */
  openPanel(panel: PanelName | null): void;
  setPanelSize(size: number): void;
  resetLayout(): void;
  /** Records that the user completed the named step of a chapter. */
  markStepDone(step: string): void;
  /** Saves the user's current step of a chapter. */
  saveLastStep(step: string): void;
  /** Records that the user has seen the answer to a first screen question. */
  markQuestionSeen(question: LessonName): void;
  /** Keeps only the latest attempt at a prediction, and only if it was wrong. */
  recordPrediction(attempt: MissedPrediction, isMissed: boolean): void;
  /** What the last reset in this tab removed, until it is restored. */
  readonly clearedProgress: Progress | null;
  resetProgress(): void;
  /** Undoes the reset, and keeps whatever any tab has finished since. */
  restoreProgress(): void;
  /** Takes over the stored progress, which another tab may have changed. */
  reloadProgress(): void;
}

/**
 * Creates the settings slice. Each change is merged into the stored settings, so that it does not
 * overwrite changes made in other tabs.
 */
export const settingsSlice =
  (storage: SettingsStorage): SliceCreator<SettingsSlice> =>
  (set, get) => {
    const persist = (change: SettingsUpdater): void => {
      const isSaved = storage.update(change);
      set({ settings: change(get().settings), storageBlocked: !isSaved });
    };
    const persistStory = (
      change: (story: UserSettings['story']) => Partial<UserSettings['story']>,
    ): void =>
      persist((settings) => ({
        ...settings,
        story: { ...settings.story, ...change(settings.story) },
      }));
    return {
      settings: storage.read(),
      storageBlocked: storage.isBlocked(),
      updateSettings: (patch) => persist((settings) => ({ ...settings, ...patch })),
      applyLinkTheme: (theme) => {
        const { settings } = get();
        if (isThemeSetting(theme) && theme !== settings.theme)
          set({ settings: { ...settings, theme } });
      },
      panel: undefined,
      showPanel: (panel) => set({ panel }),
      openPanel: (open) => {
        set({ panel: open });
        persist((settings) => ({
          ...settings,
          panel: { ...settings.panel, open, isChosen: true },
        }));
      },
      setPanelSize: (size) =>
        persist((settings) => ({ ...settings, panel: { ...settings.panel, size } })),
      resetLayout: () => {
        set({ panel: undefined });
        persist((settings) => ({ ...settings, panel: storage.defaults.panel }));
      },
      markStepDone: (step) => {
        if (get().settings.story.done.includes(step)) return;
        persistStory(({ done }) => ({ done: [...new Set([...done, step])] }));
      },
      saveLastStep: (last) => persistStory(() => ({ last })),
      markQuestionSeen: (question) => {
        if (get().settings.seen.includes(question)) return;
        persist((settings) => ({ ...settings, seen: [...new Set([...settings.seen, question])] }));
      },
      recordPrediction: (attempt, isMissed) =>
        persist((settings) => {
          const others = settings.misses.filter((each) => !isSamePrediction(each, attempt));
          return { ...settings, misses: isMissed ? [...others, attempt] : others };
        }),
      clearedProgress: null,
      resetProgress: () => {
        const { seen, story, misses } = storage.defaults;
        set({ clearedProgress: mergeProgress(get().settings, storage.read()) });
        persist((settings) => ({ ...settings, seen, story, misses }));
      },
      restoreProgress: () => {
        const cleared = get().clearedProgress;
        if (cleared) persist((settings) => ({ ...settings, ...mergeProgress(settings, cleared) }));
        set({ clearedProgress: null });
      },
      reloadProgress: () => {
        const { seen, story, misses } = storage.read();
        // Progress that could not be saved exists only in this tab.
        if (get().storageBlocked || storage.isBlocked()) return;
        set({ settings: { ...get().settings, seen, story, misses } });
      },
    };
  };
