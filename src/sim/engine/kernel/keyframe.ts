import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate';
import type { CowArraySnapshot } from '../containers/cow-array.ts';
import type { Position } from '../time.ts';
import type { ArmedTimer } from './armed-timers.ts';
import type { QueuedEnvelope } from './queue.ts';

/** A running actor: where its chart is, what it knows, and which of its timers are armed. */
export interface Actor {
  readonly machine: AnyStateMachine;
  readonly snapshot: AnyMachineSnapshot;
  readonly context: unknown;
  readonly timers: readonly ArmedTimer[];
}

/** A moment of a run that can be returned to. References only: nothing is cloned. */
export interface Keyframe<N> {
  readonly position: Position;
  readonly count: number;
  readonly order: number;
  readonly applied: number;
  readonly network: N;
  readonly hashA: number;
  readonly hashB: number;
  readonly queue: readonly QueuedEnvelope[];
  readonly actors: CowArraySnapshot<Actor>;
  readonly ordinals: CowArraySnapshot<number>;
}
