import type { EntityKind, EntityRef } from './app-store.ts';

const ENTITY_KINDS: readonly EntityKind[] = [
  ...(['node', 'instance', 'segment', 'group', 'record'] as const),
  ...(['transaction', 'zone', 'client', 'page', 'service'] as const),
];

/** Formats a selection as it appears in links and chapters' steps, for example `node:B2`. */
export const formatSelection = ({ kind, id }: EntityRef): string => `${kind}:${id}`;

/** Parses the output of `formatSelection`. Returns null for invalid input. */
export function parseSelection(text: unknown): EntityRef | null {
  if (typeof text !== 'string') return null;
  const [name, id = ''] = text.split(':', 2);
  const kind = ENTITY_KINDS.find((each) => each === name);
  return kind && id !== '' ? { kind, id } : null;
}
