import type { Stretch } from './experience.ts';

/** What a lane draws: a stretch, or the end of one in which the cluster could not commit. */
export interface Piece extends Omit<Stretch, 'kind'> {
  readonly kind: Stretch['kind'] | 'blocked';
}

export const isRed = ({ kind }: Pick<Piece, 'kind'>): boolean =>
  kind === 'stopped' || kind === 'blocked';

export function piecesOf(stretches: readonly Stretch[]): readonly Piece[] {
  const pieces: Piece[] = [];
  for (const stretch of stretches) {
    const { fromUs, blockedFromUs } = stretch;
    if (blockedFromUs === undefined) {
      pieces.push(stretch);
      continue;
    }
    if (blockedFromUs > fromUs) pieces.push({ ...stretch, toUs: blockedFromUs, isOpen: false });
    const joined = pieces.at(-1)?.kind === 'blocked' ? pieces.pop() : undefined;
    pieces.push({ ...stretch, kind: 'blocked', fromUs: joined?.fromUs ?? blockedFromUs, count: 0 });
  }
  return pieces;
}
