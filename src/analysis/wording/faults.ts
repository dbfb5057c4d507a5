import type { DropAct } from '../../sim/aurora/intervention.ts';

/** The faults that ALTER SYSTEM SIMULATE can inject. */
export const INJECTED_FAULT_LABELS = {
  'replica-failure': 'a replica failure',
  'disk-failure': 'a disk failure',
  'disk-congestion': 'disk congestion',
} as const;

/** Returns a phrase such as "the ack from B2". */
export const droppedMessageName = ({ op, target }: DropAct): string =>
  op === 'drop-ack' ? `the ack from ${target}` : `the redo to ${target}`;
