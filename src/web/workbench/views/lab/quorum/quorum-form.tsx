import {
  parseDuration,
  QUORUM_SETTING_CHOICES,
  type QuorumExperimentParams,
  type QuorumSettingName,
} from '../../../../../analysis/lab/quorum/quorum-settings.ts';
import { formatSettingValue } from '../../../../../graphics/scene/lab/quorum-text.ts';
import { formatNumber } from '../../../../../text/format.ts';
import styles from './quorum.module.css';
import type { QuorumExperimentState } from './use-quorum-experiment.ts';

const SETTING_LABELS: readonly (readonly [QuorumSettingName, string])[] = [
  ['node', 'Each node fails'],
  ['zone', 'Each AZ fails'],
  ['down', 'An AZ outage lasts'],
  ['repair', 'Time to repair a copy'],
  ['groups', 'Protection groups'],
];

const formatOptionValue = (name: QuorumSettingName, value: string): string =>
  name === 'groups' ? formatNumber(Number(value)) : formatSettingValue(name, parseDuration(value));

/** Describes all settings in one sentence. */
export const describeQuorumSettings = (params: QuorumExperimentParams): string =>
  `${SETTING_LABELS.map(([name, label]) => `${label}: ${formatOptionValue(name, params[name])}`).join('; ')}.`;

/** Sliders for the failure rates, the repair times and the number of protection groups. */
export function QuorumSettingsForm({ params, update }: QuorumExperimentState) {
  return SETTING_LABELS.map(([name, label]) => {
    const [steps, defaultValue]: readonly [readonly string[], string] =
      QUORUM_SETTING_CHOICES[name];
    const value = params[name];
    const valueText = formatOptionValue(name, value);
    return (
      <label key={name} className={styles['slider']}>
        <span>{label}</span>
        <output>{valueText}</output>
        <input
          type="range"
          aria-label={label}
          aria-valuetext={valueText}
          min={0}
          step={1}
          max={steps.length - 1}
          value={steps.indexOf(value)}
          onChange={({ target }) => {
            const next = steps[Number(target.value)] ?? defaultValue;
            update({ [name]: next === defaultValue ? null : next });
          }}
        />
      </label>
    );
  });
}
