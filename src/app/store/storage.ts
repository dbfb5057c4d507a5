import { LABEL_DENSITIES, type LabelDensity } from '../../graphics/scene/drawing/labels.ts';
import { PALETTE_NAMES, type PaletteName } from '../../graphics/scene/theme/palettes.ts';
import type { LessonName } from '../../lessons/names.ts';
import {
  CURRENT_SETTINGS_MARK,
  restoreSettings,
  toRecord,
} from '../../lessons/released/settings.ts';
import type { PaceMode } from '../player/pace-mode.ts';
import { SETTINGS_STORAGE_KEY } from './raw-settings.ts';

export type KeyValueStorage = Pick<Storage, 'getItem' | 'setItem'>;

/** The side panels. At most one is open at a time. */
export const PANEL_NAMES = ['inspect', 'sql', 'events', 'account'] as const;
export type PanelName = (typeof PANEL_NAMES)[number];

/** The side panel that the user left open, and its size as a percentage of the page. */
interface PanelSettings {
  readonly open: PanelName | null;
  readonly size: number;
  /** Saving any setting also stores the default, `inspect`, so this marks the user's own choice. */
  readonly isChosen?: true;
}

export const THEMES = ['system', 'light', 'dark'] as const;
const MOTIONS = ['system', 'full', 'reduced'] as const;
const VERBOSITIES = ['milestones', 'off', 'every step'] as const;
const PACES: readonly [PaceMode, ...PaceMode[]] = ['auto', 'guided', 'constant'];
const TIME_SCALES = ['time', 'beats'] as const;
export const DEFAULT_PANEL_PERCENT = 24.5;
/** The limits for resizing the side panel, as a percentage of the page. */
export const PANEL_PERCENT_RANGE = { min: 20, max: 40 } as const;

type ThemeSetting = (typeof THEMES)[number];
export const isThemeSetting = (value: unknown): value is ThemeSetting =>
  THEMES.some((each) => each === value);
type MotionSetting = (typeof MOTIONS)[number];
export type AnnouncementVerbosity = (typeof VERBOSITIES)[number];
/** Selects what the timeline spaces evenly: simulated time or events (`beats`). */
type TimeScaleName = (typeof TIME_SCALES)[number];

export interface UserSettings {
  /** True if the app opens on the sandbox instead of the workbench. */
  readonly simple: boolean;
  readonly theme: ThemeSetting;
  readonly palette: PaletteName;
  /** How many labels the diagrams draw next to messages. */
  readonly labels: LabelDensity;
  readonly motion: MotionSetting;
  readonly singleKeys: boolean;
  readonly verbosity: AnnouncementVerbosity;
  readonly pace: PaceMode;
  readonly timeScale: TimeScaleName;
  readonly story: ChapterProgress;
  /** The first screen questions whose answers the user has seen. */
  readonly seen: readonly LessonName[];
  readonly misses: readonly MissedPrediction[];
  /** The user's overrides of the published prices, by price name. */
  readonly prices: Readonly<Record<string, number>>;
  readonly panel: PanelSettings;
}

/** A prediction that the user got wrong, in the words that they saw. */
export interface MissedPrediction {
  readonly question: LessonName;
  readonly isFollowUp: boolean;
  readonly prompt: string;
  readonly verdict: string;
}

/** The user's progress in the chapters and puzzles. Steps are identified by name, for example `s05.count`. */
interface ChapterProgress {
  readonly done: readonly string[];
  /** The last step that the user visited, or null if the user has opened no chapter. */
  readonly last: string | null;
}

/** Bounds the stored list. The chapters have fewer steps than this. */
const MAX_STORED_STEPS = 400;

const parseChoice = <const T extends string>(options: readonly [T, ...T[]], value: unknown): T =>
  options.find((option) => option === value) ?? options[0];

const parsePanelPercent = (size: unknown): number => {
  const { min, max } = PANEL_PERCENT_RANGE;
  return typeof size === 'number' && size >= min && size <= max ? size : DEFAULT_PANEL_PERCENT;
};

function parsePanelSettings(panel: unknown): PanelSettings {
  const { open, size, isChosen } = toRecord(panel);
  const openPanel = open === null ? null : PANEL_NAMES.find((name) => name === open);
  return {
    open: openPanel === undefined ? 'inspect' : openPanel,
    size: parsePanelPercent(size),
    ...(isChosen === true && openPanel !== undefined && { isChosen }),
  };
}

function parseMiss(question: LessonName, fields: unknown): readonly MissedPrediction[] {
  const { isFollowUp, prompt, verdict } = toRecord(fields);
  return typeof prompt === 'string' && typeof verdict === 'string'
    ? [{ question, isFollowUp: isFollowUp === true, prompt, verdict }]
    : [];
}

const parseNumberRecord = (value: unknown): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(toRecord(value)).filter(
      (entry): entry is [string, number] => typeof entry[1] === 'number',
    ),
  );

/**
 * Builds valid settings from an arbitrary stored value. Each field falls back to its default
 * independently, so one corrupt value does not reset the others. The checks are handwritten to
 * avoid loading a validation library before the first render.
 */
function sanitizeSettings(value: unknown): UserSettings {
  const fields = toRecord(value);
  const { theme, palette, labels, motion, singleKeys, verbosity, pace, timeScale } = fields;
  const { seen, done, last, misses, panel } = restoreSettings(fields);
  return {
    simple: fields['simple'] === true,
    theme: parseChoice(THEMES, theme),
    palette: parseChoice(PALETTE_NAMES, palette),
    labels: parseChoice(LABEL_DENSITIES, labels),
    motion: parseChoice(MOTIONS, motion),
    singleKeys: singleKeys !== false,
    verbosity: parseChoice(VERBOSITIES, verbosity),
    pace: parseChoice(PACES, pace),
    timeScale: parseChoice(TIME_SCALES, timeScale),
    story: { done: done.slice(0, MAX_STORED_STEPS), last },
    seen,
    misses: misses.flatMap((miss) => parseMiss(miss.question, miss.fields)),
    prices: parseNumberRecord(fields['prices']),
    panel: parsePanelSettings(panel),
  };
}

export type SettingsUpdater = (settings: UserSettings) => UserSettings;

/** Reads and writes the persisted settings. Storage failures never throw. */
export interface SettingsStorage {
  readonly defaults: UserSettings;
  read(): UserSettings;
  /**
   * Applies `change` to the currently stored settings, which another tab may have modified. Returns
   * false if they could not be saved.
   */
  update(change: SettingsUpdater): boolean;
  isBlocked(): boolean;
}

const DEFAULT_SETTINGS: UserSettings = { ...sanitizeSettings({}), simple: true };

function parseSettings(text: string | null): UserSettings {
  if (text === null) return DEFAULT_SETTINGS;
  try {
    return sanitizeSettings(JSON.parse(text));
  } catch {
    return DEFAULT_SETTINGS;
  }
}

/**
 * Creates the settings storage on top of `localStorage`. It takes a getter because even accessing
 * `localStorage` can throw.
 */
export function createSettingsStorage(getStorage: () => KeyValueStorage | null): SettingsStorage {
  let blocked = false;
  const attempt = <T>(use: (storage: KeyValueStorage) => T, fallback: T): T => {
    try {
      const storage = getStorage();
      if (storage) {
        const value = use(storage);
        blocked = false;
        return value;
      }
    } catch {
      // Private browsing and a full quota throw different errors. Treat them all as blocked
      // storage.
    }
    blocked = true;
    return fallback;
  };
  return {
    defaults: DEFAULT_SETTINGS,
    read: () =>
      attempt((storage) => parseSettings(storage.getItem(SETTINGS_STORAGE_KEY)), DEFAULT_SETTINGS),
    update: (change) =>
      attempt((storage) => {
        const settings = change(parseSettings(storage.getItem(SETTINGS_STORAGE_KEY)));
        storage.setItem(
          SETTINGS_STORAGE_KEY,
          JSON.stringify({ ...settings, ...CURRENT_SETTINGS_MARK }),
        );
        return true;
      }, false),
    isBlocked: () => blocked,
  };
}
