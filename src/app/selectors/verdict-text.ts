import { formatClockTime } from '../../text/time.ts';
import type { CheckerVerdict } from './verdict.ts';

/** Describes a verdict that has no violations. */
export const noViolationsText = ({ invariantCount, upTo, stopped }: CheckerVerdict): string =>
  stopped
    ? `All ${invariantCount} invariants held up to ${formatClockTime(upTo.timeUs)}, where checking stopped`
    : `All ${invariantCount} invariants hold`;
