import type { Stretch } from './experience.ts';

/**
 * What a lane draws: a stretch, the end of one in which the cluster could not commit, or the
 * stretches whose reads moved to the writer.
 */
export interface Piece extends Omit<Stretch, 'kind'> {
  readonly kind: Stretch['kind'] | 'blocked' | 'moved';
}

export const isRed = ({ kind }: Pick<Piece, 'kind'>): boolean =>
  kind === 'stopped' || kind === 'blocked';

export function piecesOf(stretches: readonly Stretch[]): readonly Piece[] {
  const pieces: Piece[] = [];
  const extend = (piece: Piece): void => {
    const joined = pieces.at(-1)?.kind === piece.kind ? pieces.pop() : undefined;
    pieces.push({ ...piece, fromUs: (joined ?? piece).fromUs });
  };
  for (const stretch of stretches) {
    const { kind, fromUs, blockedFromUs, detours } = stretch;
    if (detours && kind !== 'stopped') extend({ ...stretch, kind: 'moved' });
    else if (blockedFromUs === undefined) pieces.push(stretch);
    else {
      if (blockedFromUs > fromUs) pieces.push({ ...stretch, toUs: blockedFromUs, isOpen: false });
      extend({ ...stretch, kind: 'blocked', fromUs: blockedFromUs, count: 0 });
    }
  }
  return pieces;
}
