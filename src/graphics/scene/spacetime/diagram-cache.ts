import type { ActorLocalEvent } from '../../../analysis/history/messages/message.ts';
import type { DisplayItem } from '../drawing/display-list.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { FollowedWrite } from './spacetime-types.ts';

/** Returns the previous result if `inputs` are identical to the previous inputs. */
type Memo<T> = (inputs: readonly unknown[], compute: () => T) => T;

function createMemo<T>(): Memo<T> {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | null = null;
  return (inputs, compute) => {
    if (last === null || last.inputs.some((input, k) => input !== inputs[k]))
      last = { inputs, value: compute() };
    return last.value;
  };
}

/** The two layers of the followed write, which lie below and above the other messages. */
export interface WriteLayers {
  readonly areas: readonly DisplayItem[];
  readonly marks: readonly DisplayItem[];
}

/**
 * Holds the parts of a diagram that do not change between two simulation events, so that the next
 * frame can reuse them.
 */
export const createDiagramCache = () => ({
  write: createMemo<FollowedWrite>(),
  returnEvent: createMemo<ActorLocalEvent | undefined>(),
  writeSprites: createMemo<WriteLayers>(),
  laneNames: createMemo<readonly DisplayItem[]>(),
  hitTargets: createMemo<readonly HitTarget[]>(),
});

export type DiagramCache = ReturnType<typeof createDiagramCache>;
