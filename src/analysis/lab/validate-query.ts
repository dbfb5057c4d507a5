import { formatTruncatedList, quoteValue } from '../../scenario/quote.ts';
import { MUTATION_NAMES } from '../../sim/aurora/settings/mutation-names.ts';
import { formatList } from '../../text/format.ts';
import { parseExperimentQuery } from './experiment-query.ts';
import { LOSS_KINDS } from './quorum/group-model.ts';
import { QUORUM_SETTING_CHOICES } from './quorum/quorum-settings.ts';
import { RECOVERY_EXPERIMENT } from './recovery/recovery-experiment.ts';
import { QUORUM_RULES } from './rules/quorum-rule.ts';
import { MAX_COMPARED_RULES, NUMERIC_SETTING_RANGES } from './rules/rules-settings.ts';
import { THROUGHPUT_EXPERIMENT } from './throughput/throughput-experiment.ts';

/** Returns a description of the allowed values if `value` is invalid, or null if it is valid. */
type SettingValidator = (value: string) => string | null;

const oneOf =
  (values: readonly string[]): SettingValidator =>
  (value) =>
    values.includes(value) ? null : `one of ${formatTruncatedList(values)}`;

const integerInRange =
  ([min, , max]: readonly [number, number, number]): SettingValidator =>
  (value) =>
    /^\d+$/.test(value) && Number(value) >= min && Number(value) <= max
      ? null
      : `a whole number from ${min} to ${max}`;

const QUORUM_RULE_IDS: readonly string[] = QUORUM_RULES.map(({ id }) => id);

const validateRuleList: SettingValidator = (value) => {
  const ids = [...new Set(value.split(','))];
  return ids.length <= MAX_COMPARED_RULES && ids.every((id) => QUORUM_RULE_IDS.includes(id))
    ? null
    : `up to ${MAX_COMPARED_RULES} rules from ${QUORUM_RULE_IDS.join(', ')}`;
};

const validatorsFor = <T>(
  settings: Readonly<Record<string, T>>,
  createValidator: (spec: T) => SettingValidator,
) =>
  Object.fromEntries(Object.entries(settings).map(([name, spec]) => [name, createValidator(spec)]));

const VALIDATORS_BY_EXPERIMENT = new Map<string, Readonly<Record<string, SettingValidator>>>([
  [
    'rules',
    {
      of: validateRuleList,
      ...validatorsFor(NUMERIC_SETTING_RANGES, integerInRange),
      fails: oneOf(['random', 'by-hand']),
      disk: oneOf(['gone', 'kept']),
      show: oneOf(['standstills', 'waits']),
    },
  ],
  ['broken', { rule: oneOf(MUTATION_NAMES) }],
  [
    'quorum',
    {
      ...validatorsFor(QUORUM_SETTING_CHOICES, ([steps]) => oneOf(steps)),
      show: oneOf(LOSS_KINDS),
    },
  ],
  ...[RECOVERY_EXPERIMENT, THROUGHPUT_EXPERIMENT].map(
    ({ id, choices }) => [id, validatorsFor(choices, oneOf)] as const,
  ),
]);

/**
 * Returns an error message for each invalid part of an experiment query. The list is empty if the
 * query is valid.
 */
export function validateExperimentQuery(text: string): readonly string[] {
  const { experiment, settings } = parseExperimentQuery(text);
  const validators = VALIDATORS_BY_EXPERIMENT.get(experiment);
  if (!validators) {
    const names = [...VALIDATORS_BY_EXPERIMENT.keys()].join(', ');
    return [`The Lab has no experiment named ${quoteValue(experiment)}. Choose one of ${names}.`];
  }
  const parts = text.slice(experiment.length + 1).split('&');
  const malformed = parts.filter((part) => part !== '' && !/^[^=?]+=[^?]*$/.test(part));
  return [
    ...malformed.map((part) => `${quoteValue(part)} is not a valid setting. Use name=value.`),
    ...[...settings].flatMap(([name, value]) => {
      if (!Object.hasOwn(validators, name))
        return `"${experiment}" has no setting ${quoteValue(name)}. Its settings are ${formatList(Object.keys(validators))}.`;
      const expected = validators[name]?.(value);
      return expected ? `"${name}" must be ${expected}, not ${quoteValue(value)}.` : [];
    }),
  ];
}
