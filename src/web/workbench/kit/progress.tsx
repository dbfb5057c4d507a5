import type { ExperimentState } from '../../../analysis/experiments/study.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';

interface StudyProgressProps {
  /** What is counted: "run". */
  readonly part: string;
  /** What is done to them. */
  readonly doing?: string;
  readonly state: Pick<ExperimentState<unknown, unknown>, 'done' | 'size' | 'leftMs'>;
}

/** How far a study is, and how long it will take. */
export function StudyProgress({ part, doing = 'Running', state }: StudyProgressProps) {
  const { done, size, leftMs } = state;
  const all = formatCount(size, part);
  return (
    <>
      <progress aria-label={`${doing} ${all}`} value={done} max={size} />
      <span>
        {formatNumber(done)} of {all}
        {leftMs === null ? '' : `, ${leftText(leftMs)}`}
      </span>
    </>
  );
}

const leftText = (ms: number): string => {
  const seconds = Math.ceil(ms / 1_000);
  return seconds < 90 ? `about ${seconds} s left` : `about ${Math.ceil(seconds / 60)} min left`;
};
