import { calculateLossRisks } from '../../../analysis/lab/quorum/exact.ts';
import {
  failureTimesFromParams,
  parseDuration,
  parseQuorumParams,
  QUORUM_SETTING_CHOICES,
  type QuorumExperimentParams,
  type QuorumSettingName,
} from '../../../analysis/lab/quorum/quorum-settings.ts';
import { formatSettingValue, MAX_REPORTED_YEARS } from '../../../graphics/scene/lab/quorum-text.ts';
import type { QuestionInput, QuestionMoment } from '../../kit/question.ts';

/** The expected number of data losses per year, with three copies and with six. */
export interface AnnualLossRates {
  readonly three: number;
  readonly six: number;
}

const SLIDERS: readonly (readonly [label: string, setting: 'node' | 'zone'])[] = [
  ['Each node fails', 'node'],
  ['Each AZ fails', 'zone'],
];

/**
 * Converts slider positions to parameters for the lab's quorum experiment. Settings without a
 * slider keep their defaults.
 */
export function quorumParamsFromSliders(sliderSteps: readonly number[]): QuorumExperimentParams {
  const settings = SLIDERS.flatMap(([, name], i) => {
    const step = QUORUM_SETTING_CHOICES[name][0][sliderSteps[i] ?? -1];
    return step ? [[name, step] as const] : [];
  });
  return parseQuorumParams(new Map(settings));
}

export const formatRiskSetting = (name: QuorumSettingName, value: string): string =>
  formatSettingValue(name, parseDuration(value));

export function failureRateSliders(params: QuorumExperimentParams): readonly QuestionInput[] {
  return SLIDERS.map(([label, name]) => {
    const steps: readonly string[] = QUORUM_SETTING_CHOICES[name][0];
    return {
      label,
      steps: steps.map((step) => formatRiskSetting(name, step)),
      selectedIndex: steps.indexOf(params[name]),
    };
  });
}

/** True if the run uses six copies. The 2-of-3 quorum model uses three, one per AZ. */
export const hasSixCopies = ({ run }: QuestionMoment): boolean =>
  run.scenario.config.quorumModel !== '2/3';

const lossRateCache = new Map<string, AnnualLossRates>();

/** Results are cached, because computing them takes much of a frame. */
export function annualLossRatesFor(sliderSteps: readonly number[]): AnnualLossRates {
  const params = quorumParamsFromSliders(sliderSteps);
  const key = `${params.node} ${params.zone}`;
  const perYear = (rule: '2/3' | '4/6'): number =>
    calculateLossRisks(rule, failureTimesFromParams(params), Number(params.groups)).data.perYear;
  const risks = lossRateCache.get(key) ?? { three: perYear('2/3'), six: perYear('4/6') };
  lossRateCache.set(key, risks);
  return risks;
}

export function safetyFactorFor(sliderSteps: readonly number[]): number {
  const { three, six } = annualLossRatesFor(sliderSteps);
  return Math.min(1 / six, MAX_REPORTED_YEARS) * three;
}
