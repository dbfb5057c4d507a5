import type { UserSettings } from '../../../app/store/storage.ts';
import {
  PALETTE_NAMES,
  type PaletteName,
  paletteTitles,
} from '../../../graphics/scene/theme/palettes.ts';
import { Button } from '../../kit/button.tsx';
import { Dialog } from '../../kit/dialog.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import styles from './settings.module.css';

interface Choice<K extends keyof UserSettings> {
  readonly name: string;
  readonly setting: K;
  readonly options: readonly (readonly [UserSettings[K], label: string])[];
}

const THEMES = [
  ['system', 'Match system setting'],
  ['light', 'Light'],
  ['dark', 'Dark'],
] as const;

const PALETTE_DESCRIPTIONS: Readonly<Record<PaletteName, string>> = {
  aurora: 'the default, colorblind-safe',
  'okabe-ito': 'common in scientific figures',
  tol: 'Paul Tol’s bright scheme',
  monochrome: 'grayscale, using only shapes and patterns',
};
const PALETTE_OPTIONS = PALETTE_NAMES.map(
  (palette) => [palette, `${paletteTitles[palette]}: ${PALETTE_DESCRIPTIONS[palette]}`] as const,
);
const LABELS = [
  ['usual', 'As many as fit'],
  ['few', 'Only lost, slow, quorum-completing, and selected messages'],
] as const;
const MOTIONS = [
  ['system', 'Match system setting'],
  ['full', 'Full'],
  ['reduced', 'Reduced: no animation, one key event at a time'],
] as const;
const VERBOSITIES = [
  ['milestones', 'Major events only'],
  ['every step', 'Every step'],
  ['off', 'Off'],
] as const;

const PACES = [
  ['auto', 'Skip idle time in slow motion'],
  ['constant', 'Play at a constant speed, including idle time'],
  ['guided', 'Skip idle time at every speed'],
] as const;
const SCALES = [
  ['time', 'By time, long waits compressed'],
  ['beats', 'Events evenly spaced'],
] as const;

/** Edits the user's settings, which are stored in the browser. */
export function SettingsDialog() {
  const { store } = usePage();
  const settings = useAppState((state) => state.settings);
  const blocked = useAppState((state) => state.storageBlocked);
  const { updateSettings, resetLayout } = store.getState();
  return (
    <Dialog title="Settings">
      <RadioGroup name="Theme" options={THEMES} setting="theme" />
      <RadioGroup name="Colors" options={PALETTE_OPTIONS} setting="palette" />
      <RadioGroup
        name="Message labels in the Cluster and Space-time views"
        options={LABELS}
        setting="labels"
      />
      <RadioGroup name="Motion" options={MOTIONS} setting="motion" />
      <RadioGroup name="Playback pace" options={PACES} setting="pace" />
      <RadioGroup name="Timeline scale" options={SCALES} setting="timeScale" />
      <RadioGroup name="Screen reader announcements" options={VERBOSITIES} setting="verbosity" />
      <label className={styles['option']}>
        <input
          type="checkbox"
          checked={settings.singleKeys}
          onChange={({ target }) => updateSettings({ singleKeys: target.checked })}
        />
        Single-key shortcuts
      </label>
      <div>
        <Button onClick={resetLayout}>Reset layout</Button>
      </div>
      {blocked ? (
        <p className={styles['note']}>
          Browser storage is unavailable, so these settings last only until you leave the page.
        </p>
      ) : null}
    </Dialog>
  );
}

function RadioGroup<K extends keyof UserSettings>({ name, setting, options }: Choice<K>) {
  const value = useAppState(({ settings }) => settings[setting]);
  const updateSettings = useAppState((state) => state.updateSettings);
  return (
    <fieldset className={styles['choice']}>
      <legend>{name}</legend>
      {options.map(([option, label]) => (
        <label key={label} className={styles['option']}>
          <input
            type="radio"
            name={name}
            checked={option === value}
            onChange={() => updateSettings({ [setting]: option })}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}
