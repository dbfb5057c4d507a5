/** Finds the disks that have a write now. Its progress also lists those that have since been destroyed. */
import { describeFate } from '../../../analysis/wording/fate.ts';
import { fateOf, findDestroyedGroup } from '../../../analysis/writes/write-fate.ts';
import type { GroupProgress } from '../../../analysis/writes/write-progress.ts';
import { segmentsStoring } from '../../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import type { StepCaption } from '../library/step.ts';
import { afterActResult } from './acts.ts';
import { type AnyMoment, writeOf } from './step-moment.ts';
import { nameChange } from './value-text.ts';

export function disksWith({ view }: AnyMoment, progress?: GroupProgress): readonly SegmentView[] {
  const group = progress && view.groups[progress.id];
  return group ? segmentsStoring(view, group, progress.lastLsn) : [];
}

const damagedGroups = (moment: AnyMoment, write = writeOf(moment)): readonly GroupProgress[] =>
  write?.groups.filter(({ id }) => moment.diagnosis.groups[id]?.destroyed.length) ?? [];

/** Returns '' unless a disk that had the write is destroyed. The weakest of its groups counts. */
export function describeDisksLeft(moment: AnyMoment): string {
  const counts = damagedGroups(moment).flatMap((progress) => {
    const { length } = disksWith(moment, progress);
    return length < progress.stored.length ? length : [];
  });
  if (counts.length === 0) return '';
  const count = Math.min(...counts);
  return `This write is now on ${count > 0 ? `only ${spellCount(count, 'disk')}` : 'no disk'}.`;
}

/** Returns the group whose destroyed disks took a durable write with them. That ends its steps. */
export function findLostGroup(
  moment: AnyMoment,
  write = writeOf(moment),
): GroupProgress | undefined {
  if (!write || damagedGroups(moment, write).length === 0) return undefined;
  return moment.inspect((world) =>
    fateOf(write, world).storage === 'destroyed' ? findDestroyedGroup(write, world) : undefined,
  );
}

export function destroyedWriteCaption(moment: AnyMoment): StepCaption | null {
  const [write, lost] = [writeOf(moment), findLostGroup(moment)];
  if (!write || !lost) return null;
  const { label, predicate } = describeFate(moment.inspect((world) => fateOf(write, world)));
  return {
    id: 'step.destroyed',
    headline: `${capitalize(nameChange(write))} ${predicate}.`,
    detail: afterActResult(moment, 'No disk has all of its redo records now.'),
    claim: { isCommitted: write.isConfirmed },
    subject: {
      parts: partsOf('machine', moment.diagnosis.groups[lost.id]?.destroyed ?? []),
      label: 'destroyed disks',
      phrase: label,
    },
  };
}
