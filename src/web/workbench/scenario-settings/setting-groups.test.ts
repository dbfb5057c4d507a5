import { describe, expect, it } from 'vitest';
import { configSchema } from '../../../scenario/config-schema.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { reconfigureRun } from '../../../scenario/reconfigure.ts';
import { validateWithSchema } from '../../../scenario/validation.ts';
import {
  type ClusterConfig,
  type ClusterSettings,
  clusterSettingsOf,
} from '../../../sim/aurora/settings/config.ts';
import { parseNumberSetting } from './setting-definitions.ts';
import { SETTING_GROUPS } from './setting-groups.ts';

const { config } = DEFAULT_RUN.scenario;
const allSettings = SETTING_GROUPS.flatMap(({ settings }) => settings);
const numberSettings = allSettings.flatMap((setting) =>
  setting.kind === 'number' ? [setting] : [],
);
const choiceSettings = allSettings.flatMap((setting) =>
  setting.kind === 'choice' ? [setting] : [],
);

/** Returns the path of every scalar setting, such as "replicas" or "detection.on". */
const settingPaths = ({ volume: _, mutations: __, ...rest }: ClusterSettings): readonly string[] =>
  Object.entries(rest).flatMap(([key, value]) =>
    typeof value === 'object' ? Object.keys(value).map((inner) => `${key}.${inner}`) : [key],
  );

/** Returns the messages that validation produces for values it had to clamp into range. */
function adjustmentsFor(changed: ClusterConfig): readonly string[] {
  const result = validateWithSchema(configSchema, clusterSettingsOf(changed), 'It');
  if (!result.ok) throw new Error(result.problem);
  return result.value.adjustments;
}

describe('scenario settings', () => {
  it('cover every configuration field except tables and protocol mutations', () => {
    const detection = { ...config.detection, checksNodes: true };
    const optional = {
      replicaEvictsAfterUs: 0,
      replicasStartCold: true,
      placement: 'paired',
      detection,
    } as const;
    expect(allSettings.map(({ id }) => id).toSorted()).toEqual(
      settingPaths(clusterSettingsOf({ ...config, ...optional })).toSorted(),
    );
  });

  it.each(numberSettings.map((setting) => [setting.label, setting] as const))(
    '%s: has the same range as the link schema',
    (_, { write, min, max, read }) => {
      expect(read(write(config, min))).toBe(min);
      expect(adjustmentsFor(write(config, min))).toEqual([]);
      expect(adjustmentsFor(write(config, max))).toEqual([]);
      expect(adjustmentsFor(write(config, max + 1))).toHaveLength(1);
      if (min > 0) expect(adjustmentsFor(write(config, min - 1))).toHaveLength(1);
    },
  );

  it.each(choiceSettings.map((setting) => [setting.label, setting] as const))(
    '%s: offers only options that the link schema accepts',
    (_, { options, write, read }) => {
      for (const { value } of options) {
        const result = reconfigureRun(DEFAULT_RUN, write(config, value));
        expect(result.ok && read(result.value.value.scenario.config)).toBe(value);
      }
    },
  );

  it('parse numeric input and report the valid range on error', () => {
    const replicas = numberSettings.find(({ id }) => id === 'replicas')!;
    const loss = numberSettings.find(({ id }) => id === 'lossPpm')!;
    expect(parseNumberSetting(replicas, ' 3 ')).toEqual({ value: 3 });
    expect(parseNumberSetting(loss, '0,5')).toEqual({ value: 0.5 });
    for (const text of ['', 'many', '-1', '16', '1.5'])
      expect(parseNumberSetting(replicas, text)).toEqual({
        problem: 'Enter a whole number from 0 to 15.',
      });
    expect(parseNumberSetting(loss, '101')).toEqual({ problem: 'Enter a number from 0% to 100%.' });
  });
});
