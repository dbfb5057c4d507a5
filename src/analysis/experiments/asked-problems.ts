import { formatTruncatedList, quoteValue } from '../../scenario/quoted.ts';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import { formatList } from '../../text/format.ts';
import { parseExperimentQuery } from './asked.ts';
import { LOSSES } from './quorum/group.ts';
import { STEPS } from './quorum/quorum-settings.ts';
import { RECOVERY_EXPERIMENT } from './recovery/recovery-experiment.ts';
import { COMPARED_RULES } from './rules/rule.ts';
import { MAX_COMPARED_RULES, NUMBERS } from './rules/rules-settings.ts';
import { THROUGHPUT_EXPERIMENT } from './throughput/throughput-experiment.ts';

/** What a setting would have to be; null where its value is that. */
type Check = (value: string) => string | null;

const oneOf =
  (values: readonly string[]): Check =>
  (value) =>
    values.includes(value) ? null : `one of ${formatTruncatedList(values)}`;

const between =
  ([min, , max]: readonly [number, number, number]): Check =>
  (value) =>
    /^\d+$/.test(value) && Number(value) >= min && Number(value) <= max
      ? null
      : `a whole number from ${min} to ${max}`;

const RULES: readonly string[] = COMPARED_RULES.map(({ id }) => id);

const someRules: Check = (value) => {
  const named = [...new Set(value.split(','))];
  return named.length <= MAX_COMPARED_RULES && named.every((id) => RULES.includes(id))
    ? null
    : `up to ${MAX_COMPARED_RULES} rules from ${RULES.join(', ')}`;
};

const checksOf = <T>(settings: Readonly<Record<string, T>>, check: (of: T) => Check) =>
  Object.fromEntries(Object.entries(settings).map(([name, of]) => [name, check(of)]));

const QUESTIONS = new Map<string, Readonly<Record<string, Check>>>([
  [
    'rules',
    {
      of: someRules,
      ...checksOf(NUMBERS, between),
      fails: oneOf(['random', 'by-hand']),
      disk: oneOf(['gone', 'kept']),
      show: oneOf(['standstills', 'waits']),
    },
  ],
  ['broken', { rule: oneOf(PROTOCOL_MUTATIONS.map(({ id }) => id)) }],
  ['quorum', { ...checksOf(STEPS, ([steps]) => oneOf(steps)), show: oneOf(LOSSES) }],
  ...[RECOVERY_EXPERIMENT, THROUGHPUT_EXPERIMENT].map(
    ({ id, choices }) => [id, checksOf(choices, oneOf)] as const,
  ),
]);

/** A sentence for each part of what is asked that the laboratory cannot take as it stands. */
export function validateExperimentQuery(text: string): readonly string[] {
  const { question, settings } = parseExperimentQuery(text);
  const checks = QUESTIONS.get(question);
  if (!checks) {
    const names = [...QUESTIONS.keys()].join(', ');
    return [`The Lab has no experiment named ${quoteValue(question)}. Choose one of ${names}.`];
  }
  const parts = text.slice(question.length + 1).split('&');
  const shapeless = parts.filter((part) => part !== '' && !/^[^=?]+=[^?]*$/.test(part));
  return [
    ...shapeless.map((part) => `${quoteValue(part)} is not a valid setting. Use name=value.`),
    ...[...settings].flatMap(([name, value]) => {
      if (!Object.hasOwn(checks, name))
        return `"${question}" has no setting ${quoteValue(name)}. Its settings are ${formatList(Object.keys(checks))}.`;
      const expected = checks[name]?.(value);
      return expected ? `"${name}" must be ${expected}, not ${quoteValue(value)}.` : [];
    }),
  ];
}
