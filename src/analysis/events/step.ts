import type { Position } from '../../sim/engine/time.ts';

/** A moment in a write or read at which stepping pauses. */
export interface Step<Kind extends string = string> {
  readonly kind: Kind;
  readonly at: Position;
}

export interface WithSteps<Kind extends string = string> {
  readonly steps: readonly Step<Kind>[];
}

/** Returns an event's position, without keeping the event itself in memory. */
export const positionOf = ({ timeUs, n }: Position): Position => ({ timeUs, n });

export const withStep = <T extends WithSteps>(
  request: T,
  kind: T['steps'][number]['kind'],
  at: Position,
): T => ({ ...request, steps: [...request.steps, { kind, at }] });
