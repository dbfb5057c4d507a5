/** The last step's choice. Its slider steps list the chosen sizes in megabytes, with the latest last. */
import { LOG_SIZES_MB } from '../../../scenario/compare/burst.ts';
import { BYTES_PER_MB } from '../../../sim/mysql/config.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import type { QuestionInput, QuestionMoment } from '../../kit/question.ts';
import { END_US, LARGE_LOG_MB, SMALL_LOG_MB } from './run.ts';

export const formatLogSize = (mb: number): string => formatRedo(mb * BYTES_PER_MB);

export const isChoosing = ({ position }: QuestionMoment): boolean => position.timeUs >= END_US;

/** An edited link can name sizes that are not offered. */
const chosenSizesMb = ({ sliderSteps }: QuestionMoment): readonly number[] =>
  sliderSteps.filter((mb) => LOG_SIZES_MB.some((each) => each === mb));

export const selectedSizeMb = (moment: QuestionMoment): number =>
  chosenSizesMb(moment).at(-1) ?? SMALL_LOG_MB;

/** In order, with repeats. The way to the last step has tried the large log and the small one. */
export const triedSizesMb = (moment: QuestionMoment): readonly number[] => [
  LARGE_LOG_MB,
  SMALL_LOG_MB,
  ...chosenSizesMb(moment),
];

export const sizeInput = (moment: QuestionMoment): QuestionInput => ({
  kind: 'choice',
  label: 'MySQL’s log',
  options: LOG_SIZES_MB.map((mb) => ({
    label: formatLogSize(mb),
    isSelected: mb === selectedSizeMb(moment),
    sliderSteps: [...new Set(chosenSizesMb(moment).filter((each) => each !== mb)), mb],
  })),
});
