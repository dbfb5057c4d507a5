import { LABEL_DENSITIES, type LabelDensity } from '../../graphics/scene/drawing/labels.ts';
import { PALETTE_NAMES, type PaletteName } from '../../graphics/scene/theme/palettes.ts';
import { parseQuestionScreenName, type QuestionScreenName } from '../../lessons/questions/names.ts';
import { parseStepRef } from '../../lessons/steps/step-ref.ts';
import type { PaceMode } from '../player/guided-pace.ts';
import { SETTINGS_STORAGE_KEY } from './raw-settings.ts';

/** The part of `localStorage` that is used; null when the browser refuses to hand it out at all. */
export interface KeyValueStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** The panels beside the picture: one at a time. */
export const PANEL_NAMES = ['inspect', 'sql', 'events', 'story'] as const;
export type PanelName = (typeof PANEL_NAMES)[number];

/** Which panel somebody left open, and its share of the page in per cent. */
interface PanelSettings {
  readonly open: PanelName | null;
  readonly size: number;
}

const THEMES = ['system', 'light', 'dark'] as const;
const MOTIONS = ['system', 'full', 'reduced'] as const;
const VERBOSITIES = ['milestones', 'off', 'every step'] as const;
const PACES: readonly [PaceMode, ...PaceMode[]] = ['steady', 'guided'];
const TIME_SCALES = ['time', 'beats'] as const;
const DEFAULT_PANEL_PERCENT = 24.5;
/** As far as a panel can be made narrow or wide. */
export const PANEL_PERCENT_RANGE = { min: 20, max: 40 } as const;

export type ThemeSetting = (typeof THEMES)[number];
export const isThemeSetting = (value: unknown): value is ThemeSetting =>
  THEMES.some((each) => each === value);
export type MotionSetting = (typeof MOTIONS)[number];
export type AnnouncementVerbosity = (typeof VERBOSITIES)[number];
/** What is evenly spaced on the timeline. */
type TimeScaleName = (typeof TIME_SCALES)[number];

export interface UserSettings {
  /** The page opens with the simple stage, and not with all tools. */
  readonly simple: boolean;
  readonly theme: ThemeSetting;
  readonly palette: PaletteName;
  /** Beside messages in the pictures. */
  readonly labels: LabelDensity;
  readonly motion: MotionSetting;
  readonly singleKeys: boolean;
  readonly verbosity: AnnouncementVerbosity;
  readonly pace: PaceMode;
  readonly timeScale: TimeScaleName;
  readonly story: StoryProgress;
  /** Questions that somebody has seen the answer of. */
  readonly seen: readonly QuestionScreenName[];
  /** Prices that were typed in place of published ones, by their names. */
  readonly prices: Readonly<Record<string, number>>;
  readonly panel: PanelSettings;
}

/** How far somebody has come in the story: steps by their names, `s05.count`. */
interface StoryProgress {
  readonly done: readonly string[];
  /** Where the story was left; null before it was begun. */
  readonly last: string | null;
}

/** More steps than the story has. */
const MAX_STORED_STEPS = 400;

type UnknownRecord = Readonly<Record<string, unknown>>;

const toRecord = (value: unknown): UnknownRecord =>
  typeof value === 'object' && value !== null ? { ...value } : {};

const parseChoice = <const T extends string>(options: readonly [T, ...T[]], value: unknown): T =>
  options.find((option) => option === value) ?? options[0];

const parsePanelPercent = (size: unknown): number => {
  const { min, max } = PANEL_PERCENT_RANGE;
  return typeof size === 'number' && size >= min && size <= max ? size : DEFAULT_PANEL_PERCENT;
};

/** `panels`: as pages kept them that had a column on each side, and could fold either. */
function parsePanelSettings({ panel, panels }: UnknownRecord): PanelSettings {
  if (panel !== undefined) {
    const { open, size } = toRecord(panel);
    const openPanel = open === null ? null : PANEL_NAMES.find((name) => name === open);
    return { open: openPanel === undefined ? 'inspect' : openPanel, size: parsePanelPercent(size) };
  }
  const { console, inspector } = toRecord(panels);
  const isCollapsed = (side: unknown): boolean => toRecord(side)['collapsed'] === true;
  const left = isCollapsed(console) ? null : 'sql';
  return {
    open: isCollapsed(inspector) ? left : 'inspect',
    size: parsePanelPercent(toRecord(inspector)['size']),
  };
}

const isStepName = (value: unknown): value is string => parseStepRef(value) !== null;

function parseStoryProgress(value: unknown): StoryProgress {
  const { done, last } = toRecord(value);
  const names = Array.isArray(done) ? done.filter(isStepName) : [];
  return {
    done: [...new Set(names)].slice(0, MAX_STORED_STEPS),
    last: isStepName(last) ? last : null,
  };
}

const parseQuestionNames = (value: unknown): readonly QuestionScreenName[] => [
  ...new Set(
    Array.isArray(value) ? value.flatMap((name) => parseQuestionScreenName(name) ?? []) : [],
  ),
];

const parseNumberRecord = (value: unknown): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(toRecord(value)).filter(
      (entry): entry is [string, number] => typeof entry[1] === 'number',
    ),
  );

/**
 * Settings from whatever was stored. Each field falls back alone: one damaged value does not cost a
 * person the others. By hand, because these few fields are needed before the first picture and a
 * validation library is not.
 */
function sanitizeSettings(value: unknown): UserSettings {
  const fields = toRecord(value);
  const { theme, palette, labels, motion, singleKeys, verbosity, pace, timeScale } = fields;
  return {
    // Whoever kept settings before there was a choice knows all tools.
    simple: fields['simple'] === true,
    theme: parseChoice(THEMES, theme),
    palette: parseChoice(PALETTE_NAMES, palette),
    labels: parseChoice(LABEL_DENSITIES, labels),
    motion: parseChoice(MOTIONS, motion),
    singleKeys: singleKeys !== false,
    verbosity: parseChoice(VERBOSITIES, verbosity),
    pace: parseChoice(PACES, pace),
    timeScale: parseChoice(TIME_SCALES, timeScale),
    story: parseStoryProgress(fields['story']),
    seen: parseQuestionNames(fields['seen']),
    prices: parseNumberRecord(fields['prices']),
    panel: parsePanelSettings(fields),
  };
}

export type SettingsUpdater = (settings: UserSettings) => UserSettings;

/** Reads and writes the settings; what cannot be kept is simply not kept. */
export interface SettingsStorage {
  readonly defaults: UserSettings;
  read(): UserSettings;
  /** Changes what is kept now, which may be more than this tab knows of. False when that will not survive this page. */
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

/** The one place that touches `localStorage`. Asking for it may itself throw, hence the function. */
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
      // Private windows and full disks refuse in different ways; all mean "not kept".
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
        storage.setItem(
          SETTINGS_STORAGE_KEY,
          JSON.stringify(change(parseSettings(storage.getItem(SETTINGS_STORAGE_KEY)))),
        );
        return true;
      }, false),
    isBlocked: () => blocked,
  };
}
