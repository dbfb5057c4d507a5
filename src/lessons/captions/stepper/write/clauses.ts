import { minQuorumSize } from '../../../../sim/aurora/volume/quorum.ts';
import { spellCount } from '../../../../text/format.ts';
import type { StepCaption } from '../../library/step.ts';
import { describeDisksLeft } from '../disks.ts';
import type { WriteMoment } from '../step-moment.ts';
import { progressInGroup } from '../write-acks.ts';

/** True if the write has records outside the protection group on screen. */
export const spansGroups = ({ request, group }: WriteMoment): boolean =>
  request.groups.some(({ id }) => id !== group.id);

/** Says what the commit needs of storage, and returns the words that place a count in the picture. */
export function describeRule(moment: WriteMoment): {
  readonly needs: string;
  readonly here: string;
} {
  const { request: write, group } = moment;
  const acks = spellCount(minQuorumSize(group.write), 'ack');
  if (!spansGroups(moment)) return { needs: `The write quorum needs ${acks}`, here: '' };
  // The VDL cannot pass another write's record either.
  const isOwn = write.commitLsn === null || progressInGroup(moment);
  return {
    needs: `Every protection group ${isOwn ? 'of this write' : 'with earlier redo'} needs ${acks}`,
    here: ` in group ${group.id}`,
  };
}

/** An ack still counts after its disk is destroyed, so the acks alone would overstate the copies. */
export function withDisksLeft(moment: WriteMoment, caption: StepCaption): StepCaption {
  return { ...caption, detail: `${caption.detail} ${describeDisksLeft(moment)}`.trim() };
}
