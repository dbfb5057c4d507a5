import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import type { SliceCreator } from './slice.ts';
import {
  isThemeSetting,
  type PanelName,
  type SettingsStorage,
  type SettingsUpdater,
  type UserSettings,
} from './storage.ts';

/** Choices that stay with this browser. */
export interface SettingsSlice {
  readonly settings: UserSettings;
  /** True when the browser lets nothing be kept: said once, in Settings. */
  readonly storageBlocked: boolean;
  updateSettings(settings: Partial<UserSettings>): void;
  /** Shows a theme that a link asks for, until a person chooses one: what the person chose before is kept. */
  applyLinkTheme(theme: unknown): void;
  /** What is open beside the picture; undefined until somebody chose, or something led there. */
  readonly panel: PanelName | null | undefined;
  /** Shows a panel, or none, for this visit. */
  showPanel(panel: PanelName | null): void;
  /** Shows a panel, or none, and keeps that for the next visit. */
  openPanel(panel: PanelName | null): void;
  setPanelSize(size: number): void;
  resetLayout(): void;
  /** Remembers that a step of the story came true, by its name. */
  markStepDone(step: string): void;
  /** Remembers where somebody is in the story. */
  saveStoryPosition(step: string): void;
  /** Remembers that somebody has seen the answer to a question. */
  markQuestionSeen(question: QuestionScreenName): void;
}

/** Settings of which each change is kept by itself: other tabs have changed others meanwhile. */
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
        persist((settings) => ({ ...settings, panel: { ...settings.panel, open } }));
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
      saveStoryPosition: (last) => persistStory(() => ({ last })),
      markQuestionSeen: (question) => {
        if (get().settings.seen.includes(question)) return;
        persist((settings) => ({ ...settings, seen: [...new Set([...settings.seen, question])] }));
      },
    };
  };

/** The panel in sight. */
export const activePanel = ({
  panel,
  settings,
}: Pick<SettingsSlice, 'panel' | 'settings'>): PanelName | null =>
  panel === undefined ? settings.panel.open : panel;
