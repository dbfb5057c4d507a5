/**
 * Shows how likely data loss is with three copies and with six (SIGMOD'17 §2.1 and §2.2).
 * The loss rates are computed from failure rates that the user sets with sliders; they are not
 * measured in a run.
 *
 * `risks.ts` maps the sliders to the lab's quorum calculation, and this file defines the captions.
 */

import type { QuorumExperimentParams } from '../../../analysis/lab/quorum/quorum-settings.ts';
import type { OddsData } from '../../../graphics/scene/lab/odds-renderer.ts';
import { createOddsRenderer } from '../../../graphics/scene/lab/odds-renderer.ts';
import {
  formatApproximate,
  formatFrequency,
  formatShortFrequency,
} from '../../../graphics/scene/lab/quorum-text.ts';
import { START_POSITION } from '../../../sim/engine/time.ts';
import { formatNumber } from '../../../text/format.ts';
import { rendererFor } from '../../kit/diagram-renderer.ts';
import type {
  Prediction,
  Question,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';
import {
  annualLossRatesFor,
  failureRateSliders,
  formatRiskSetting,
  hasSixCopies,
  quorumParamsFromSliders,
  safetyFactorFor,
} from './risks.ts';

function oddsData(moment: QuestionMoment): OddsData {
  const { three, six } = annualLossRatesFor(moment.sliderSteps);
  const rules = [
    { id: '2/3', name: '3 copies', slots: [...'ace'], perYear: three, simulated: null },
    { id: '4/6', name: '6 copies', slots: [...'abcdef'], perYear: six, simulated: null },
  ];
  // The range of the axis would hint at the prediction's answer.
  return { rules: rules.slice(0, hasSixCopies(moment) ? 2 : 1), hasTicks: !moment.isPredicting };
}

const GROUP_TB = 0.01;

/**
 * Returns a run whose only purpose is to store the selected quorum model, which determines the
 * number of copies. This question's numbers are computed, not simulated.
 */
const openingWithQuorum = (quorumModel: '2/3' | '4/6'): QuestionOpening => ({
  run: sixCopiesRun({ quorumModel }, 1),
  at: START_POSITION,
  rateUs: 1_000,
});

function describeAssumptions({ groups, down, repair }: QuorumExperimentParams): string {
  return [
    `These figures are computed, not measured, for ${formatNumber(Number(groups))} protection groups of 10 GB.`,
    `A failed node loses its segment, and the repair takes ${formatRiskSetting('repair', repair)} (SIGMOD 2017, §2.2).`,
    `A failed AZ returns after ${formatRiskSetting('down', down)} with its data.`,
    'Failures are assumed to be independent. Real failures can be correlated, so the real risk is higher.',
  ].join(' ');
}

/**
 * Returns how many times safer six copies are than three. Rounds down to one significant digit,
 * because the estimate is no more precise than that.
 */
function roundedSafetyFactor(sliderSteps: readonly number[]): number {
  const factor = safetyFactorFor(sliderSteps);
  const magnitude = 10 ** Math.floor(Math.log10(factor));
  return Math.floor(factor / magnitude) * magnitude;
}

const RISK_WITH_THREE = { parts: ['figure:2/3'], label: 'the risk with three' } as const;

function caption(moment: QuestionMoment): QuestionCaption {
  const { sliderSteps } = moment;
  const params = quorumParamsFromSliders(sliderSteps);
  const common = { inputs: failureRateSliders(params), assumptions: describeAssumptions(params) };
  if (!hasSixCopies(moment)) {
    const { three } = annualLossRatesFor(sliderSteps);
    const terabytes = Number(params.groups) * GROUP_TB;
    return {
      ...common,
      id: 'odds.three',
      step: 'Three copies',
      headline: `With three copies, data is lost ${formatFrequency(three)}.`,
      detail: `For a ${formatNumber(terabytes)} TB volume, at these failure rates:`,
      subject: { ...RISK_WITH_THREE, phrase: 'three copies' },
      claim: { copies: 3, showsText: [formatShortFrequency({ perYear: three })] },
      action: { label: 'Add three copies', opensRun: openingWithQuorum('4/6') },
    };
  }
  const safetyFactor = roundedSafetyFactor(sliderSteps);
  return {
    ...common,
    id: 'odds.six',
    step: 'Six copies',
    headline: `Six copies are over ${formatApproximate(safetyFactor)} times safer than three.`,
    detail: `With independent failures, repaired in ${formatRiskSetting('repair', params.repair)}.`,
    subject: {
      parts: ['figure:4/6'],
      label: 'the risk with six',
      phrase: 'Six copies',
    },
    claim: { copies: 6, safetyFactor, showsText: ['3 copies'] },
    isAnswered: true,
  };
}

const CHOICES = {
  small: 'Under 10 times',
  medium: '10 to 10,000 times',
  large: 'Over 10,000 times',
};

const prediction: Prediction = {
  prompt: {
    id: 'odds.prompt',
    step: 'Predict',
    headline: 'How much safer are six copies than three?',
    detail:
      'Data is lost if too many copies fail before one is repaired. Assume that failures are independent.',
    subject: { ...RISK_WITH_THREE, phrase: 'three' },
    claim: {},
  },
  choices: Object.values(CHOICES),
  observe(_notes, moment) {
    if (!hasSixCopies(moment)) return null;
    const factor = safetyFactorFor(moment.sliderSteps);
    if (factor < 10) return CHOICES.small;
    return factor <= 10_000 ? CHOICES.medium : CHOICES.large;
  },
};

export const question: Question = {
  steps: ['Predict', 'Three copies', 'Six copies'],
  prediction,
  opening: () => openingWithQuorum('2/3'),
  caption,
  createRenderer: (measure) => rendererFor(createOddsRenderer(measure), oddsData),
};
