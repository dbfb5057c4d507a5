import type { ConfidenceInterval } from '../../../analysis/lab/quorum/confidence-interval.ts';
import type { LossKind } from '../../../analysis/lab/quorum/group-model.ts';
import type {
  DurationUnit,
  QuorumSettingName,
} from '../../../analysis/lab/quorum/quorum-settings.ts';
import { formatCount, formatNumber, spellCount } from '../../../text/format.ts';

/** How often a fleet suffers one kind of loss under a quorum rule. */
export interface LossRisk {
  /**
   * Incidents per year. Losses that occur before the fleet has fully recovered count as one
   * incident. `timesPerYear` counts each loss separately.
   */
  readonly perYear: number;
  readonly timesPerYear: number;
  readonly chance: number;
  readonly lastsYears: number;
  readonly simulated: ConfidenceInterval | null;
}

export interface RuleRiskRow {
  readonly id: string;
  readonly name: string;
  /** The letters of the slots that hold a segment under this rule. Empty for mirrored MySQL. */
  readonly slots: readonly string[];
  readonly risks: Readonly<Record<LossKind, LossRisk>>;
  /** The number of additional node failures that break the read quorum while one AZ is down. */
  readonly nodesBeyondZone: number | null;
}

export const LOSS_DESCRIPTIONS: Readonly<Record<LossKind, string>> = {
  writes: 'writes stop',
  reads: 'the read quorum is lost',
  data: 'data is lost',
};

const MILLION = 1e6;
const BILLION = 1e9;

/** Formats a number to two significant digits: `2.3`, `34`, `1,300`, `4.1 million`. */
export function formatApproximate(value: number): string {
  const rounded = Number(value.toPrecision(2));
  if (rounded >= BILLION) return `${formatNumber(rounded / BILLION)} billion`;
  if (rounded >= MILLION) return `${formatNumber(rounded / MILLION)} million`;
  return formatNumber(rounded);
}

/**
 * Longer times between losses are not reported exactly, because the difference has no practical
 * meaning.
 */
export const MAX_REPORTED_YEARS = 1e10;
const DAYS_PER_YEAR = 365.25;

/** Formats a yearly rate: `31 times a year`, `once in 2.2 years`. */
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

/**
 * Formats a yearly rate as a short chart label: `31 a year`, `2.2 years`. Returns an empty string
 * for losses rarer than once in `MAX_REPORTED_YEARS`.
 */
export const formatShortFrequency = ({ perYear }: Pick<LossRisk, 'perYear'>): string =>
  frequencyLabels(perYear).short;

const SECONDS_PER_YEAR = 31_557_600;

/** Formats a duration given in years: `10 s`, `56 min`, `32 days`. */
export function formatDurationFromYears(years: number): string {
  const seconds = years * SECONDS_PER_YEAR;
  if (seconds < 100) return `${formatApproximate(seconds)} s`;
  if (seconds < 100 * 60) return `${formatApproximate(seconds / 60)} min`;
  if (seconds < 100 * 3_600) return `${formatApproximate(seconds / 3_600)} h`;
  return `${formatApproximate(seconds / 86_400)} days`;
}

/**
 * Formats a number to three significant digits, in exponent notation if it is very small: `0.012`,
 * `2.30e−13`.
 */
export function formatSignificantDigits(value: number): string {
  if (value === 0 || value >= 1e-4) return formatNumber(Number(value.toPrecision(3)));
  // Use a minus sign, because a line can break after a hyphen.
  return value.toExponential(2).replace('-', '−');
}

export function describeRisk(name: string, loss: LossKind, risk: LossRisk): string {
  const { perYear, lastsYears, simulated } = risk;
  const duration =
    loss === 'data' ? '' : `, for about ${formatDurationFromYears(lastsYears)} each time`;
  const interval = simulated
    ? ` Simulated: ${formatSignificantDigits(simulated.low)} to ${formatSignificantDigits(simulated.high)} times a year.`
    : '';
  return `${name}: ${LOSS_DESCRIPTIONS[loss]} ${formatFrequency(perYear)}${duration} (calculated).${interval}`;
}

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

/** Formats a setting as a duration or, for node and AZ failures, as a frequency. */
export function formatSettingValue(
  name: QuorumSettingName,
  { count, unit }: { readonly count: number; readonly unit: DurationUnit },
): string {
  const length = formatCount(count, UNIT_NAMES[unit]);
  if (name !== 'node' && name !== 'zone') return length;
  return count === 1 ? `once a ${UNIT_NAMES[unit]}` : `once in ${length}`;
}
