import { LABEL_DENSITIES, type LabelDensity } from '../../graphics/scene/drawing/labels.ts';
import { PALETTE_NAMES, type PaletteName } from '../../graphics/scene/theme/palettes.ts';
import { parseQuestionScreenName, type QuestionScreenName } from '../../lessons/questions/names.ts';
import { parseStepRef } from '../../lessons/steps/place.ts';
import type { PaceName } from '../player/guided-pace.ts';
import { STORAGE_KEY } from './stored.ts';

/** The part of `localStorage` that is used; null when the browser refuses to hand it out at all. */
export interface KeyValue {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
}

/** The panels beside the picture: one at a time. */
export const PANELS = ['inspect', 'sql', 'events', 'story'] as const;
export type PanelName = (typeof PANELS)[number];

/** Which panel somebody left open, and its share of the page in per cent. */
interface PanelSettings {
  readonly open: PanelName | null;
  readonly size: number;
}

const THEMES = ['system', 'light', 'dark'] as const;
const MOTIONS = ['system', 'full', 'reduced'] as const;
const VERBOSITIES = ['milestones', 'off', 'every step'] as const;
const PACES: readonly [PaceName, ...PaceName[]] = ['steady', 'guided'];
const SCALES = ['time', 'beats'] as const;
const USUAL_SHARE = 24.5;
/** As far as a panel can be made narrow or wide. */
export const PANEL_SHARES = { min: 20, max: 40 } as const;

export type ThemeSetting = (typeof THEMES)[number];
export const isTheme = (value: unknown): value is ThemeSetting =>
  THEMES.some((each) => each === value);
export type Motion = (typeof MOTIONS)[number];
export type Verbosity = (typeof VERBOSITIES)[number];
/** What is evenly spaced on the timeline. */
type TimeScaleName = (typeof SCALES)[number];

export interface Settings {
  /** The page opens with the simple stage, and not with all tools. */
  readonly simple: boolean;
  readonly theme: ThemeSetting;
  readonly palette: PaletteName;
  /** Beside messages in the pictures. */
  readonly labels: LabelDensity;
  readonly motion: Motion;
  readonly singleKeys: boolean;
  readonly verbosity: Verbosity;
  readonly pace: PaceName;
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

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? { ...value } : {};

const choice = <const T extends string>(options: readonly [T, ...T[]], value: unknown): T =>
  options.find((option) => option === value) ?? options[0];

const shareIn = (size: unknown): number => {
  const { min, max } = PANEL_SHARES;
  return typeof size === 'number' && size >= min && size <= max ? size : USUAL_SHARE;
};

/** `panels`: as pages kept them that had a column on each side, and could fold either. */
function panelIn({ panel, panels }: Fields): PanelSettings {
  if (panel !== undefined) {
    const { open, size } = fieldsOf(panel);
    const openPanel = open === null ? null : PANELS.find((name) => name === open);
    return { open: openPanel === undefined ? 'inspect' : openPanel, size: shareIn(size) };
  }
  const { console, inspector } = fieldsOf(panels);
  const isFolded = (side: unknown): boolean => fieldsOf(side)['collapsed'] === true;
  const left = isFolded(console) ? null : 'sql';
  return {
    open: isFolded(inspector) ? left : 'inspect',
    size: shareIn(fieldsOf(inspector)['size']),
  };
}

const isStepName = (value: unknown): value is string => parseStepRef(value) !== null;

function progress(value: unknown): StoryProgress {
  const { done, last } = fieldsOf(value);
  const names = Array.isArray(done) ? done.filter(isStepName) : [];
  return {
    done: [...new Set(names)].slice(0, MAX_STORED_STEPS),
    last: isStepName(last) ? last : null,
  };
}

const stopsIn = (value: unknown): readonly QuestionScreenName[] => [
  ...new Set(
    Array.isArray(value) ? value.flatMap((name) => parseQuestionScreenName(name) ?? []) : [],
  ),
];

const numbersIn = (value: unknown): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.entries(fieldsOf(value)).filter(
      (entry): entry is [string, number] => typeof entry[1] === 'number',
    ),
  );

/**
 * Settings from whatever was stored. Each field falls back alone: one damaged value does not cost a
 * person the others. By hand, because these few fields are needed before the first picture and a
 * validation library is not.
 */
function checked(value: unknown): Settings {
  const fields = fieldsOf(value);
  const { theme, palette, labels, motion, singleKeys, verbosity, pace, timeScale } = fields;
  return {
    // Whoever kept settings before there was a choice knows all tools.
    simple: fields['simple'] === true,
    theme: choice(THEMES, theme),
    palette: choice(PALETTE_NAMES, palette),
    labels: choice(LABEL_DENSITIES, labels),
    motion: choice(MOTIONS, motion),
    singleKeys: singleKeys !== false,
    verbosity: choice(VERBOSITIES, verbosity),
    pace: choice(PACES, pace),
    timeScale: choice(SCALES, timeScale),
    story: progress(fields['story']),
    seen: stopsIn(fields['seen']),
    prices: numbersIn(fields['prices']),
    panel: panelIn(fields),
  };
}

export type SettingsChange = (settings: Settings) => Settings;

/** Reads and writes the settings; what cannot be kept is simply not kept. */
export interface SettingsStorage {
  readonly initial: Settings;
  read(): Settings;
  /** Changes what is kept now, which may be more than this tab knows of. False when that will not survive this page. */
  change(change: SettingsChange): boolean;
  blocked(): boolean;
}

const initial: Settings = { ...checked({}), simple: true };

function settingsFrom(text: string | null): Settings {
  if (text === null) return initial;
  try {
    return checked(JSON.parse(text));
  } catch {
    return initial;
  }
}

/** The one place that touches `localStorage`. Asking for it may itself throw, hence the function. */
export function settingsStorage(open: () => KeyValue | null): SettingsStorage {
  let blocked = false;
  const attempt = <T>(use: (storage: KeyValue) => T, otherwise: T): T => {
    try {
      const storage = open();
      if (storage) {
        const value = use(storage);
        blocked = false;
        return value;
      }
    } catch {
      // Private windows and full disks refuse in different ways; all mean "not kept".
    }
    blocked = true;
    return otherwise;
  };
  return {
    initial,
    read: () => attempt((storage) => settingsFrom(storage.getItem(STORAGE_KEY)), initial),
    change: (change) =>
      attempt((storage) => {
        storage.setItem(
          STORAGE_KEY,
          JSON.stringify(change(settingsFrom(storage.getItem(STORAGE_KEY)))),
        );
        return true;
      }, false),
    blocked: () => blocked,
  };
}
