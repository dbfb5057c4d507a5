import type { BaselineEvent } from './baseline-event.ts';
import type { VolumeBlock } from './blocks.ts';

/** Returns the block that a message carries to one of the four disks, if it carries one. */
export const blockSentToDisk = (
  message: BaselineEvent['envelope']['message'],
): VolumeBlock | null =>
  message.type === 'WRITE_BLOCK' || message.type === 'MIRROR_BLOCK' ? message.block : null;
