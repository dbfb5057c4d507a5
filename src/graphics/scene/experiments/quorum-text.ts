import type { ConfidenceInterval } from '../../../analysis/experiments/quorum/confidence-interval.ts';
import type { LossKind } from '../../../analysis/experiments/quorum/group-model.ts';
import type {
  DurationUnit,
  QuorumSettingName,
} from '../../../analysis/experiments/quorum/quorum-settings.ts';
import { formatCount, formatNumber, spellCount } from '../../../text/format.ts';

/** How often a rule loses something in a fleet. */
export interface LossRisk {
  /** How often a year it comes to it; every single loss counted in `timesPerYear`. */
  readonly perYear: number;
  readonly timesPerYear: number;
  readonly chance: number;
  readonly lastsYears: number;
  readonly simulated: ConfidenceInterval | null;
}

/** A rule, and what it risks. */
export interface RuleRiskRow {
  readonly id: string;
  readonly name: string;
  /** Places of a group that have a copy, by their letters; none for another system. */
  readonly slots: readonly string[];
  readonly risks: Readonly<Record<LossKind, LossRisk>>;
  /** How many nodes are enough to lose the read quorum while a zone is down. */
  readonly nodesBeyondZone: number | null;
}

export const LOSS_DESCRIPTIONS: Readonly<Record<LossKind, string>> = {
  writes: 'writes stop',
  reads: 'the read quorum is lost',
  data: 'data is lost',
};

const MILLION = 1e6;
const BILLION = 1e9;

/** An amount with two digits that mean something: `2.3`, `34`, `1,300`, `4.1 million`. */
export function formatApproximate(value: number): string {
  const rounded = Number(value.toPrecision(2));
  if (rounded >= BILLION) return `${formatNumber(rounded / BILLION)} billion`;
  if (rounded >= MILLION) return `${formatNumber(rounded / MILLION)} million`;
  return formatNumber(rounded);
}

/** Above that, nobody can tell the difference. */
export const MAX_REPORTED_YEARS = 1e10;
const DAYS_PER_YEAR = 365.25;

/** `31 times a year`, `once in 2.2 years`. */
export const formatFrequency = (perYear: number): string => frequencyLabels(perYear).long;

function frequencyLabels(perYear: number): { readonly long: string; readonly short: string } {
  const times = (count: number, unit: string) =>
    Number(count.toPrecision(2)) === 1
      ? { long: `once ${unit}`, short: `once ${unit}` }
      : {
          long: `${formatApproximate(count)} times ${unit}`,
          short: `${formatApproximate(count)} ${unit}`,
        };
  if (perYear >= 24 * DAYS_PER_YEAR) return times(perYear / 24 / DAYS_PER_YEAR, 'an hour');
  if (perYear >= DAYS_PER_YEAR) return times(perYear / DAYS_PER_YEAR, 'a day');
  if (perYear > 0.95) return times(perYear, 'a year');
  if (perYear < 1 / MAX_REPORTED_YEARS)
    return { long: 'less than once in 10 billion years', short: '' };
  const years = `${formatApproximate(1 / perYear)} years`;
  return { long: `once in ${years}`, short: years };
}

/** The same beside a mark: `31 a year`, `2.2 years`; nothing for what hardly ever happens. */
export const formatShortFrequency = ({ perYear }: Pick<LossRisk, 'perYear'>): string =>
  frequencyLabels(perYear).short;

const SECONDS_PER_YEAR = 31_557_600;

/** `10 s`, `56 min`, `3.2 days`. */
export function formatDurationFromYears(years: number): string {
  const seconds = years * SECONDS_PER_YEAR;
  if (seconds < 100) return `${formatApproximate(seconds)} s`;
  if (seconds < 100 * 60) return `${formatApproximate(seconds / 60)} min`;
  if (seconds < 100 * 3_600) return `${formatApproximate(seconds / 3_600)} h`;
  return `${formatApproximate(seconds / 86_400)} days`;
}

/** A number of times a year; small ones keep what they are: `0.012`, `2.30e−13`. */
export function formatSignificantDigits(value: number): string {
  if (value === 0 || value >= 1e-4) return formatNumber(Number(value.toPrecision(3)));
  // A line may break after a hyphen, and not after a minus.
  return value.toExponential(2).replace('-', '−');
}

/** All about one mark of the picture. */
export function describeRisk(name: string, loss: LossKind, risk: LossRisk): string {
  const { perYear, lastsYears, simulated } = risk;
  const duration =
    loss === 'data' ? '' : `, for about ${formatDurationFromYears(lastsYears)} each time`;
  const interval = simulated
    ? ` Simulated: ${formatSignificantDigits(simulated.low)} to ${formatSignificantDigits(simulated.high)} times a year.`
    : '';
  return `${name}: ${LOSS_DESCRIPTIONS[loss]} ${formatFrequency(perYear)}${duration} (calculated).${interval}`;
}

/** How often a weaker rule comes to a loss, and how the first one fares. */
export function summarizeRisks([first, ...others]: readonly RuleRiskRow[], loss: LossKind): string {
  const weak = others.find(({ id }) => id === '2/3');
  if (!first || !weak || weak.nodesBeyondZone === null) return '';
  const frequency = (row: RuleRiskRow): string => formatFrequency(row.risks[loss].perYear);
  const outcome =
    loss === 'reads'
      ? `losing an AZ and ${spellCount(weak.nodesBeyondZone, 'more node')} breaks the read quorum`
      : LOSS_DESCRIPTIONS[loss];
  return `With ${weak.name}, ${outcome} ${frequency(weak)}. With ${first.name}: ${frequency(first)}.`;
}

const UNIT_NAMES: Readonly<Record<DurationUnit, string>> = {
  s: 'second',
  min: 'minute',
  h: 'hour',
  d: 'day',
  y: 'year',
};

/** The value of a setting, in words. */
export function formatSettingValue(
  name: QuorumSettingName,
  { count, unit }: { readonly count: number; readonly unit: DurationUnit },
): string {
  const length = formatCount(count, UNIT_NAMES[unit]);
  if (name !== 'node' && name !== 'zone') return length;
  return count === 1 ? `once a ${UNIT_NAMES[unit]}` : `once in ${length}`;
}
