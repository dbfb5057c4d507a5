import {
  formatApproximate,
  formatFrequency,
  MAX_REPORTED_YEARS,
} from '../../../graphics/scene/experiments/quorum-words.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import { START_POSITION } from '../../../sim/engine/time.ts';
import { formatNumber } from '../../../text/format.ts';
import type { Moment, Opening, Question, QuestionCaption } from '../question.ts';
import { hasSix, oddsPicture } from './picture.ts';
import { formatRiskSetting, quorumParamsFromSliders, risksFor, slidersFor } from './risks.ts';

const GROUP_TB = 0.01;

/** Nothing has to happen in it: what it tells is how many copies there are. */
const under = (quorumModel: '2/3' | '4/6'): Opening => ({
  run: {
    scenario: { ...SIX_COPIES_PRESET, config: { ...SIX_COPIES_PRESET.config, quorumModel } },
    seed: 1,
    interventions: [],
  },
  at: START_POSITION,
  rateUs: 1_000,
});

/** What the figures rest on, beside what can be chosen. */
function assumptions(sliderSteps: readonly number[]): string {
  const { groups, down, repair } = quorumParamsFromSliders(sliderSteps);
  return [
    `These figures are computed, not measured, for ${formatNumber(Number(groups))} protection groups of 10 GB.`,
    `A failed node loses its segment, and the repair takes ${formatRiskSetting('repair', repair)} (SIGMOD 2017, §2.2).`,
    `A failed AZ returns after ${formatRiskSetting('down', down)} with its data.`,
    'Failures are assumed to be independent. Real failures can be correlated, so the real risk is higher.',
  ].join(' ');
}

/** How many times safer six copies are, at least: one digit means something. */
function timesSafer(sliderSteps: readonly number[]): string {
  const { three, six } = risksFor(sliderSteps);
  const times = Math.min(1 / six, MAX_REPORTED_YEARS) * three;
  const digit = 10 ** Math.floor(Math.log10(times));
  return formatApproximate(Math.floor(times / digit) * digit);
}

function caption(moment: Moment): QuestionCaption {
  const { sliderSteps } = moment;
  const common = { fields: slidersFor(sliderSteps), assumes: assumptions(sliderSteps) };
  if (!hasSix(moment)) {
    const terabytes = Number(quorumParamsFromSliders(sliderSteps).groups) * GROUP_TB;
    return {
      ...common,
      headline: `With three copies, data is lost ${formatFrequency(risksFor(sliderSteps).three)}.`,
      why: `For a ${formatNumber(terabytes)} TB volume, at these failure rates:`,
      action: { label: 'Add three copies', opens: under('4/6') },
    };
  }
  return {
    ...common,
    headline: `Six copies are over ${timesSafer(sliderSteps)} times safer than three.`,
    why: `Assuming independent failures and repair in ${formatRiskSetting('repair', quorumParamsFromSliders(sliderSteps).repair)}.`,
    isAnswered: true,
  };
}

/** How likely is data loss? */
export const odds: Question = { opening: () => under('2/3'), caption, picture: oddsPicture };
