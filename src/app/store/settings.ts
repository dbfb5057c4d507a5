import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import type { Slice } from './slice.ts';
import {
  isTheme,
  type PanelName,
  type Settings,
  type SettingsChange,
  type SettingsStorage,
} from './storage.ts';

/** Choices that stay with this browser. */
export interface SettingsSlice {
  readonly settings: Settings;
  /** True when the browser lets nothing be kept: said once, in Settings. */
  readonly storageBlocked: boolean;
  change(settings: Partial<Settings>): void;
  /** Shows a theme that a link asks for, until a person chooses one: what the person chose before is kept. */
  wearTheme(theme: unknown): void;
  /** What is open beside the picture; undefined until somebody chose, or something led there. */
  readonly panel: PanelName | null | undefined;
  /** Shows a panel, or none, for this visit. */
  showPanel(panel: PanelName | null): void;
  /** Shows a panel, or none, and keeps that for the next visit. */
  openPanel(panel: PanelName | null): void;
  setPanelSize(size: number): void;
  resetLayout(): void;
  /** Remembers that a step of the story came true, by its name. */
  keepStoryDone(step: string): void;
  /** Remembers where somebody is in the story. */
  keepStoryPlace(step: string): void;
  /** Remembers that somebody has seen the answer to a question. */
  keepSeen(question: QuestionScreenName): void;
}

/** Settings of which each change is kept by itself: other tabs have changed others meanwhile. */
export const settingsSlice =
  (storage: SettingsStorage): Slice<SettingsSlice> =>
  (set, get) => {
    const keep = (change: SettingsChange): void => {
      const isSaved = storage.change(change);
      set({ settings: change(get().settings), storageBlocked: !isSaved });
    };
    const keepStory = (change: (story: Settings['story']) => Partial<Settings['story']>): void =>
      keep((settings) => ({
        ...settings,
        story: { ...settings.story, ...change(settings.story) },
      }));
    return {
      settings: storage.read(),
      storageBlocked: storage.blocked(),
      change: (part) => keep((settings) => ({ ...settings, ...part })),
      wearTheme: (theme) => {
        const { settings } = get();
        if (isTheme(theme) && theme !== settings.theme) set({ settings: { ...settings, theme } });
      },
      panel: undefined,
      showPanel: (panel) => set({ panel }),
      openPanel: (open) => {
        set({ panel: open });
        keep((settings) => ({ ...settings, panel: { ...settings.panel, open } }));
      },
      setPanelSize: (size) =>
        keep((settings) => ({ ...settings, panel: { ...settings.panel, size } })),
      resetLayout: () => {
        set({ panel: undefined });
        keep((settings) => ({ ...settings, panel: storage.initial.panel }));
      },
      keepStoryDone: (step) => {
        if (get().settings.story.done.includes(step)) return;
        keepStory(({ done }) => ({ done: [...new Set([...done, step])] }));
      },
      keepStoryPlace: (last) => keepStory(() => ({ last })),
      keepSeen: (question) => {
        if (get().settings.seen.includes(question)) return;
        keep((settings) => ({ ...settings, seen: [...new Set([...settings.seen, question])] }));
      },
    };
  };

/** The panel in sight. */
export const panelNow = ({
  panel,
  settings,
}: Pick<SettingsSlice, 'panel' | 'settings'>): PanelName | null =>
  panel === undefined ? settings.panel.open : panel;
