/** Reads from a picture's targets what is open, and what closes it. */
import type { ClusterTarget } from '../scene/cluster/display.ts';

export const MAGNIFIER_PREFIX = 'open:';

/** True for a machine's own button, which opens or closes it. */
export const isMagnifier = ({ id }: ClusterTarget): boolean => id.startsWith(MAGNIFIER_PREFIX);

/** Returns the opened machine's close button, if any. */
export const findCloseTarget = (targets: readonly ClusterTarget[]): ClusterTarget | undefined =>
  targets.find(({ opens }) => opens === null);

/** Returns the target that closes the opened page or, failing that, the opened machine. */
export const findZoomOutTarget = (targets: readonly ClusterTarget[]): ClusterTarget | undefined =>
  targets.find((each) => each.opens && each.opens.page === undefined && !isMagnifier(each)) ??
  findCloseTarget(targets);
