import type { Micros } from '../../../../sim/engine/time.ts';
import { formatClockTime } from '../../../../text/time.ts';
import { PanelNote } from './panel.tsx';

interface PeriodNoteProps {
  /** What the view has, in the plural. */
  readonly subject: string;
  /** The time of the oldest one, or undefined if the view has the whole run. */
  readonly fromUs: Micros | undefined;
}

/** These views keep only recent events, so they must not pass for the whole run. */
export const PeriodNote = ({ subject, fromUs }: PeriodNoteProps) =>
  fromUs === undefined ? null : (
    <PanelNote>{`${subject} cover the time since ${formatClockTime(fromUs)}.`}</PanelNote>
  );
