import type { Delivery } from './effect.ts';

/** A message with no payload, used for timers and for changes to power, speed and links. */
export interface Signal<T extends string> {
  readonly type: T;
}

export const signal = <T extends string>(type: T): Signal<T> => ({ type });

/** The union of the `Delivery` types for a union of signal names. */
export type SignalDelivery<T extends string> = T extends string ? Delivery<Signal<T>> : never;
